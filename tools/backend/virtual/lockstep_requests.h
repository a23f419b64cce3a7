// Makes the steps of an HTTP request waits of a Lockstep: its arrival, its interception, its time
// limit and its response. The results may outlive the Lockstep and the node.
#pragma once

#include <memory>

#include "node/api/interception.h"
#include "tools/backend/virtual/lockstep.h"

namespace failsim::cli {

// Time skips while a request is open, and its time limit applies even if the node is frozen. If
// `serve` drops a request, the client's connection is closed.
node::HttpHandler with_lockstep(node::HttpHandler serve, const std::shared_ptr<Lockstep>& lockstep);

node::TakeTurn interception_turns(const std::shared_ptr<Lockstep>& lockstep);

}  // namespace failsim::cli
