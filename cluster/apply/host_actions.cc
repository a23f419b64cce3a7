#include "cluster/apply/host_actions.h"

#include <utility>

#include "cluster/apply/job.h"
#include "cluster/apply/volume.h"
#include "cluster/apply/work.h"
#include "cluster/hardware/hardware.h"
#include "cluster/state/object_name.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_hardware.h"

namespace failsim {
namespace {

pb::VmOptions automatic_actions_of(const ClusterState& state, const pb::Vm& vm) {
  return effective_options(hardware_row(state, vm.name()).settings().options());
}

// The computer shuts down in any case, so a VM is turned off if its action fails or is impossible.
VmMethod stop_method_of(const ClusterState& state, const pb::Vm& vm) {
  const pb::StopAction action = automatic_actions_of(state, vm).stop_action();
  if (action == pb::AT_STOP_TURN_OFF || vm.stopped_with_host()) return VmMethod::kTurnOff;
  const bool is_paused = state_of(vm) == VmState::kPaused;
  if (action == pb::AT_STOP_SHUT_DOWN && !is_paused) return VmMethod::kForceShutdown;
  if (lost_volume(state, vm) != nullptr || undo_action(state, vm) == UndoAction::kDiscard) {
    return VmMethod::kTurnOff;
  }
  return is_paused ? VmMethod::kSavePaused : VmMethod::kSave;
}

void begin_stop_action(Change& change, pb::Vm vm) {
  const VmMethod method = stop_method_of(change.state(), vm);
  vm.set_stopped_with_host(true);
  change.begin(vm, method, change.create_task(verb(method), "vm/" + vm.name()));
  change.put(std::move(vm));
}

// The computer ended when the stop action only had to wait for the end of the guest.
void finish_stop_action(Change& change, pb::Vm& vm) {
  if (!vm.stopped_with_host() || !vm.has_operation() || is_starting(vm)) return;
  const Plan& plan = plan_under_way(vm);
  const std::uint32_t step = vm.operation().step();
  if (plan.steps[step].wait == GuestCondition::kAbsent && plan.steps[step].takes != Work::kMerge) {
    change.enter_step(vm, plan, step + 1);
  }
}

}  // namespace

void apply_stop_unclustered_vms(Change& change, const pb::Request::StopUnclusteredVms& request) {
  const ClusterState& state = change.state();
  const pb::Node* found = state.find_node(node_name(request.node()));
  if (found == nullptr) return change.refuse(no_such_node(node_name(request.node())));
  if (found->state() != pb::NODE_UP) {
    return change.refuse(
        {Code::kNodeNotAvailable,
         found->name() + " is not Up, so its VMs cannot perform their stop actions.",
         "Start its Cluster service first."});
  }
  pb::Node node = *found;
  if (node.vm_stop_task() == 0) {
    node.set_vm_stop_task(change.create_task("stop-unclustered-vms", "node/" + node.name()));
  }
  for (const pb::Vm* vm : state.groups_on(node.id())) {
    if (vm->is_unclustered()) cancel_migration_if_possible(change, *state.vm(vm->name()));
  }
  change.accept(node.vm_stop_task());
  change.put(std::move(node));
  continue_stop_actions(change, request.node());
}

void continue_stop_actions(Change& change, NodeId id) {
  const ClusterState& state = change.state();
  const TaskId task = state.node(id)->vm_stop_task();
  if (task == 0) return;
  pb::Node node = *state.node(id);
  if (change.nodes_that_came_or_went().contains(id)) {
    change.complete(
        task, VMTaskResult::kUnexpectedError,
        {Code::kNodeDown, node.name() + " went Down before its unclustered VMs had stopped.",
         "See 'failsim vm list'."});
  } else {
    bool is_any_left = false;
    for (const pb::Vm* vm : state.groups_on(id)) {
      const bool has_guest = holds_memory(*vm) || vm->has_operation();
      if (!vm->is_unclustered() || !has_guest || !owner_lives(state, *vm)) continue;
      is_any_left = true;
      if (!vm_busy(*vm)) begin_stop_action(change, *vm);
    }
    if (is_any_left) return;
    change.complete(task, VMTaskResult::kSuccess);
  }
  node.clear_vm_stop_task();
  change.put(std::move(node));
}

void begin_start_actions(Change& change, NodeId node) {
  const ClusterState& state = change.state();
  for (const pb::Vm* found : state.groups_on(node)) {
    if (!found->is_unclustered()) continue;
    pb::Vm vm = *found;
    finish_stop_action(change, vm);
    const pb::StartAction action = start_action_of(vm, hardware_row(state, vm.name()));
    if (is_off(vm)) {
      const bool starts = action == pb::AT_START_START ||
                          (action == pb::AT_START_START_IF_RUNNING && vm.stopped_with_host());
      vm.set_waits_for_room(starts);
      vm.set_stopped_with_host(starts);
    }
    const Duration delay = automatic_actions_of(state, vm).start_delay_seconds() * kSecond;
    vm.set_starts_at_ns(delay == 0 ? 0 : state.policy_time() + delay);
    if (delay != 0 && vm.waits_for_room()) vm.set_waits_for_others(true);
    change.put(std::move(vm));
  }
}

}  // namespace failsim
