// Derives from the replicated state how long leases are, and what is known about the groups of a
// node that has none.
//
// One grant renews two leases. The VM lease includes the time for which a node may be isolated. The
// role lease covers the groups without a VM, and lasts for the failure detection time.
// docs/internals/safety.md has the argument.
#pragma once

#include <algorithm>
#include <cstdint>

#include "cluster/base/time.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

enum class LeaseKind : std::uint8_t { kVms, kRoles };

// Holds a duration or a point in time for each lease.
struct LeaseTimes {
  Duration vms = 0;
  Duration roles = 0;

  Duration of(LeaseKind kind) const { return kind == LeaseKind::kVms ? vms : roles; }
};

LeaseKind lease_kind_of(const pb::Vm& group);
// A lease must outlast the election that follows the loss of the leader. A round takes up to two
// election timeouts, and the votes may be split twice.
constexpr Duration role_lease_length_for(Duration detection_time, Duration election_timeout) {
  return std::max(detection_time, 6 * election_timeout);
}
// Returns the lengths that the properties ask for.
LeaseTimes lease_lengths(const ClusterState& state);
// Returns the lengths that no valid lease exceeds. A new leader waits this long.
LeaseTimes lease_bounds(const ClusterState& state);

// Returns true if the group stays on an isolated node.
bool is_unmonitored(const ClusterState& state, const pb::Vm& group);
// Returns true if the VM's owner pauses it when the role lease ends.
bool pauses_when_isolated(const ClusterState& state, const pb::Vm& vm);
bool is_paused_by_isolation(const ClusterState& state, const pb::Vm& vm);
// Returns true if the group's owner has been unreachable ever since a cold start. The group's rows
// then describe the time before the cluster stopped.
bool is_owner_absent(const ClusterState& state, const pb::Vm& group);

}  // namespace failsim
