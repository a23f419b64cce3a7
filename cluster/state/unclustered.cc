#include "cluster/state/unclustered.h"

#include "cluster/state/leases.h"

namespace failsim {

bool is_unleased(const pb::Vm& vm) {
  return vm.is_unclustered() && vm.job() == 0 && vm.moves_to() == kNoNode &&
         !vm.lease_change().clusters();
}

bool may_outlive_service(const ClusterState& state, const pb::Vm& vm) {
  if (!vm.is_unclustered()) return false;
  // A forced quorum has fenced all older guests at the volume.
  if (vm.epoch().recovery() < state.cluster().recovery_epoch()) return false;
  // The target of a migration has been ordered nothing but a leased guest so far.
  const pb::Task* task = state.job_of(vm);
  if (task != nullptr && task->job().target() == vm.owner()) return false;
  const pb::Node& owner = *state.node(vm.owner());
  return owner.incarnation() == vm.owner_incarnation() &&
         (!owner.fenced() || owner.computer_fate() != pb::FATE_ENDED);
}

bool is_pinned(const ClusterState& state, const pb::Vm& vm) {
  return may_outlive_service(state, vm) && (holds_memory(vm) || vm.has_operation());
}

bool is_out_of_reach(const ClusterState& state, const pb::Vm& vm) {
  return is_pinned(state, vm) && !owner_lives(state, vm);
}

Error owner_out_of_reach(const ClusterState& state, const pb::Vm& vm) {
  const std::string node = state.names().node(vm.owner());
  return {Code::kNodeNotAvailable,
          "VM '" + vm.name() + "' is not clustered, and its node " + node + " is not Up.",
          "Reconnect the node, or start it: 'failsim node start " + node + "'."};
}

VmState shown_state(const ClusterState& state, const pb::Vm& vm) {
  if (is_out_of_reach(state, vm)) {
    const pb::Node& owner = *state.node(vm.owner());
    const bool is_on = owner.fenced() && owner.computer_fate() == pb::FATE_SURVIVED;
    if (!is_on || vm.was_left_leased()) return VmState::kInvalid;
  } else if (holds_memory(vm) && is_owner_absent(state, vm) && !vm.is_unclustered()) {
    return VmState::kInvalid;
  }
  return vm_state_of(vm.state()).value_or(VmState::kInvalid);
}

}  // namespace failsim
