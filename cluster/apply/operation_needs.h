// Refuses an operation on a VM's hardware or on a disk while its host or a volume is lost.
//
// These operations end within their log entry. Those that take time are watched until they end:
// see new_obstacle() for migrations, and cluster/state/vm_transition.h for the others.
#pragma once

#include <optional>
#include <set>

#include "cluster/base/error.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// Returns nothing for an unknown VM or an invalid path, which the request's own handler reports.
std::optional<Error> unmet_need_of(const ClusterState& state, const pb::Request& request);

// Returns the nodes that are Up and have to acknowledge the request before it is proposed.
std::set<NodeId> acknowledging_hosts(const ClusterState& state, const pb::Request& request);
Error not_acknowledged_by(const pb::Node& host);

}  // namespace failsim
