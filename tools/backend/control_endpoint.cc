#include "tools/backend/control_endpoint.h"

#include <cstdlib>
#include <deque>
#include <iostream>
#include <map>
#include <sstream>
#include <thread>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/json/serialize.hpp>
#include <unistd.h>

#include "node/base/log.h"
#include "node/base/timer.h"
#include "node/page/control_client.h"
#include "node/page/control_routes.h"
#include "node/page/dashboard.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/command_runner.h"
#include "tools/backend/node_proxy.h"
#include "tools/base/draft.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kRememberedResponses = 256;
constexpr std::chrono::seconds kClientLimit{30};  // This is the default of --time-limit.

// Gives a request that is repeated under its Request-Id the response of the first attempt.
class FirstResponses {
 public:
  // Returns the function with which to respond, or nothing if the request is a repetition.
  node::Respond begin(const node::HttpRequest& request, std::uint64_t run, node::Respond respond) {
    if (request.request_id.empty() || request.method == "GET") return respond;
    const std::string key = std::to_string(run) + " " + request.request_id + " " + request.target;
    for (const std::shared_ptr<Entry>& known : entries_) {
      if (known->key != key) continue;
      known->response ? respond(*known->response) : known->waiting.push_back(std::move(respond));
      return nullptr;
    }
    if (entries_.size() == kRememberedResponses) entries_.pop_front();
    entries_.push_back(std::make_shared<Entry>(Entry{key, {std::move(respond)}, std::nullopt}));
    return [entry = entries_.back()](const node::HttpResponse& response) {
      entry->response = response;
      if (response.status == http_status(Code::kClusterBusy))
        entry->key.clear();  // It may be tried again.
      for (const node::Respond& one : std::exchange(entry->waiting, {})) one(response);
    };
  }

 private:
  struct Entry {
    std::string key;
    std::vector<node::Respond> waiting;
    std::optional<node::HttpResponse> response;
  };

  std::deque<std::shared_ptr<Entry>> entries_;
};

// Each request has a new thread, and so starts with the thread-local state of a new command.
node::HttpResponse perform_on_this_thread(const ControlOperation& operation,
                                          const ClusterDirectory& directory, std::stop_token end) {
  begin_command_on_thread(operation.command);
  ClusterClock::end_waits_of_thread_on(std::move(end));
  try {
    Client client(directory, directory.description().value(), kClientLimit);
    return {200, json::serialize(operation.perform(client))};
  } catch (const Failure& failure) {
    return node::response_of(failure.error);
  } catch (const std::exception& error) {
    return node::response_of(unexpected(error.what()).error);
  }
}

// What `scenario record` had to leave out, or found in its trial run, as comments of YAML.
std::string remarks_in(const std::string& messages) {
  std::string comments;
  std::istringstream lines(messages);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("failsim: ")) comments += "# " + line + "\n";
  }
  return comments;
}

}  // namespace

class ControlEndpoint::Server {
 public:
  explicit Server(const SupervisorOptions& options)
      : directory_(options.directory),
        may_break_(options.faults),
        serve_wait_(options.serve_wait),
        commands_(directory_, std::bind_front(node::call_after, std::ref(*io_))),
        proxy_(*io_, directory_, options.description) {
    node::HttpServerConfig config;
    config.address = options.description.control_address();
    config.port = kApiPort;
    config.token = directory_.token();
    config.secret = directory_.secret();
    http_ = must(node::HttpServer::open(
        *io_, config,
        node::with_control_routes(std::bind_front(&Server::handle, this),
                                  std::bind_front(&Server::perform, this), may_break_)));
    thread_ = std::jthread([this] { run(); });
  }
  // A worker may wait for the cluster that has just ended, so it is not joined. The process then
  // has to exit without destroying the static objects that the worker uses.
  ~Server() {
    io_->stop();
    thread_.join();
    if (actions_.running + waits_.running + lists_.running == 0) return;
    ::on_exit(
        [](int status, void*) {
          std::cout.flush();
          ::_exit(status);
        },
        nullptr);
  }
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  void note_reset() {
    if (lockstep_page(directory_) == nullptr) return;
    boost::asio::post(*io_, [this] {
      ++run_number_;
      proxy_.forget_preferred_node();
    });
  }

