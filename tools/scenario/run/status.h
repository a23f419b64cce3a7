// Samples the status that a cluster reports to users, for invariant S25.
#pragma once

#include <optional>
#include <vector>

#include "tools/check/invariants/statement.h"
#include "tools/scenario/run/observer.h"

namespace failsim::scenario {

// Returns the reachable node that the command line would ask for the status, or kNoNode.
NodeId best_informed_node(const Observer& cluster);

// Returns what `failsim status` shows, or nothing if no node is reachable.
std::optional<invariants::Statement> reported_status(const Observer& cluster);

// Returns what `failsim vm list` shows. The list is empty unless the leader has quorum.
std::vector<invariants::Statement::Vm> reported_vms(const Observer& cluster);

}  // namespace failsim::scenario
