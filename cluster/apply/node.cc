#include "cluster/apply/node.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "cluster/apply/attempts.h"
#include "cluster/apply/drain.h"
#include "cluster/apply/group.h"
#include "cluster/apply/homes.h"
#include "cluster/apply/host_actions.h"
#include "cluster/apply/intent.h"
#include "cluster/apply/leases.h"
#include "cluster/apply/snapshot_mark.h"
#include "cluster/apply/unclustered.h"
#include "cluster/apply/vm.h"
#include "cluster/apply/volume.h"
#include "cluster/apply/work.h"
#include "cluster/base/incarnation.h"
#include "cluster/base/units.h"
#include "cluster/migration/post_copy.h"
#include "cluster/state/attempts.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/node_state.h"
#include "cluster/state/node_trouble.h"
#include "cluster/state/object_name.h"
#include "cluster/state/placement_filters.h"
#include "cluster/state/resource_transition.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/unclustered.h"

namespace failsim {
namespace {

void set_node_state(Change& change, pb::Node& node, pb::NodeState to, const Why& reason) {
  const pb::NodeState from = node.state();
  node.set_state(to);
  node.clear_is_joining();
  node.clear_storage_silent_ns();
  node.clear_holds_core_groups();
  node.set_changed_ns(change.state().policy_time());
  change.event("node-state", "node/" + node.name(), node.id())
      .named("from", from)
      .named("to", to)
      .reason(reason);
  if (from == pb::NODE_UP) node.set_departure_event(change.state().cluster().last_event());
}

// A guest that ran is started again from its disk: its memory is gone.
void cold_restart(Change& change, pb::Vm& vm, TaskId task) {
  pb::Vm::Operation& operation = *vm.mutable_operation();
  operation.set_method(static_cast<std::uint32_t>(VmMethod::kStartUp));
  operation.set_from_state(static_cast<std::uint32_t>(VmState::kTurnedOff));
  operation.set_task(task);
  vm.set_has_saved_state(false);
  change.enter_step(vm, plan_under_way(vm), 0);
}

Error owner_died(const pb::Vm& vm) {
  return {Code::kOperationAborted,
          "The owner of VM '" + vm.name() + "' died while it was " +
              std::string(failsim::name(state_of(vm))) + ".",
          "Try again once the VM is Running."};
}

// The operation of a VM whose guest is gone, seen from the new owner. A start is another boot, also
// from a saved state, so that no guest that was left behind can be taken for it.
void restart_operation(Change& change, pb::Vm& vm, bool owner_lives) {
  const Plan& plan = plan_under_way(vm);
  const GuestCondition wait = plan.steps[vm.operation().step()].wait;
  // The guest is gone: the new owner will say so.
  if (wait == GuestCondition::kAbsent) {
    return plan.method == VmMethod::kMergeUndoDisks ? begin_work(change, vm) : end_work(vm);
  }
  if (is_starting(vm)) {
    // Its owner has looked: the saved state is older than the disk.
    if (owner_lives && is_restoring(vm)) return cold_restart(change, vm, vm.operation().task());
    change.begin_boot(vm);
    return begin_work(change, vm);
  }
  change.abandon(vm, VMTaskResult::kUnexpectedError, owner_died(vm));
}

// Whether the node has the memory that the VM will take there.
bool has_room(const ClusterState& state, const pb::Vm& vm, const pb::Node& node) {
  if (!needs_memory(vm) && !vm.left_failed()) return true;
  const pb::Task* job = state.job_of(vm);
  const bool is_owner = vm.owner() == node.id();
  const bool holds_it =
      is_owner ? holds_memory(vm)
               : job != nullptr && (job->job().target() == node.id() ||
                                    (job->job().source() == node.id() && pages_follow(vm, *job)));
  return holds_it || vm.config().memory_bytes() <= state.memory_free(node);
}

void forget_reason_of_stop(pb::Vm& vm) {
  vm.clear_asked_to_fail();
  vm.clear_fails_because();
  vm.clear_fails_for();
  vm.clear_is_preempted();
  vm.clear_stopped_for_drain();
}

// Off, whoever is waiting for it.
void take_off(Change& change, pb::Vm& vm) {
  if (state_of(vm) != VmState::kTurnedOff) change.announce(vm, VmState::kTurnedOff);
  if (vm.has_saved_state()) vm.set_state(static_cast<std::uint32_t>(VmState::kSaved));
  vm.set_want(pb::GUEST_ABSENT);
  vm.clear_asked_to_fail();
  close_undo_disks(change, vm);
}

bool is_going_offline(const pb::Vm& vm) {
  return vm.requested() == pb::REQUESTED_OFFLINE || vm.operation().is_for_offline();
}

// What a client has asked to start is none of the cluster's failovers.
bool fails_over_by_itself(const ClusterState& state, const pb::Vm& vm,
                          const pb::Command::Failover::Assignment& assignment) {
  const bool is_asked_for = (is_starting(vm) && vm.operation().task() != 0) || is_going_offline(vm);
  return assignment.to() != vm.owner() && !is_asked_for && !vm.is_preempted() &&
         !vm.stopped_for_drain() && (is_wanted(state, vm) || vm.left_failed());
}

// A group that has waited for its retry period gets one more attempt, whatever its threshold is.
bool is_retry(const Change& change, const pb::Vm& vm) {
  return vm.left_failed() && restarts_at(change.state(), vm) <= change.state().policy_time();
}

bool may_own(const Change& change, const pb::Vm& vm, const pb::Node& node) {
  using enum planner::FilterId;
  const planner::Demand demand(change.state(), &vm, pb::TRIGGER_FAILOVER, planner::Way::kOwnership);
  const planner::Host host(change.state(), node, 0);
  return planner::filter_of(kPossibleOwners).passes(demand, host) &&
         planner::filter_of(kAntiAffinity).passes(demand, host) &&
         planner::filter_of(kLocalFiles).passes(demand, host) &&
         planner::filter_of(kClustered).passes(demand, host);
}

// Every process that the cluster knew has ended, so its groups have not failed one by one.
void note_cold_start(Change& change, std::uint64_t number) {
  ClusterState& state = change.state();
  if (number <= state.cluster().cold_starts()) return;
  pb::Cluster cluster = state.cluster();
  cluster.set_cold_starts(number);
  cluster.set_formed_ns(state.policy_time());
  state.put(std::move(cluster));
  for (const auto& [id, row] : SharedMap(state.nodes())) {
    pb::Node node = *row;
    node.set_cold_incarnation(node.incarnation());
    change.put(std::move(node));
  }
}

void leave_failed(Change& change, const pb::Vm& found, const Error& error, Why::Code code) {
  if (found.left_failed()) return change.too_late();
  pb::Vm vm = found;
  if (vm.job() != 0) {
    change.end_migration(vm, MigrationState::kFailure, JobState::kException,
                         VMTaskResult::kUnexpectedError, error, false);
  }
  change.abandon(vm, VMTaskResult::kUnexpectedError, error);
  change.group_event("vm-left-failed", "group-left-failed", vm).reason(why(code, error.message));
  change.lose_resources(vm);
  take_off(change, vm);
  vm.set_waits_for_room(false);
  vm.clear_waits_for_others();
  vm.set_left_failed(true);
  vm.set_gives_up(false);  // It stays, so whoever waits for its resources gets an answer.
  vm.set_retry_at_ns(retry_after_failover_limit(change.state(), vm));
  begin_retry_round(vm);
  change.put(std::move(vm));
}

// Its guest failed as often as RestartThreshold of its resource allows.
void stay_failed(Change& change, const pb::Vm& found, const std::string& reason) {
  const ClusterState& state = change.state();
  const std::string name = found.name();
  const Recovery recovery =
      recovery_of(state, vm_resource(name), found.restarts_ns(), state.policy_time());
  leave_failed(change, found,
               {Code::kResourceFailed,
                "The guest of VM '" + name + "' failed (" + reason +
                    ") and is not started again (RestartAction, RestartThreshold).",
                "'failsim vm start " + quoted_name(name) + "' tries again."},
               Why::RESTART_LIMIT);
  pb::Vm vm = *state.vm(name);
  vm.set_failed_until_ns(recovery.again_at == 0 ? kNever : recovery.again_at);
  change.put(std::move(vm));
}

// The group has a new owner, but does not start by itself.
void leave_off(Change& change, pb::Vm vm) {
  change.abandon(vm, VMTaskResult::kUnexpectedError,
                 {Code::kOperationAborted, "The whole cluster was restarted.", "Try again."});
  want_resources(change, vm.name(), false);
  take_off(change, vm);
  give_up_start(vm);
  change.put(std::move(vm));
}

void fail_over(Change& change, const pb::Command::Failover::Assignment& assignment, Why reason) {
  const pb::Vm* found = change.state().group(assignment.vm());
  const pb::Node* to = change.state().node(assignment.to());
  const bool stands = found != nullptr && same_epoch(found->epoch(), assignment.epoch()) &&
                      lives(change.state(), assignment.to(), assignment.to_incarnation());
  const bool compares = !change.makes(Mistake::kApplyUnguarded);
  if (!stands && (compares || found == nullptr || to == nullptr)) return change.too_late();
  // Taken from a living owner because its guest failed: not if it has been told to try anew.
  const bool owner_lives = assignment.boot_id() != 0;
  const bool is_tried_anew =
      owner_lives && (found->boot_id() != assignment.boot_id() ||
                      (found->operation().task() != 0 && !is_restoring(*found)));
  if (is_tried_anew && compares) return change.too_late();
  // Only the owner's report of a failure proves that an unleased guest is gone.
  if (!owner_lives && is_pinned(change.state(), *found)) return change.too_late();
  // The owner has become unreachable since this was planned, so the group has to wait for it.
  const bool is_isolated =
      reason.code() != Why::OWNER_GONE && change.state().node(found->owner())->isolated();
  if (is_isolated) return change.too_late();
  // The room was looked for when this was proposed; something else may have taken it since.
  if (compares && !assignment.stays_off() && !has_room(change.state(), *found, *to)) {
    return change.too_late();
  }
  // A guest that has failed and has nowhere else to go is dealt with where it is.
  const bool has_failed = owner_lives && holds_memory(*found);
  const bool is_in_place = has_failed && to->id() == found->owner();
  if (compares && !is_in_place && !may_own(change, *found, *to)) {
    return change.too_late();
  }
  if ((assignment.is_off() && !is_off(*found)) || (to->paused() && to->id() != found->owner())) {
    return change.too_late();
  }
  if (assignment.stays_failed()) return stay_failed(change, *found, stored_text(reason));
  const bool is_counted = fails_over_by_itself(change.state(), *found, assignment);
  const Duration now = change.state().policy_time();
  if (is_counted && now < may_fail_over_at(change.state(), *found) && !is_retry(change, *found)) {
    return leave_failed(change, *found, failed_over_too_often(change.state(), *found),
                        Why::FAILOVER_LIMIT);
  }

  pb::Vm vm = *found;
  if (is_counted) note_failover(vm, now);
  const bool moves = vm.owner() != assignment.to();
  if (vm.job() != 0) {
    change.end_migration(vm, MigrationState::kFailure, JobState::kException,
                         VMTaskResult::kUnexpectedError,
                         {Code::kOperationAborted,
                          "VM '" + vm.name() + "' is restarted on " + to->name() +
                              " during its migration: " + reason_clause(reason) + ".",
                          "The VM has lost its memory, but its disk is intact."},
                         true);
  }
  if (has_failed && moves) note_failure_on_owner(change, vm);
  const bool has_tried_all =
      vm.gives_up() ||
      (is_in_place &&
       !recovery_of(change.state(), vm_resource(vm.name()), vm.restarts_ns(), now).restarts);
  if (!moves && has_tried_all) begin_retry_round(vm);
  // A group that an operator is taking offline does not fail over: it is off before it moves.
  const bool goes_offline = is_going_offline(vm);
  if (goes_offline) {
    change.abandon(vm, VMTaskResult::kUnexpectedError,
                   {Code::kOperationAborted, called_first(vm) + " was taken offline.", ""});
    take_off(change, vm);
  }
  vm.set_moved_by(assignment.is_off() ? pb::TRIGGER_DRAIN : pb::TRIGGER_FAILOVER);
  reason.set_is_in_place(!moves);
  change.give(vm, *to, reason);
  vm.set_fails_back(is_counted || vm.fails_back());
  if (goes_offline) {
    want_resources(change, vm.name(), false);
    give_up_start(vm);
    return change.put(std::move(vm));
  }
  if (assignment.stays_off()) return leave_off(change, std::move(vm));
  const TaskId no_task = 0;
  if (vm.has_operation()) restart_operation(change, vm, owner_lives);
  const bool has_to_run = needs_memory(vm) || vm.left_failed();
  vm.set_waits_for_room(false);
  vm.set_left_failed(false);
  vm.set_failed_until_ns(0);
  vm.clear_retry_at_ns();
  vm.clear_waits_for_others();
  vm.set_gives_up(false);
  if (vm.only_group()) vm.clear_moves_to();
  if (is_in_place) note_restart(*vm.mutable_restarts_ns(), now);
  const bool is_to_start = !vm.has_operation() && has_to_run && !vm.only_group();
  // Unless its node died while it was being stopped.
  const bool was_stopped = (vm.is_preempted() || vm.stopped_for_drain() || vm.stopped_with_host()) &&
                           (state_of(vm) == VmState::kSaved || state_of(vm) == VmState::kTurnedOff);
  // A stop that goes on keeps its reason, from which its end knows to start the VM again.
  if (!vm.has_operation() || is_starting(vm)) forget_reason_of_stop(vm);
  vm.clear_stopped_with_host();
  if (is_to_start && was_stopped) {
    change.begin(vm, VmMethod::kStartUp, no_task);  // from its saved state, if it has one
  } else if (is_to_start) {
    cold_restart(change, vm, no_task);
  }
  change.put(std::move(vm));
}

void begin_isolation(Change& change, pb::Node& node) {
  const ClusterState& state = change.state();
  const Duration period = state.isolation_period();
  if (period == 0) return;
  node.set_isolated(true);
  change.event("node-isolated", "node/" + node.name(), node.id())
      .number("for_ms", static_cast<std::uint64_t>(period / kMillisecond));
}

void end_isolation(Change& change, pb::Node& node, const Why& reason) {
  if (!node.isolated()) return;
  node.set_isolated(false);
  node.set_changed_ns(change.state().policy_time());
  change.event("node-not-isolated", "node/" + node.name(), node.id()).reason(reason);
}

void count_departure(Change& change, pb::Node& node) {
  if (!note_departure(change.state(), node)) return;
  change.event("node-quarantined", "node/" + node.name(), node.id())
      .number("for_s", change.state().cluster_dword("QuarantineDuration"));
  if (change.makes(Mistake::kForgetQuarantine)) node.clear_quarantined_until_ns();
}

// The leader has learned more about the computer of a fenced node. Its end is final.
void revise_fate(Change& change, const pb::Command::NodeDown& command) {
  const pb::Node* found = change.state().node(command.node());
  const bool stands = found != nullptr && found->incarnation() == command.incarnation() &&
                      command.fenced() && found->computer_fate() != pb::FATE_ENDED;
  if (!stands) return change.too_late();
  pb::Node node = *found;
  node.set_computer_fate(command.computer_fate());
  change.put(std::move(node));
}

// The VM has lost its node, and no node can take it or it has to wait for its turn. Every task of a
// client fails. The VM starts later, unless a client has asked for that and no node can take it.
void put_off(Change& change, const pb::Command::OutOfRoom::Of& of) {
  const pb::Vm* found = change.state().vm(of.vm());
  const bool is_reset = found != nullptr && found->keeps_memory();
  const bool stands = found != nullptr && same_epoch(found->epoch(), of.epoch()) &&
                      (found->want() != pb::GUEST_ABSENT || is_reset) &&
                      !owner_lives(change.state(), *found);
  if (!stands || is_pinned(change.state(), *found)) return change.too_late();
  pb::Vm vm = *found;
  const bool lacks_node = !of.waits_for_others();
  vm.set_waits_for_others(!lacks_node);
  const Error error = lacks_node ? no_room_for(change, vm, of.obstacle()) : owner_died(vm);
  const auto result = lacks_node ? VMTaskResult::kOutOfMemoryError : VMTaskResult::kUnexpectedError;
  const Why reason = why_no_room(change, vm, of.obstacle());
  if (vm.job() != 0) {
    change.end_migration(vm, MigrationState::kFailure, JobState::kException, result, error, false);
  }
  const bool stays_off = lacks_node && is_starting(vm) && vm.operation().task() != 0;
  const bool goes_offline = is_going_offline(vm);
  change.abandon(vm, result, error);
  if (lacks_node && !stays_off) change.vm_event("vm-waits-for-room", vm).reason(reason);
  take_off(change, vm);
  vm.set_waits_for_room(!stays_off);
  change.lose_resources(vm);
  if (goes_offline) give_up_start(vm);
  change.put(std::move(vm));
}

}  // namespace

void note_failover(pb::Vm& group, Duration now) {
  constexpr int kKept = 64;
  group.add_failovers_ns(now);
  if (group.failovers_ns_size() > kKept)
    group.mutable_failovers_ns()->erase(group.failovers_ns().begin());
}

void take_down(Change& change, pb::Node& node, const Why& reason) {
  end_drain(change, node, DrainStatus::kFailed, node.name() + " went Down while it was drained.");
  end_isolation(change, node, reason);
  node.clear_holds_core_groups();
  if (node.state() == pb::NODE_UP) set_node_state(change, node, pb::NODE_DOWN, reason);
}

void apply_node_joined(Change& change, const pb::Command::NodeJoined& command) {
  note_cold_start(change, command.cold_start());
  const pb::Node* found = change.state().node(command.node());
  const bool stands = found != nullptr && found->store_id() == command.store_id() &&
                      found->incarnation() < command.incarnation() && !found->evicted();
  if (!stands || is_quarantined(*found, change.state().policy_time())) return change.too_late();
  pb::Node node = *found;
  const bool is_restore = has_snapshot_mark(change.state(), node.id());
  const Incarnation former = node.incarnation();
  const bool has_rebooted = !is_same_boot(former, command.boot_incarnation());
  node.clear_snapshot_until_ns();
  // It failed, and was started again before anybody had noticed.
  if (node.state() == pb::NODE_UP && !command.left() && !is_restore) count_departure(change, node);
  if (is_quarantined(node, change.state().policy_time())) {
    end_drain(change, node, DrainStatus::kFailed, node.name() + " went Down while it was drained.");
    node.set_fenced(true);
    node.set_computer_fate(has_rebooted ? pb::FATE_ENDED : pb::FATE_SURVIVED);
    set_node_state(change, node, pb::NODE_DOWN, why(Why::PROCESS_DEAD));
    return change.put(std::move(node));
  }
  if (!has_rebooted) adopt_unclustered_vms(change, node.id(), command.incarnation());
  node.set_incarnation(command.incarnation());
  node.set_booted_wall_ns(change.command().wall_time_ns());
  node.set_fenced(false);
  node.clear_computer_fate();
  node.clear_quarantined_until_ns();
  end_isolation(change, node, why(Why::NEXT_PROCESS_JOINED));
  if (node.paused_until_start() && !is_restore) {
    node.set_paused(false);
    node.set_paused_until_start(false);
    end_drain(change, node, DrainStatus::kFailed, node.name() + " restarted during its drain.");
    node.clear_drain();
    change.event("node-resumed", "node/" + node.name(), node.id());
    note_restart_of_drained(change, node.id());
  }
  set_node_state(change, node, pb::NODE_UP, why(Why::PROCESS_JOINED));
  change.put(std::move(node));
  if (is_restore) take_over_in_place(change, command.node(), former);
  if (!is_restore && has_rebooted) begin_start_actions(change, command.node());
  if (!is_restore) balance_volumes(change, command.node());
}

void apply_node_down(Change& change, const pb::Command::NodeDown& command) {
  const pb::Node* found = change.state().node(command.node());
  const bool says_more = found != nullptr && found->incarnation() == command.incarnation() &&
                         (found->state() == pb::NODE_UP || (command.fenced() && !found->fenced()));
  if (!says_more) return revise_fate(change, command);
  pb::Node node = *found;
  if (command.fenced()) node.set_computer_fate(command.computer_fate());
  node.set_fenced(node.fenced() || command.fenced());
  end_drain(change, node, DrainStatus::kFailed, node.name() + " went Down while it was drained.");
  if (command.fenced()) end_isolation(change, node, why(Why::PROCESS_DEAD));
  if (node.state() == pb::NODE_UP) {
    set_node_state(change, node, pb::NODE_DOWN, change.reason());
    if (!command.fenced()) begin_isolation(change, node);
    if (!command.left()) count_departure(change, node);
  } else {
    change.event("node-fenced", "node/" + node.name(), node.id()).reason(change.reason());
  }
  hold_core_groups(change, command, node);
  change.put(std::move(node));
}

void apply_node_up(Change& change, const pb::Command::NodeUp& command) {
  const pb::Node* found = change.state().node(command.node());
  // The process has survived what looked like a cold start.
  if (found != nullptr && found->cold_incarnation() == command.incarnation()) {
    pb::Node survivor = *found;
    survivor.clear_cold_incarnation();
    change.put(std::move(survivor));
    found = change.state().node(command.node());
  }
  const bool stands = found != nullptr && found->incarnation() == command.incarnation() &&
                      found->state() == pb::NODE_DOWN && !found->fenced() && !found->evicted();
  if (!stands || is_quarantined(*found, change.state().policy_time())) return change.too_late();
  pb::Node node = *found;
  node.clear_quarantined_until_ns();
  end_isolation(change, node, why(Why::REACHABLE_AGAIN));
  set_node_state(change, node, pb::NODE_UP, why(Why::REACHABLE_AGAIN));
  change.put(std::move(node));
  balance_volumes(change, command.node());
}

void apply_node_joining(Change& change, const pb::Command::NodeJoining& command) {
  const pb::Node* found = change.state().node(command.node());
  const bool stands = found != nullptr && found->incarnation() == command.incarnation() &&
                      found->state() == pb::NODE_DOWN && !found->evicted();
  if (!stands) return change.too_late();
  pb::Node node = *found;
  node.set_is_joining(command.is_joining());
  change.put(std::move(node));
}

void apply_isolation_over(Change& change, const pb::Command::IsolationOver& command) {
  const pb::Node* found = change.state().node(command.node());
  const bool stands =
      found != nullptr && found->incarnation() == command.incarnation() && found->isolated();
  if (!stands) return change.too_late();
  pb::Node node = *found;
  end_isolation(change, node, why(Why::ISOLATION_EXPIRED));
  change.put(std::move(node));
}

void apply_clear_quarantine(Change& change, const pb::Request::ClearQuarantine& request) {
  const pb::Node* found = change.state().node(request.node());
  if (found == nullptr) return change.refuse(no_such_node(node_name(request.node())));
  if (!is_quarantined(*found, change.state().policy_time())) {
    return change.refuse({Code::kInvalidState, found->name() + " is not in quarantine.",
                          "'failsim node show " + found->name() + "' shows its state."});
  }
  pb::Node node = *found;
  node.clear_quarantined_until_ns();
  change.event("node-quarantine-cleared", "node/" + node.name(), node.id());
  change.accept_as_done("clear-quarantine", "node/" + node.name());
  change.put(std::move(node));
}

void apply_failover(Change& change, const pb::Command::Failover& command) {
  for (const pb::Command::Failover::Assignment& assignment : command.assignments()) {
    fail_over(change, assignment, change.reason());
    settle_group(change, assignment.vm());
  }
}

void apply_out_of_room(Change& change, const pb::Command::OutOfRoom& command) {
  for (const pb::Command::OutOfRoom::Of& of : command.vms()) put_off(change, of);
}

}  // namespace failsim