 private:
  struct Workers {
    int most = 0;
    int running = 0;
  };

  // A request that throws loses its connection, but must not end the cluster.
  void run() {
    while (!io_->stopped()) {
      try {
        io_->run();
      } catch (const Failure& failure) {
        node::log(node::Level::kError, "control endpoint: " + failure.error.message);
      } catch (const std::exception& error) {
        node::log(node::Level::kError, std::string("control endpoint: ") + error.what());
      }
    }
  }

  void handle(const node::HttpRequest& request, const node::Respond& respond) {
    const node::HttpRoute* const route = node::find_route(request.method, request.target);
    const std::string_view operation = route == nullptr ? "" : route->operation;
    // A node can explain, too, but the control endpoint needs no node for that.
    if (operation == "getIncidents" || operation == "explainMigration")
      return perform(request, respond);
    if (operation == "getScenario" && request.target == node::kForwardedScenario)
      return record_scenario(respond);
    if (operation == "runCommand") {
      using enum node::CommandEffect;
      return node::serve_command(request, respond, may_break_ ? kBreaks : kAsks,
                                 std::bind_front(&CommandRunner::run, &commands_));
    }
    if (request.upgrade.empty()) return proxy_.pass_on(request, respond);
    respond(node::response_of({Code::kInvalidParameter,
                               "The control endpoint does not pass WebSockets on.",
                               "Connect to a node."}));
  }

  void perform(const node::HttpRequest& request, node::Respond respond) {
    Result<ControlOperation> operation = control_operation(request, serve_wait_);
    if (!operation) return respond(node::response_of(operation.error()));
    const node::Respond first = responses_.begin(request, run_number_, std::move(respond));
    if (!first) return;
    const node::HttpRoute& route = *node::find_route(request.method, request.target);
    const bool is_wait = node::is_wait_route(route);
    Workers& workers = is_wait ? waits_ : route.operation == "listFaults" ? lists_ : actions_;
    if (workers.running == workers.most) return first(node::response_of(too_many_commands()));
    // An action is never left half done, however long it takes and whoever waits for it.
    const std::stop_token end = is_wait ? request.asker->departure.get_token() : std::stop_token();
    auto work = [io = io_, directory = directory_, operation = operation.take(), end, &workers,
                 first = first]() mutable {
      boost::asio::post(*io, [&workers, first = std::move(first),
                              response = perform_on_this_thread(operation, directory, end)] {
        --workers.running;
        first(response);
      });
    };
    try {
      std::thread(std::move(work)).detach();
      ++workers.running;
    } catch (const std::system_error&) {
      first(node::response_of(too_many_commands()));  // The system has no thread left.
    }
  }

  // The command also runs the scenario in simulation, which is in a higher layer.
  void record_scenario(const node::Respond& respond) {
    const fs::path folder = directory_.path() / ("scenario-" + random_hex(8));
    commands_.run({"scenario", "record", folder}, [folder, respond](const node::Printed& printed) {
      const DraftGuard removal(folder);
      const std::optional<std::string> text = read_file(folder / "scenario.yaml");
      if (!text) return respond(node::response_of({Code::kInvalidState, printed.messages, ""}));
      respond({200, remarks_in(printed.messages) + *text, "text/plain; charset=utf-8"});
    });
  }

  const std::shared_ptr<boost::asio::io_context> io_ = std::make_shared<boost::asio::io_context>(1);
  const ClusterDirectory directory_;
  const bool may_break_;
  const ServeWait serve_wait_;
  std::uint64_t run_number_ = 0;
  // Waits and the dashboards' lists of faults have their own limits, so they cannot block actions.
  Workers actions_{8};
  Workers waits_{64};
  Workers lists_{64};
  FirstResponses responses_;
  CommandRunner commands_;
  NodeProxy proxy_;
  std::unique_ptr<node::HttpServer> http_;
  std::jthread thread_;
};

ControlEndpoint::ControlEndpoint(const SupervisorOptions& options)
    : server_(std::make_unique<Server>(options)) {}

ControlEndpoint::~ControlEndpoint() = default;

void ControlEndpoint::note_reset() const {
  server_->note_reset();
}

}  // namespace failsim::cli
