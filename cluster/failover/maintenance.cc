#include "cluster/failover/maintenance.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "cluster/failover/migration_conductor.h"
#include "cluster/failover/move.h"
#include "cluster/migration/migration_state.h"
#include "cluster/state/change.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/planned_migration.h"
#include "cluster/state/vm_turn.h"

namespace failsim {
namespace {

constexpr int kTries = 3;  // of a migration that fails, for example because its target died

// The VMs of the node, those of a high priority first.
std::vector<const pb::Vm*> vms_of(const ClusterState& state, NodeId node) {
  return by_priority(state, state.groups_on(node), First::kHighest);
}

// Why the moves of the VM since this task will not succeed another time; empty if they may.
std::string why_given_up(const ClusterState& state, const pb::Vm& vm, TaskId since) {
  int failures = 0;
  for (auto later = state.tasks().upper_bound(since); later != state.tasks().end(); ++later) {
    const pb::Task& task = *later->second;
    const bool is_move = task.kind() == "migrate" || task.kind() == "move";
    const bool has_failed = task.complete() && task.result() != 0;
    if (!is_move || !has_failed || task.object() != "vm/" + vm.name()) continue;
    const bool is_canceled = task.result() == static_cast<std::uint32_t>(VMTaskResult::kCancelled);
    if (is_canceled || ++failures == kTries) return task.error_message();
  }
  return "";
}

pb::Command change_of_owner(const pb::Vm& vm, const pb::Node& to) {
  pb::Command command;
  command.mutable_failover()->set_reason(std::string(kMovedWhileOff));
  pb::Command::Failover::Assignment& assignment = *command.mutable_failover()->add_assignments();
  assignment.set_vm(vm.name());
  *assignment.mutable_epoch() = vm.epoch();
  assignment.set_to(to.id());
  assignment.set_to_incarnation(to.incarnation());
  assignment.set_is_off(true);
  return command;
}

// Why a group stays; of one that is locked, also what would help.
std::string told(const Error& refused) {
  return refused.code == Code::kResourceLocked ? refused.message + " " + refused.next
                                               : refused.message;
}

std::string list_of(const std::vector<std::string>& sentences) {
  std::string text;
  for (const std::string& sentence : sentences) text += (text.empty() ? "" : " ") + sentence;
  return text;
}

}  // namespace

void Maintenance::elected() {
  returning_.clear();
  looked_at_.clear();
  is_due_ = true;
}

void Maintenance::vm_changed(const ClusterState& state, const std::string& name) {
  const pb::Vm* vm = state.group(name);
  is_due_ = true;
  looked_at_.erase(name);
  if (vm != nullptr && (vm->goes_back() || vm->fails_back())) {
    returning_.insert(name);
  } else {
    returning_.erase(name);
  }
}

void Maintenance::look_again() {
  is_due_ = true;
  returning_.merge(looked_at_);
}

void Maintenance::decide(Decision& decision) {
  if (!std::exchange(is_due_, false)) return;
  for (const auto& [id, node] : decision.state().nodes()) {
    if (node->state() == pb::NODE_UP && is_draining(*node)) drain(decision, *node);
  }
  for (const std::string& name : returning_) {
    const pb::Vm* vm = decision.state().group(name);
    if (vm != nullptr) bring_back(decision, *vm);
  }
  looked_at_.merge(returning_);
  keep_together(decision);
}

void Maintenance::drain(Decision& decision, const pb::Node& node) {
  const ClusterState& state = decision.state();
  Placement placement(state);
  Rest rest;
  for (const auto& [name, vm] : state.vms()) {
    const pb::Task* job = state.job_of(*vm);
    if (job == nullptr || job->job().target() != node.id() || vm->owner() == node.id()) continue;
    ++rest.moving;
    const bool may_turn_back =
        job->job().phase() < static_cast<std::uint32_t>(MigrationState::kMove);
    if (may_turn_back) decision.propose(migration_key(name), abort_to_drained(*job));
  }
  for (const pb::Vm* vm : vms_of(state, node.id())) move_off(decision, placement, node, *vm, rest);

  const bool is_over = rest.moving == 0;
  if (!is_over && rest.vms() == node.drain().left()) return;
  const DrainStatus status = !is_over             ? DrainStatus::kInProgress
                             : rest.stuck.empty() ? DrainStatus::kCompleted
                                                  : DrainStatus::kFailed;
  pb::Command command;
  pb::Command::DrainStep& step = *command.mutable_drain_step();
  step.set_node(node.id());
  step.set_task(node.drain().task());
  step.set_status(static_cast<std::uint32_t>(status));
  step.set_left(rest.vms());
  step.set_reason(is_over ? list_of(rest.stuck) : "");
  decision.propose("drain/" + node.name(), std::move(command));
}

void Maintenance::move_off(Decision& decision, Placement& placement, const pb::Node& node,
                           const pb::Vm& vm, Rest& rest) {
  const ClusterState& state = decision.state();
  if (vm.only_group() && is_wanted(state, vm)) {
    return move_group(decision, placement, node, vm, rest);
  }
  if (vm.has_storage_move() || work_under_way(vm) == Work::kMerge) {
    ++rest.moving;
    return;
  }
  if (is_off(vm)) {
    // Where it is does no harm, if no other node may own it.
    const auto to = placement.place(vm.name(), 0, node.id());
    if (!to || *to == node.id()) return;
    ++rest.moving;
    return decision.propose("failover/" + vm.name(), change_of_owner(vm, *state.node(*to)));
  }
  if (!needs_memory(vm)) return;  // it was left failed
  if (vm.has_operation() || state.open_migration(vm) != nullptr) {
    ++rest.moving;
    return;
  }
  move(decision, placement, node, vm, rest);
}

void Maintenance::move_group(Decision& decision, Placement& placement, const pb::Node& node,
                             const pb::Vm& group, Rest& rest) {
  if (group.moves_to() != kNoNode) {
    ++rest.moving;
    return;
  }
  const NodeId target = node.drain().target();
  const std::optional<NodeId> to = target == kNoNode ? placement.place(group.name(), 0, node.id())
                                                     : placement.place_on(target, group.name(), 0);
  const auto locked = group_locked(decision.state(), group.name(), node.drain().force());
  if (!to || *to == node.id() || locked) {
    rest.stuck.push_back(locked ? told(*locked)
                                : "No other node will do for group '" + group.name() + "'.");
    return;
  }
  ++rest.moving;
  pb::Command command =
      move_of(group, *decision.state().node(*to), pb::MOVE_LIVE, node.name() + " is drained");
  command.mutable_move()->mutable_migrate()->set_ignore_locked(node.drain().force());
  decision.propose(move_key(group), std::move(command));
}

void Maintenance::move(Decision& decision, Placement& placement, const pb::Node& node,
                       const pb::Vm& vm, Rest& rest) {
  const ClusterState& state = decision.state();
  const std::uint64_t memory = assigned_memory(vm);
  const std::uint32_t at_once = state.cluster_dword("MaximumParallelMigrations");
  if (rest.moving >= at_once) {
    ++rest.moving;  // its turn comes
    return;
  }
  const std::optional<NodeId> to =
      node.drain().target() == kNoNode
          ? placement.place(vm.name(), memory)
          : placement.place_on(node.drain().target(), vm.name(), memory);
  if (!to) {
    rest.stuck.push_back("No other node will do for VM '" + vm.name() + "'.");
    return;
  }
  const pb::Node& target = *state.node(*to);
  const std::string why = node.name() + " is drained";
  pb::Command command = move_of(vm, target, usual_move(state, vm), why);
  command.mutable_move()->mutable_migrate()->set_ignore_locked(node.drain().force());
  std::string reason = why_given_up(state, vm, node.drain().task());
  if (reason.empty()) {
    const auto refused = migration_refused(state, command.move().migrate());
    if (refused) reason = told(*refused);
  }
  const bool is_forced = !reason.empty() && node.drain().force();
  if (is_forced) {
    command = move_of(vm, target, pb::MOVE_TURN_OFF, why + ", and: " + reason);
    command.mutable_move()->mutable_migrate()->set_ignore_locked(true);
  }
  if (!reason.empty() && !is_forced) {
    rest.stuck.push_back(std::move(reason));
    return;
  }
  ++rest.moving;
  decision.propose(move_key(vm), std::move(command));
}

// Where the VM goes back to now; null if it does not.
const pb::Node* Maintenance::home_of(const Decision& decision, const pb::Vm& vm) {
  const ClusterState& state = decision.state();
  const bool is_moving = vm.only_group() && vm.moves_to() != kNoNode;
  if (vm.has_operation() || is_moving || state.open_migration(vm) != nullptr) return nullptr;
  if (vm.goes_back()) {
    const pb::Node* home = state.node(vm.drained_from());
    const bool takes_vms = home != nullptr && home->state() == pb::NODE_UP && !home->paused();
    const bool may =
        !vm.goes_back_by_policy() || may_fail_back(state, vm.name(), decision.view().wall_now);
    return takes_vms && may ? home : nullptr;
  }
  if (!may_fail_back(state, vm.name(), decision.view().wall_now)) return nullptr;
  Placement placement(state, vm.name());
  for (const NodeId node : group_rules(state, vm.name()).preferred) {
    if (node == vm.owner()) return nullptr;
    if (placement.place_on(node, vm.name(), assigned_memory(vm))) return state.node(node);
  }
  const SiteId site = state.preferred_site(ObjectKind::kGroup, vm.name());
  if (site == kNoSite || site == state.layout().site_of(vm.owner())) return nullptr;
  const auto best = placement.place(vm.name(), assigned_memory(vm));
  return best && state.layout().site_of(*best) == site ? state.node(*best) : nullptr;
}

// Groups that share one of their SameNodeRules follow the one that moved last.
void Maintenance::keep_together(Decision& decision) {
  const ClusterState& state = decision.state();
  std::map<std::string, const pb::Vm*> heads;
  const std::vector<std::string> ruled = state.groups_with("SameNodeRules");
  const auto runs = [&state](const pb::Vm* vm) {
    return vm != nullptr && !vm->only_group() && vm->want() == pb::GUEST_RUNNING &&
           !vm->has_operation() && state.open_migration(*vm) == nullptr && owner_lives(state, *vm);
  };
  for (const std::string& name : ruled) {
    const pb::Vm* vm = state.vm(name);
    if (vm == nullptr || !needs_memory(*vm)) continue;
    for (const std::string& rule : group_rules(state, name).together) {
      const pb::Vm*& head = heads[rule];
      if (head == nullptr || epoch_of(head->epoch()) < epoch_of(vm->epoch())) head = vm;
    }
  }
  for (const std::string& name : ruled) {
    const pb::Vm* vm = state.vm(name);
    if (!runs(vm)) continue;
    for (const std::string& rule : group_rules(state, name).together) {
      const pb::Vm* head = heads[rule];
      if (!runs(head) || head->owner() == vm->owner()) continue;
      follow(decision, *vm, *head, rule);
      break;
    }
  }
}

void Maintenance::follow(Decision& decision, const pb::Vm& vm, const pb::Vm& head,
                         const std::string& rule) {
  const ClusterState& state = decision.state();
  const pb::Task* last = state.last_migration(head.name());
  const pb::Node& target = *state.node(head.owner());
  pb::Command command = move_of(vm, target, usual_move(state, vm),
                                "VM '" + head.name() + "' is there (SameNodeRules: " + rule + ")");
  const bool is_given_up = !why_given_up(state, vm, last == nullptr ? 0 : last->id()).empty();
  if (is_given_up || migration_refused(state, command.move().migrate())) return;
  decision.propose(move_key(vm), std::move(command));
}

void Maintenance::bring_back(Decision& decision, const pb::Vm& vm) {
  const pb::Node* home = home_of(decision, vm);
  if (home == nullptr) return;
  const std::vector<NodeId> preferred = group_rules(decision.state(), vm.name()).preferred;
  const char* const by_policy = std::count(preferred.begin(), preferred.end(), home->id()) > 0
                                    ? " is its preferred owner (AutoFailbackType)"
                                    : " is at its preferred site (AutoFailbackType)";
  const std::string reason =
      home->name() + (vm.goes_back() ? " was drained and takes VMs again" : by_policy);
  decision.propose(move_key(vm), move_of(vm, *home, usual_move(decision.state(), vm), reason));
}

}  // namespace failsim
