#include "cluster/apply/group.h"

#include <algorithm>
#include <set>
#include <utility>

#include "cluster/apply/homes.h"
#include "cluster/apply/intent.h"
#include "cluster/apply/job.h"
#include "cluster/apply/migration.h"
#include "cluster/apply/node.h"
#include "cluster/apply/references.h"
#include "cluster/apply/registration.h"
#include "cluster/apply/resource.h"
#include "cluster/apply/vm.h"
#include "cluster/base/units.h"
#include "cluster/state/attempts.h"
#include "cluster/state/dependencies.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/job_row.h"
#include "cluster/state/object_name.h"
#include "cluster/state/placement_filters.h"
#include "cluster/state/resource_transition.h"
#include "cluster/state/resource_view.h"

namespace failsim {
namespace {

std::optional<Error> move_refused(const Change& change, const pb::Vm& group, const pb::Node* target,
                                  bool ignores_lock) {
  using enum planner::FilterId;
  const ClusterState& state = change.state();
  const std::string name = "Group '" + group.name() + "'";
  if (target == nullptr) {
    return Error{Code::kNoPossibleOwner, "No other node can take group '" + group.name() + "'.",
                 "'failsim explain placement " + quoted_name(group.name()) + "' shows the cause."};
  }
  if (target->id() == group.owner()) {
    return Error{Code::kInvalidParameter, name + " is on " + target->name() + " already.",
                 "Choose another node: 'failsim node list'."};
  }
  planner::Demand demand(state, &group, pb::TRIGGER_MOVE, planner::Way::kOwnership);
  demand.ignores_lock = ignores_lock;
  const std::vector<planner::Refusal> refusals = planner::refusals(demand, *target);
  if (auto error = planner::first_of(refusals, {kNodeUp, kNotPaused})) return error;
  if (!owner_lives(state, group)) {
    return Error{Code::kNodeNotAvailable, "The owner of group '" + group.name() + "' is not Up.",
                 "Wait until the group has failed over."};
  }
  if (group.moves_to() != kNoNode) {
    return Error{Code::kGroupMoving, name + " is already moving.", "Wait for it."};
  }
  return refusals.empty() ? std::nullopt : std::optional(refusals.front().error);
}

// Its resources go offline in their order; then the owner changes, and they come online there.
void begin_move(Change& change, pb::Vm group, const pb::Node& target, const Why& reason) {
  change.event("group-moves", "group/" + group.name(), group.owner())
      .text("target", target.name())
      .reason(reason);
  group.set_moves_to(target.id());
  put_and_settle(change, std::move(group));
}

// The VM first: if that is refused nothing changes. Who asked waits for its other resources, too.
void with_its_vm(Change& change, const pb::Request::VmMethod& method, bool online) {
  apply_vm_method(change, method);
  const bool is_all = change.state().resources_of(method.vm()).empty();
  if (change.applied().reply->code() != 0) return;
  pb::Vm group = *change.state().vm(method.vm());
  const bool is_deferred = group.requested() == pb::REQUESTED_ONLINE;
  if (online && !is_deferred) {
    // If this start fails, the restart policy applies.
    group.set_requested(pb::REQUESTED_ONLINE);
    change.put_intent(group);
  }
  if (is_all) return;
  want_resources(change, method.vm(), online);
  if (is_deferred) return;
  change.accept(begin_group_task(change, group, online ? "online" : "offline"));
  change.put(std::move(group));
}

// Returns true while a migration takes the group to a node on which its failed resource is retried.
bool is_failing_over_live(const ClusterState& state, const pb::Vm& group) {
  const pb::Task* task =
      group.moved_by() == pb::TRIGGER_FAILURE ? state.open_migration(group) : nullptr;
  return task != nullptr && task->job().target() != group.owner() &&
         !stands_still(standing_of(task->job()).state);
}

// Returns the resources that an administrator has taken offline, and all that depend on them.
std::set<std::string> held_offline(const ClusterState& state, const std::string& group) {
  std::set<std::string> held;
  if (const pb::Vm* vm = state.vm(group); vm && is_off(*vm)) {
    held.insert(vm_resource(group));
    if (!is_registered(*vm)) held.insert(configuration_resource(group));
  }
  const auto is_held = [&held](const Clause& clause) {
    return std::ranges::all_of(clause,
                               [&held](const std::string& name) { return held.contains(name); });
  };
  std::vector<const pb::Resource*> resources = dependents_first(state.resources_of(group));
  std::ranges::reverse(resources);
  for (const pb::Resource* one : resources) {
    if (!one->wanted() || std::ranges::any_of(dependencies_of(*one), is_held))
      held.insert(one->name());
  }
  return held;
}

// What became of what administrators asked for.
Error outcome_of(const Change& change, const std::string& group, std::string_view order) {
  const ClusterState& state = change.state();
  const pb::Vm* vm = state.vm(group);
  if (vm != nullptr && order == "offline" && holds_memory(*vm)) {
    return {Code::kResourceFailed, "VM '" + group + "' could not be stopped.",
            "'failsim explain group " + quoted_name(group) + "' shows what happened."};
  }
  if (vm != nullptr && order == "online" && !holds_memory(*vm)) {
    return {Code::kResourceFailed, "VM '" + group + "' is not running.",
            "'failsim explain group " + quoted_name(group) + "' shows what happened."};
  }
  const std::set<std::string> held = held_offline(state, group);
  for (const pb::Resource* resource : state.resources_of(group)) {
    if (!resource->wanted() || resource->state() == pb::RESOURCE_ONLINE) continue;
    if (held.contains(resource->name())) continue;
    return {Code::kResourceFailed,
            "Resource '" + resource->name() + "' is " + std::string(name(resource->state())) + ".",
            "'failsim explain group " + quoted_name(group) + "' shows what happened."};
  }
  return {};
}

// A group that has come online may try every node again after its next failure.
void note_recovery(Change& change, const pb::Vm& group) {
  if (group.attempts().empty() || group.gives_up() || group.has_operation()) return;
  const bool is_online =
      is_active(change.state(), group) &&
      std::ranges::all_of(change.state().resources_of(group.name()), [](const pb::Resource* one) {
        return !one->wanted() || one->state() == pb::RESOURCE_ONLINE;
      });
  if (pb::Vm row = group; is_online && begin_retry_round(row)) change.put_intent(std::move(row));
}

}  // namespace

void want_resources(Change& change, const std::string& group, bool online) {
  for (const pb::Resource* one : change.state().resources_of(group)) want(change, *one, online);
}

TaskId begin_group_task(Change& change, pb::Vm& group, std::string_view kind) {
  change.complete(group.group_task(), VMTaskResult::kCancelled,
                  {Code::kOperationAborted,
                   "A later request for group '" + group.name() + "' replaced this one.", ""});
  const TaskId task = change.create_task(kind, "group/" + group.name());
  group.set_group_task(task);
  change.begin_wait(group);
  return task;
}

void settle_group(Change& change, const std::string& name) {
  const ClusterState& state = change.state();
  if (state.group(name) == nullptr) return;
  note_recovery(change, *state.group(name));
  const pb::Vm* found = state.group(name);
  const std::vector<const pb::Resource*> resources = state.resources_of(name);
  if (found->only_group() && found->moves_to() != kNoNode) {
    const bool are_off = std::all_of(resources.begin(), resources.end(), [](const auto* one) {
      return one->state() == pb::RESOURCE_OFFLINE || one->state() == pb::RESOURCE_FAILED;
    });
    if (!are_off) return;
    pb::Vm group = *found;
    const pb::Node& target = *state.node(group.moves_to());
    group.clear_moves_to();
    // An isolated node cannot confirm that the resources have stopped.
    const bool is_held = state.node(group.owner())->isolated();
    if (target.state() == pb::NODE_UP && !target.paused() && !is_held) {
      change.give(group, target, why(group.gives_up() ? Why::RESOURCE_FAILED_THERE : Why::MOVED));
    } else {
      const std::string cause = is_held ? state.names().node(group.owner()) + " is isolated."
                                        : target.name() + " no longer accepts groups.";
      change.complete(group.group_task(), VMTaskResult::kUnexpectedError,
                      {Code::kNodeNotAvailable, "Group '" + name + "' stays where it is: " + cause,
                       "See 'failsim node list'."});
      group.clear_group_task();
      note_stay(group);
    }
    return put_and_settle(change, std::move(group));
  }
  const bool are_at_rest = !found->gives_up() && !found->has_operation() &&
                           found->requested() == pb::REQUESTED_NOTHING &&
                           !is_failing_over_live(state, *found) &&
                           std::all_of(resources.begin(), resources.end(),
                                       [&](const auto* one) { return is_at_rest(state, *one); });
  if (found->group_task() == 0 || !are_at_rest) return;
  pb::Vm group = *found;
  const TaskId task = group.group_task();
  group.clear_group_task();
  change.put(std::move(group));
  const Error error = outcome_of(change, name, state.task(task)->kind());
  change.complete(task,
                  error.code == Code::kOk ? VMTaskResult::kSuccess : VMTaskResult::kUnexpectedError,
                  error);
}

void put_and_settle(Change& change, pb::Vm group) {
  const std::string name = group.name();
  change.put(std::move(group));
  settle_group(change, name);
}

void put_and_settle(Change& change, pb::Resource resource) {
  const std::string group = resource.group();
  change.put(std::move(resource));
  settle_group(change, group);
}

void apply_create_group(Change& change, const pb::Request::CreateGroup& request) {
  ClusterState& state = change.state();
  if (const auto error = group_name_refused(request.name())) return change.refuse(*error);
  if (request.name().find(';') != std::string::npos) {
    return change.refuse(
        {Code::kInvalidParameter,
         "A group cannot be called '" + request.name() + "': ';' separates the names in a list.",
         "Choose a name without it."});
  }
  const std::string known = state.vm_name(request.name());
  if (state.group(known) != nullptr) {
    return change.refuse({Code::kAlreadyExists, "A group called '" + known + "' already exists.",
                          "Choose another name."});
  }
  const pb::Node* owner = state.node(request.owner());
  if (owner == nullptr || owner->state() != pb::NODE_UP || owner->paused()) {
    return change.refuse({Code::kNodeNotAvailable,
                          "Group '" + request.name() + "' cannot be created on " +
                              (owner == nullptr ? "any node" : owner->name()) + ".",
                          "Choose a node that is Up and not paused: 'failsim node list'."});
  }
  pb::Vm group;
  group.set_name(request.name());
  group.set_only_group(true);
  group.set_owner(owner->id());
  group.set_owner_incarnation(owner->incarnation());
  set_epoch(group.mutable_epoch(), change.next_epoch());
  group.set_state(static_cast<std::uint32_t>(VmState::kTurnedOff));
  const TaskId task = change.create_task("create", "group/" + group.name());
  change.event("group-created", "group/" + group.name(), group.owner());
  change.accept(task);
  change.complete(task, VMTaskResult::kSuccess);
  change.put(std::move(group));
}

void apply_delete_group(Change& change, const pb::Request::DeleteGroup& request) {
  ClusterState& state = change.state();
  const pb::Vm* group = state.group(request.group());
  if (group == nullptr) return change.refuse(no_such_group(request.group()));
  const std::string name = group->name();
  const std::size_t resources = state.resources_of(name).size();
  if (group->is_core()) {
    return change.refuse({Code::kCoreResource, "The core group '" + name + "' cannot be deleted.",
                          "You can move it or take it offline."});
  }
  if (!group->only_group()) {
    return change.refuse({Code::kNotEmpty, "Group '" + name + "' contains VM '" + name + "'.",
                          "Delete the VM: 'failsim vm delete " + quoted_name(name) + "'."});
  }
  if (resources > 0 && !request.resources()) {
    return change.refuse({Code::kNotEmpty,
                          "Group '" + name + "' has " + std::to_string(resources) +
                              (resources == 1 ? " resource." : " resources."),
                          "Remove its resources first, or add --resources."});
  }
  const TaskId task = change.create_task("delete", "group/" + name);
  change.complete(group->group_task(), VMTaskResult::kCancelled,
                  {Code::kOperationAborted, "Group '" + name + "' was deleted.", ""});
  remove_resources(change, name);
  change.event("group-deleted", "group/" + name, group->owner());
  change.applied().vms.insert(name);
  forget_provider(change, name);
  state.erase_group(name);
  change.accept(task);
  change.complete(task, VMTaskResult::kSuccess);
}

void apply_move_group(Change& change, const pb::Request::MoveGroup& request) {
  const ClusterState& state = change.state();
  const pb::Vm* found = state.group(request.group());
  if (found == nullptr) return change.refuse(no_such_group(request.group()));
  if (!found->only_group()) {
    pb::Request::Migrate migrate;
    migrate.set_vm(request.group());
    migrate.set_target(request.target());
    migrate.set_target_name(request.target_name());
    migrate.set_ignore_locked(request.ignore_locked());
    if (is_off(*found)) migrate.set_type(pb::MOVE_QUICK);
    return apply_migrate(change, migrate);
  }
  const pb::Node* target = state.node(request.target());
  if (target == nullptr && !request.target_name().empty()) {
    return change.refuse(no_such_node(request.target_name()));
  }
  if (const auto error = move_refused(change, *found, target, request.ignore_locked())) {
    return change.refuse(*error);
  }
  pb::Vm group = *found;
  group.set_moved_by(pb::TRIGGER_MOVE);
  change.accept(begin_group_task(change, group, "move"));
  begin_move(change, std::move(group), *target, in_words("a client asked for it"));
}

void move_by_itself(Change& change, const pb::Command::Move& command) {
  const ClusterState& state = change.state();
  pb::Vm group = *state.group(command.migrate().vm());
  const pb::Node* target = state.node(command.migrate().target());
  const bool fails_over = group.gives_up();
  const Duration now = state.policy_time();
  const bool is_held = fails_over && now < may_fail_over_at(state, group);
  const bool ignores_lock = fails_over || command.migrate().ignore_locked();
  // The planner sees the same obstacle now, and decides again.
  if (is_held || move_refused(change, group, target, ignores_lock)) return change.too_late();
  if (fails_over) note_failover(group, now);
  group.set_moved_by(command.trigger());
  begin_move(change, std::move(group), *target, change.reason());
}

void apply_group_stays(Change& change, const pb::Command::GroupStays& command) {
  const pb::Vm* found = change.state().group(command.group());
  const bool stands =
      found != nullptr && found->gives_up() && same_epoch(found->epoch(), command.epoch());
  if (!stands) return change.too_late();
  pb::Vm group = *found;
  group.set_gives_up(false);
  begin_retry_round(group);
  if (group.left_failed()) {
    group.set_failed_until_ns(group.retry_at_ns() == 0 ? kNever : group.retry_at_ns());
  }
  change.event("group-left-failed", "group/" + group.name(), group.owner()).reason(change.reason());
  put_and_settle(change, std::move(group));
}

void apply_online_group(Change& change, const pb::Request::OnlineGroup& request) {
  const pb::Vm* found = change.state().group(request.group());
  if (found == nullptr) return change.refuse(no_such_group(request.group()));
  const bool starts = !found->only_group() && !holds_memory(*found) && !found->has_operation();
  if (starts) {
    pb::Request::VmMethod start;
    start.set_vm(request.group());
    start.set_method(static_cast<std::uint32_t>(VmMethod::kStartUp));
    start.set_place(request.place());
    start.set_preempts(request.preempts());
    return with_its_vm(change, start, true);
  }
  want_resources(change, request.group(), true);
  pb::Vm group = *found;
  group.set_left_failed(false);
  if (group.requested() == pb::REQUESTED_OFFLINE) group.clear_requested();
  if (group.has_operation()) group.mutable_operation()->clear_is_for_offline();
  group.clear_stops_configuration();
  begin_retry_round(group);
  note_persistent_state(change, group.name(), true);
  change.accept(begin_group_task(change, group, "online"));
  change.put(std::move(group));
  request_providers(change, request.group());
  settle_group(change, request.group());
}

void apply_offline_group(Change& change, const pb::Request::OfflineGroup& request) {
  const ClusterState& state = change.state();
  // A suspended migration would hold up the request for ever, and a queued one would fail.
  if (const pb::Vm* vm = state.vm(request.group())) cancel_migration_if_possible(change, *vm);
  const pb::Vm* found = state.group(request.group());
  if (found == nullptr) return change.refuse(no_such_group(request.group()));
  const bool stops = !found->only_group() && (needs_memory(*found) || found->left_failed());
  const bool is_special = vm_busy(*found) || state_of(*found) != VmState::kRunning;
  if (stops) {
    pb::Request::VmMethod stop;
    stop.set_vm(request.group());
    stop.set_method(static_cast<std::uint32_t>(way_offline(change, *found)));
    with_its_vm(change, stop, false);
    if (change.applied().reply->code() == 0) {
      stop_configuration(change, request.group());
      return use_up_next_offline_action(change, request.group());
    }
    // A VM that is busy, paused, failed or waiting goes offline, too, but not with this method.
    if (!is_special) return;
  }
  want_resources(change, request.group(), false);
  pb::Vm group = *found;
  request_stop(group);
  note_persistent_state(change, group.name(), false);
  change.accept(begin_group_task(change, group, "offline"));
  change.put(std::move(group));
  stop_configuration(change, request.group());
  settle_group(change, request.group());
}

}  // namespace failsim
