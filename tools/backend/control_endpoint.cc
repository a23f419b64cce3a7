#include "tools/backend/control_endpoint.h"

#include <thread>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include "node/api/routes.h"
#include "node/base/log.h"
#include "node/base/timer.h"
#include "node/page/control_routes.h"
#include "node/page/dashboard.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/node_proxy.h"
#include "tools/base/errors.h"

namespace failsim::cli {

class ControlEndpoint::Server {
 public:
  Server(const ClusterDirectory& directory, const ClusterDescription& description, bool may_break)
      : directory_(directory),
        config_{{node::command_line_program(), directory.path(), "",
                 std::bind_front(node::call_after, std::ref(io_))},
                may_break,
                description.is_virtual,
                /*explains=*/true,
                [this] { return run_number_; }},
        commands_(config_.commands),
        proxy_(io_, directory, description) {
    node::HttpServerConfig config;
    config.address = description.control_address();
    config.port = kApiPort;
    config.token = directory.token();
    config.secret = directory.secret();
    auto opened = node::HttpServer::open(
        io_, config, node::with_control_routes(std::bind_front(&Server::handle, this), config_));
    if (!opened) fail(opened.error());
    http_ = opened.take();
    thread_ = std::jthread([this] { run(); });
  }
  ~Server() { io_.stop(); }
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  void note_reset() {
    if (lockstep_page(directory_) == nullptr) return;
    boost::asio::post(io_, [this] {
      ++run_number_;
      proxy_.forget_preferred_node();
    });
  }

 private:
  // A request that throws loses its connection, but must not end the cluster.
  void run() {
    while (!io_.stopped()) {
      try {
        io_.run();
      } catch (const Failure& failure) {
        node::log(node::Level::kError, "control endpoint: " + failure.error.message);
      } catch (const std::exception& error) {
        node::log(node::Level::kError, std::string("control endpoint: ") + error.what());
      }
    }
  }

  void handle(const node::HttpRequest& request, const node::Respond& respond) {
    const node::HttpRoute* const route = node::find_route(request.method, request.target);
    if (route != nullptr && route->operation == "runCommand") {
      using enum node::CommandEffect;
      return node::serve_command(request, respond, config_.may_break ? kBreaks : kAsks,
                                 [this](const node::Words& words, node::Commands::Done done) {
                                   commands_.run(words, std::move(done));
                                 });
    }
    if (request.upgrade.empty()) return proxy_.pass_on(request, respond);
    respond(node::response_of({Code::kInvalidParameter,
                               "The control endpoint does not pass WebSockets on.",
                               "Connect to a node."}));
  }

  boost::asio::io_context io_{1};
  const ClusterDirectory directory_;
  std::uint64_t run_number_ = 0;
  const node::ControlConfig config_;
  node::Commands commands_;
  NodeProxy proxy_;
  std::unique_ptr<node::HttpServer> http_;
  std::jthread thread_;  // It ends before the members that it uses.
};

ControlEndpoint::ControlEndpoint(const ClusterDirectory& directory,
                                 const ClusterDescription& description, bool may_break)
    : server_(std::make_unique<Server>(directory, description, may_break)) {}

ControlEndpoint::~ControlEndpoint() = default;

void ControlEndpoint::note_reset() const {
  server_->note_reset();
}

}  // namespace failsim::cli
