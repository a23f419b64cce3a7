// Empties nodes that are about to stop. A drained node is paused until its next start. No drain is
// waited for longer than ShutdownTimeoutInMinutes.
#pragma once

#include "tools/control/cluster.h"

namespace failsim::control {

// Drains the node if DrainOnShutdown is set and there is quorum, and takes the groups offline that
// cannot leave. Returns why VMs remain, or an empty string.
Task<std::string> drain_for_stop(Cluster& cluster, NodeId node);
// The same for an upgrade. The node is always drained, and no group goes offline.
Task<std::string> drain_for_upgrade(Cluster& cluster, NodeId node);
// Takes all groups offline until their nodes have restarted, and throws if a group remains. Unless
// the computers stay on, their unclustered VMs perform their stop actions.
Task<> take_groups_offline(Cluster& cluster, bool computers_stay_on);

}  // namespace failsim::control
