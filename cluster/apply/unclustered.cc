#include "cluster/apply/unclustered.h"

#include <set>
#include <string>
#include <utility>

#include "cluster/apply/host_actions.h"
#include "cluster/apply/references.h"
#include "cluster/state/unclustered.h"

namespace failsim {
namespace {

void write_membership(Change& change, pb::Vm& vm, bool is_clustered) {
  vm.set_is_unclustered(!is_clustered);
  vm.clear_homes();
  vm.clear_fails_back();
  vm.clear_starts_at_ns();
  vm.clear_was_left_leased();
  if (!vm.waits_for_room()) vm.clear_stopped_with_host();
  change.vm_event("vm-clustered", vm).flag("is_clustered", is_clustered);
  if (is_clustered) return;
  forget_provider(change, vm.name());
  change.state().erase_properties(ObjectKind::kGroup, vm.name());
}

// A VM leaves the cluster with the request itself, so only clustering can fail.
void end_lease_change(Change& change, pb::Vm& vm, VMTaskResult result, const Error& error = {}) {
  if (!vm.has_lease_change()) return;
  const pb::Vm::LeaseChange ended = vm.lease_change();
  vm.clear_lease_change();
  if (!ended.clusters()) return change.complete(ended.task(), VMTaskResult::kSuccess);
  if (result == VMTaskResult::kSuccess) write_membership(change, vm, true);
  change.vm_event("hardware", vm).text("change", "set");
  change.complete(ended.task(), result, error);
}

bool may_be_leased(const pb::Vm& vm) {
  return vm.job() != 0 || vm.moves_to() != kNoNode || vm.has_lease_change();
}

// The owner may already have begun the operation, so only its task and its move are given up.
void stop_waiting_for_owner(Change& change, pb::Vm& vm) {
  Error error = owner_out_of_reach(change.state(), vm);
  end_lease_change(change, vm, VMTaskResult::kUnexpectedError, error);
  if (!vm.has_operation()) return;
  if (vm.moves_to() != kNoNode) {
    vm.set_moves_to(vm.owner());
    error.message += " The VM stays there.";
  } else {
    error.message += " The operation continues when the node returns.";
  }
  change.complete(vm.operation().task(), VMTaskResult::kUnexpectedError, error);
  vm.mutable_operation()->clear_task();
}

void settle_unclustered(Change& change, const pb::Vm& found) {
  const ClusterState& state = change.state();
  pb::Vm vm = found;
  if (is_out_of_reach(state, vm)) {
    if (may_be_leased(vm) || may_be_leased(change.row_before(found))) vm.set_was_left_leased(true);
    stop_waiting_for_owner(change, vm);
  } else {
    vm.clear_was_left_leased();
    if (!is_pinned(state, vm)) end_lease_change(change, vm, VMTaskResult::kSuccess);
  }
  // The VM was started again, or its stop action failed and the shutdown is over.
  const bool is_shutting_down = state.node(vm.owner())->vm_stop_task() != 0;
  if (holds_memory(vm) && !vm.has_operation() && !is_shutting_down) vm.clear_stopped_with_host();
  if (vm.SerializeAsString() != found.SerializeAsString()) change.put(std::move(vm));
}

bool is_building_guest(const pb::Vm& vm) {
  if (!vm.has_operation()) return false;
  const Work work = plan_under_way(vm).steps[vm.operation().step()].takes;
  return work == Work::kBoot || work == Work::kRestore;
}

}  // namespace

std::optional<Error> clustering_refused(const Change& change, const pb::Vm& vm, bool is_clustered) {
  const ClusterState& state = change.state();
  if (is_clustered == !vm.is_unclustered()) return std::nullopt;
  if (is_out_of_reach(state, vm) && !change.makes(Mistake::kClusterWithoutAcknowledgement)) {
    return owner_out_of_reach(state, vm);
  }
  if (auto error = vm_busy(vm)) return error;
  if (state.resources_of(vm.name()).empty()) return std::nullopt;
  return Error{Code::kNotEmpty, "The group of VM '" + vm.name() + "' has other resources.",
               "Remove them first: see 'failsim resource list'."};
}

void set_clustered(Change& change, pb::Vm& vm, bool is_clustered) {
  const bool will_be_clustered = !vm.is_unclustered() || vm.lease_change().clusters();
  if (is_clustered == will_be_clustered) return;
  end_lease_change(change, vm, VMTaskResult::kCancelled,
                   {Code::kOperationAborted,
                    "A later request has kept VM '" + vm.name() + "' out of the cluster.", ""});
  if (!vm.is_unclustered()) write_membership(change, vm, false);
  if (!is_pinned(change.state(), vm) || change.makes(Mistake::kClusterWithoutAcknowledgement)) {
    if (is_clustered) write_membership(change, vm, true);
    return;
  }
  pb::Vm::LeaseChange& begun = *vm.mutable_lease_change();
  begun.set_task(change.create_task("set", "vm/" + vm.name()));
  begun.set_clusters(is_clustered);
  begun.set_deadline_ns(change.cluster_time() + kLeaseChangeLimit);
}

void apply_end_lease_change(Change& change, const pb::Command::EndLeaseChange& command) {
  const pb::Vm* found = change.state().vm(command.vm());
  if (found == nullptr || found->lease_change().task() != command.task()) return change.too_late();
  pb::Vm vm = *found;
  if (command.is_acknowledged()) {
    end_lease_change(change, vm, VMTaskResult::kSuccess);
  } else {
    end_lease_change(
        change, vm, VMTaskResult::kTimeOutError,
        {Code::kTimeout,
         "VM '" + vm.name() + "' stays out of the cluster, because " +
             change.state().names().node(vm.owner()) + " did not acknowledge the change in time.",
         "Check the node, and try again."});
  }
  change.put(std::move(vm));
}

void adopt_unclustered_vms(Change& change, NodeId node, Incarnation next) {
  const ClusterState& state = change.state();
  for (const pb::Vm* found : state.groups_on(node)) {
    if (!may_outlive_service(state, *found)) continue;
    pb::Vm vm = *found;
    if (vm.job() != 0) {
      change.end_migration(vm, MigrationState::kFailure, JobState::kException,
                           VMTaskResult::kUnexpectedError,
                           {Code::kOperationAborted,
                            "The Cluster service of " + state.names().node(node) +
                                " restarted during the migration of VM '" + vm.name() + "'.",
                            "Try again when the VM is Running."},
                           false);
    }
    vm.set_owner_incarnation(next);
    vm.clear_image_job();
    vm.clear_image_attempt();
    if (!is_building_guest(vm)) vm.set_origin(pb::ORIGIN_ADOPTED);
    change.put(std::move(vm));
  }
}

void settle_unclustered_vms(Change& change) {
  const ClusterState& state = change.state();
  std::set<NodeId> nodes = change.nodes_that_came_or_went();
  std::set<std::string> names;
  const auto consider = [&](const pb::Vm* vm) {
    if (vm != nullptr && vm->is_unclustered()) names.insert(vm->name());
  };
  for (const NodeId node : nodes) {
    for (const pb::Vm* vm : state.groups_on(node)) consider(vm);
  }
  for (const std::string& name : change.applied().vms) {
    const pb::Vm* vm = state.vm(name);
    consider(vm);
    if (vm == nullptr) continue;
    const pb::Vm& before = change.row_before(*vm);
    if (before.is_unclustered() || vm->is_unclustered())
      nodes.insert({before.owner(), vm->owner()});
  }
  for (const std::string& name : names) settle_unclustered(change, *state.vm(name));
  for (const NodeId node : nodes) continue_stop_actions(change, node);
}

}  // namespace failsim
