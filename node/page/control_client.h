// Forwards requests from a real or simulated node to the control endpoint of its supervisor.
#pragma once

#include <functional>
#include <stop_token>
#include <string>

#include "node/http/server.h"

namespace failsim::node {

// The control endpoint serves this target itself, and passes a plain GET /v1/scenario on to a node.
inline constexpr char kForwardedScenario[] = "/v1/scenario?forwarded=true";

class ControlClient {
 public:
  struct Config {
    // The control endpoint has the subnet and the port of the node's HTTP API.
    std::string node_address;
    std::uint16_t port = 0;
    Secret secret;
    std::string
        network;  // This file is the supervisor's network namespace, if the node has another.
    // If this is set, it wraps the delivery of each response. A simulated node can be frozen.
    std::function<std::function<void()>(std::function<void()>)> in_process = nullptr;
  };

  ControlClient(boost::asio::io_context& io, Config config) : io_(io), config_(std::move(config)) {}
  // Closes all connections, as the end of a process does. No `respond` is called afterwards.
  ~ControlClient() { end_.request_stop(); }
  ControlClient(const ControlClient&) = delete;
  ControlClient& operator=(const ControlClient&) = delete;

  // Call it on the thread that runs `io`. The request has no time limit.
  void forward(const HttpRequest& request, Respond respond);

 private:
  boost::asio::io_context& io_;
  const Config config_;
  std::stop_source end_;
};

}  // namespace failsim::node
