// Implements the fault `answer`: wraps the HTTP handler, and rejects or delays the requests that
// the fault names.
#pragma once

#include "cluster/fault/armed_points.h"
#include "node/http/server.h"

namespace failsim::node {

class NodeService;

// `board` and `node` must outlive the handler. A rejected request does not reach `serve`. A delayed
// request reaches it immediately, and only the response is delayed.
HttpHandler with_scripted_answers(HttpHandler serve, ArmedPoints& board, NodeService& node);

}  // namespace failsim::node
