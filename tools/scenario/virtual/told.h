// Samples the status that a simulated cluster reports to users, for invariant S25.
#pragma once

#include <optional>

#include "tools/backend/simulation/world.h"
#include "tools/check/invariants/statement.h"

namespace failsim::scenario {

// Returns the reachable node that the command line would ask for the status, or kNoNode.
NodeId best_informed_node(const sim::World& world);

// Builds the status as `failsim status` and `failsim vm list` do: from the most up-to-date
// reachable node, with the VMs as the leader has them. Returns nothing if no node is reachable.
std::optional<invariants::Statement> statement_of(const sim::World& world);

}  // namespace failsim::scenario
