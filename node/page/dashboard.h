// The outermost HTTP handler of a node. It serves the dashboard's files and routes (stream,
// tickets, commands), and passes all other requests to Api.
#pragma once

#include "node/api/api.h"
#include "node/page/feed.h"
#include "node/page/tickets.h"

namespace failsim::node {

class Dashboard {
 public:
  // The API, the node and the backend must outlive the dashboard.
  Dashboard(Api& api, NodeService& node, DashboardBackend& backend, const Secret& secret);

  // For HttpServer: the handler, and HttpServerConfig::admits.
  void handle(const HttpRequest& request, Respond respond);
  bool admits(std::string_view target, std::string_view authorization) const;

  Feed& feed() { return feed_; }
  std::string own_ticket() const;

 private:
  void get_stream(const HttpRequest& request, const Respond& respond);
  void create_tickets(const HttpRequest& request, const Respond& respond);
  void redeem_ticket(const HttpRequest& request, const Respond& respond);
  void run_command(const HttpRequest& request, const Respond& respond);
  void get_scenario(const HttpRequest& request, const Respond& respond);

  Api& api_;
  NodeService& node_;
  DashboardBackend& backend_;
  const NodeId self_;
  Tickets tickets_;
  Feed feed_;
};

}  // namespace failsim::node
