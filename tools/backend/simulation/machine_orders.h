// Starts and signals simulated members as a supervisor does with real ones. Virtual clusters and
// scenarios share these functions.
#pragma once

#include "tools/backend/simulation/world.h"
#include "tools/control/machine_order.h"

namespace failsim::sim {

// `backup` is needed only for Start::kFromBackup. After an error, the member's service has ended.
std::optional<Error> start_member(World& world, NodeId member, control::Start how,
                                  const Recovered* backup = nullptr);
// The computer must be on.
void signal_member(World& world, NodeId member, control::Signal signal);

// Checks S44. Call it when a member is about to be stopped by an operation that is not forced. The
// check counts the simulated processes, and uses no code of the operation's guard.
void audit_stop(World& world, NodeId member);

}  // namespace failsim::sim
