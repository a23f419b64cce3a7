// Serves the routes that control the whole cluster: faults, the processes of nodes, waiting,
// resets, snapshots and the clock. The control endpoint and every node serve them.
//
// Each request runs the command that does the same, so HTTP and the command line cannot disagree.
// The fields of a request's body, as routes.cc declares them, become the command's options.
#pragma once

#include <functional>

#include "node/http/server.h"
#include "node/page/commands.h"

namespace failsim::node {

struct ControlConfig {
  Commands::Config commands;
  bool may_break = false;  // This is false after `up --no-faults`.
  bool is_virtual = false;
  // A node explains incidents by itself. The control endpoint runs the command, which needs no
  // node.
  bool explains = false;
  // If this is set, a Request-Id marks a repetition only while it returns the same number.
  std::function<std::uint64_t()> run_number = nullptr;
};

// Returns a handler that leaves all other requests to `serve`. Unless `config.may_break` is set, it
// first refuses every request whose declared effect is a fault.
HttpHandler with_control_routes(HttpHandler serve, const ControlConfig& config);

// Serves POST /v1/commands. A command whose effect goes beyond `most` is refused.
void serve_command(const HttpRequest& request, const Respond& respond, CommandEffect most,
                   const std::function<void(const Words&, Commands::Done)>& run);

}  // namespace failsim::node
