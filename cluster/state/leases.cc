#include "cluster/state/leases.h"

#include <algorithm>

#include "cluster/state/vm_files.h"

namespace failsim {

LeaseKind lease_kind_of(const pb::Vm& group) {
  return group.only_group() ? LeaseKind::kRoles : LeaseKind::kVms;
}

LeaseTimes lease_lengths(const ClusterState& state) {
  return {state.lease_length(), state.role_lease_length()};
}

LeaseTimes lease_bounds(const ClusterState& state) {
  const Duration vms = state.cluster().lease_bound_ns();
  const Duration roles = state.cluster().role_lease_bound_ns();
  return {vms, roles == 0 ? vms : std::min(roles, vms)};
}

bool is_unmonitored(const ClusterState& state, const pb::Vm& group) {
  return state.node(group.owner())->isolated() && lease_kind_of(group) == LeaseKind::kVms;
}

bool pauses_when_isolated(const ClusterState& state, const pb::Vm& vm) {
  return !vm.is_unclustered() && !volumes_of(state, vm).empty();
}

bool is_paused_by_isolation(const ClusterState& state, const pb::Vm& vm) {
  return is_unmonitored(state, vm) && holds_memory(vm) && !is_owner_absent(state, vm) &&
         pauses_when_isolated(state, vm);
}

bool is_owner_absent(const ClusterState& state, const pb::Vm& group) {
  const pb::Node& owner = *state.node(group.owner());
  return owner.cold_incarnation() != 0 && owner.cold_incarnation() == owner.incarnation();
}

}  // namespace failsim
