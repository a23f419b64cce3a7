#include "cluster/apply/intent.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "cluster/apply/group.h"
#include "cluster/apply/migration_failure.h"
#include "cluster/apply/vm.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/providers.h"

namespace failsim {
namespace {

void want_start(Change& change, pb::Vm& vm) {
  vm.set_requested(pb::REQUESTED_ONLINE);
  vm.set_waits_since_ns(change.state().policy_time());
  note_persistent_state(change, vm.name(), true);
}

template <typename Command>
const pb::Vm* group_as_planned(Change& change, const Command& command) {
  const pb::Vm* group = change.state().group(command.vm());
  return group != nullptr && same_epoch(group->epoch(), command.epoch()) ? group : nullptr;
}

}  // namespace

void request_providers(Change& change, const std::string& group) {
  const ClusterState& state = change.state();
  std::vector<std::string> dependents = {group};
  while (!dependents.empty()) {
    const std::vector<std::string> providers = providers_of(state, dependents.back());
    dependents.pop_back();
    for (const std::string& name : providers) {
      const pb::Vm* found = state.group(name);
      const bool is_offline = is_off(*found) && !is_wanted(state, *found) &&
                              found->requested() == pb::REQUESTED_NOTHING;
      if (!is_offline) continue;
      pb::Vm provider = *found;
      // A group without a VM and without resources cannot come online.
      if (provider.only_group() && state.resources_of(provider.name()).empty()) continue;
      want_start(change, provider);
      if (provider.only_group()) provider.clear_requested();
      dependents.push_back(provider.name());
      change.put(std::move(provider));
      want_resources(change, dependents.back(), true);
    }
  }
}

void request_start(Change& change, pb::Vm vm) {
  const std::string name = vm.name();
  want_start(change, vm);
  change.accept(begin_group_task(change, vm, "online"));
  change.put(std::move(vm));
  request_providers(change, name);
}

void request_stop(pb::Vm& vm) {
  if (holds_memory(vm) || vm.has_operation()) return vm.set_requested(pb::REQUESTED_OFFLINE);
  give_up_start(vm);
}

void give_up_start(pb::Vm& vm) {
  vm.clear_requested();
  vm.clear_waits_for_room();
  vm.clear_waits_for_others();
  vm.clear_left_failed();
  vm.clear_failed_until_ns();
  vm.clear_retry_at_ns();
  vm.clear_gives_up();
  vm.clear_is_preempted();
  vm.clear_stopped_for_drain();
  vm.clear_stopped_with_host();
}

void apply_start_group(Change& change, const pb::Command::StartGroup& command) {
  const pb::Vm* found = group_as_planned(change, command);
  if (found == nullptr || found->requested() != pb::REQUESTED_ONLINE || !is_off(*found)) {
    return change.too_late();
  }
  pb::Vm vm = *found;
  const pb::Node* node = change.state().node(command.to());
  if (node == nullptr) {
    const Error error = no_room_for(change, vm);
    change.vm_event("vm-operation-failed", vm)
        .text("method", name(VmMethod::kStartUp))
        .text("reason", error.message);
    change.complete(vm.group_task(), VMTaskResult::kOutOfMemoryError, error);
    vm.clear_group_task();
    vm.clear_requested();
    return change.put(std::move(vm));
  }
  if (node->state() != pb::NODE_UP || start_refused(change, vm, *node)) return change.too_late();
  vm.set_moved_by(pb::TRIGGER_START);
  vm.clear_restarts_ns();
  if (node->id() != vm.owner()) change.give(vm, *node, why(Why::MOVED_WHILE_OFF));
  change.begin(vm, VmMethod::kStartUp, 0);
  change.put(std::move(vm));
}

void apply_stop_group(Change& change, const pb::Command::StopGroup& command) {
  const ClusterState& state = change.state();
  const pb::Vm* found = group_as_planned(change, command);
  const bool is_due =
      found != nullptr && !vm_busy(*found) &&
      (command.for_drain() ? is_draining(*state.node(found->owner())) && is_active(state, *found)
                           : found->requested() == pb::REQUESTED_OFFLINE);
  if (!is_due) return change.too_late();
  pb::Vm group = *found;
  give_up_start(group);
  if (command.for_drain()) {
    report_undrained_vm(change, group);
    change.event("group-cannot-leave", "group/" + group.name(), group.owner())
        .text("reason", command.reason());
    group.set_stopped_for_drain(true);
  }
  if (holds_memory(group)) {
    change.begin(group, way_offline(change, group), 0);
    if (group.has_operation()) group.mutable_operation()->set_is_for_offline(!command.for_drain());
    use_up_next_offline_action(change, group.name());
  }
  put_and_settle(change, std::move(group));
}

}  // namespace failsim
