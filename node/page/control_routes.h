// Selects the routes that control the whole cluster: faults, the processes of nodes, waiting,
// resets, snapshots and the clock. The control endpoint performs them, and nodes forward them to
// it.
#pragma once

#include <functional>

#include "node/api/routes.h"
#include "node/http/server.h"
#include "node/page/commands.h"

namespace failsim::node {

// Returns a handler that gives these routes to `control`, and all other requests to `serve`. After
// `up --no-faults`, `may_break` is false, and it first refuses every request whose declared effect
// is a fault.
HttpHandler with_control_routes(HttpHandler serve, HttpHandler control, bool may_break);

// A wait ends when its client has gone. Every other control request is completed.
bool is_wait_route(const HttpRoute& route);

// Serves POST /v1/commands. A command whose effect goes beyond `most` is refused.
void serve_command(const HttpRequest& request, const Respond& respond, CommandEffect most,
                   const std::function<void(const Words&, CommandDone)>& run);

}  // namespace failsim::node
