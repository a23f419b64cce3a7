#include "cluster/apply/change.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "cluster/apply/attempts.h"
#include "cluster/apply/event_context.h"
#include "cluster/apply/guest.h"
#include "cluster/apply/homes.h"
#include "cluster/apply/migration_failure.h"
#include "cluster/apply/registration.h"
#include "cluster/apply/resource.h"
#include "cluster/apply/storage_move.h"
#include "cluster/apply/vm.h"
#include "cluster/apply/volume.h"
#include "cluster/apply/work.h"
#include "cluster/migration/progress.h"
#include "cluster/state/job_row.h"
#include "cluster/state/log_data.h"
#include "cluster/state/migration_check.h"
#include "cluster/state/resource_view.h"

namespace failsim {

EventBuilder::EventBuilder(Change& change, EventKindName kind, std::string object, NodeId node,
                           std::string_view vm)
    : change_(change) {
  record_.set_kind(std::string(kind.text));
  record_.set_object(std::move(object));
  record_.set_node(node);
  if (!vm.empty()) text("vm", vm);
}

EventBuilder::~EventBuilder() {
  change_.add(std::move(record_));
}

pb::EventRecord::Field& EventBuilder::field(EventFieldName name) {
  pb::EventRecord::Field& field = *record_.add_fields();
  field.set_name(std::string(name.text));
  return field;
}

EventBuilder& EventBuilder::text(EventFieldName name, std::string_view value) {
  field(name).set_text(std::string(value));
  return *this;
}

EventBuilder& EventBuilder::number(EventFieldName name, std::uint64_t value) {
  field(name).set_number(value);
  return *this;
}

EventBuilder& EventBuilder::flag(EventFieldName name, bool value) {
  field(name).set_flag(value);
  return *this;
}

EventBuilder& EventBuilder::named(EventFieldName of, std::uint32_t value,
                                  std::string_view value_name) {
  pb::EventRecord::Named& named = *field(of).mutable_named();
  named.set_value(value);
  named.set_name(std::string(value_name));
  return *this;
}

Change::Change(ClusterState& state, const pb::Command& command, Index index, Mistakes mistakes)
    : state_(state), command_(command), index_(index), mistakes_(mistakes) {
  pb::Cluster cluster = state_.cluster();
  cluster.set_time_ns(std::max<std::int64_t>(cluster.time_ns(), command.cluster_time_ns()));
  previous_wall_ns_ = cluster.wall_ns();
  cluster.set_wall_ns(command.wall_time_ns());
  state_.put(std::move(cluster));
}

void Change::add(pb::EventRecord record) {
  assert(is_as_declared(record));
  pb::Cluster cluster = state_.cluster();
  cluster.set_last_event(cluster.last_event() + 1);
  record.set_number(cluster.last_event());
  record.set_wall_time_ns(wall_time());
  complete_context(record, command_, state_);
  pb::LogData data = log_data_of(state_, record, command_);
  if (data.ByteSizeLong() != 0) *record.mutable_log_data() = std::move(data);
  applied_.events.push_back(record.number());
  state_.put(std::move(record));
  while (cluster.last_event() - cluster.first_event() >= kEventsKept) {
    state_.erase_event(cluster.first_event());
    cluster.set_first_event(cluster.first_event() + 1);
  }
  state_.put(std::move(cluster));
}

EventBuilder Change::event(EventKindName kind, std::string object, NodeId node) {
  return EventBuilder(*this, kind, std::move(object), node);
}

EventBuilder Change::vm_event(EventKindName kind, const pb::Vm& vm) {
  return vm_event(kind, vm.name(), vm.owner());
}

EventBuilder Change::vm_event(EventKindName kind, const std::string& vm, NodeId node) {
  return EventBuilder(*this, kind, "vm/" + vm, node, vm);
}

EventBuilder Change::group_event(EventKindName with_vm, EventKindName without_vm,
                                 const pb::Vm& group) {
  return group.only_group() ? event(without_vm, "group/" + group.name(), group.owner())
                            : vm_event(with_vm, group);
}

void Change::put(pb::Vm vm) {
  if (!holds_memory(vm)) vm.clear_grown_bytes();
  applied_.vms.insert(vm.name());
  put_intent(std::move(vm));
}

void Change::put_intent(pb::Vm group) {
  if (group.stops_configuration() && needs_configuration(group)) group.clear_stops_configuration();
  const auto& table = state_.core_groups().contains(group.name()) ? state_.core_groups()
                      : group.only_group()                        ? state_.groups_without_vm()
                                                                  : state_.vms();
  const auto previous = table.find(group.name());
  if (previous != table.end()) {
    replaced_groups_.emplace(previous->second->name(), previous->second.shared());
  }
  state_.put(std::move(group));
}

const pb::Vm& Change::row_before(const pb::Vm& group) const {
  const auto [oldest, end] = replaced_groups_.equal_range(group.name());
  return oldest == end ? group : *oldest->second;
}

void Change::put(pb::Node node) {
  const pb::Node* before = state_.node(node.id());
  if (before != nullptr &&
      (before->state() != node.state() || before->incarnation() != node.incarnation() ||
       before->fenced() != node.fenced() || before->computer_fate() != node.computer_fate())) {
    came_or_went_.insert(node.id());
  }
  applied_.nodes = true;
  note_slots();
  state_.put(std::move(node));
}

void Change::put(pb::Resource resource) {
  applied_.vms.insert(resource.group());
  state_.put(std::move(resource));
}

void Change::turn(pb::Resource& resource, pb::ResourceState to, const Why& reason) {
  const pb::ResourceState from = resource.state();
  resource.set_state(to);
  resource.set_turn(resource.turn() + 1);
  resource.set_since_ns(state_.policy_time());
  const pb::Vm* group = state_.group(resource.group());
  event("resource-state", "resource/" + resource.name(),
        group == nullptr ? kNoNode : group->owner())
      .named("from", from)
      .named("to", to)
      .text("group", resource.group())
      .reason(reason);
}

void Change::lose_resources(const pb::Vm& group) {
  for (const pb::Resource* found : dependents_first(state_.resources_of(group.name()))) {
    if (found->state() == pb::RESOURCE_OFFLINE) continue;
    pb::Resource resource = *found;
    resource.clear_again_at_ns();
    turn(resource, pb::RESOURCE_OFFLINE);
    put(std::move(resource));
  }
}

void Change::begin_wait(pb::Vm& group) const {
  group.set_waits_since_ns(state_.policy_time());
}

Epoch Change::next_epoch() {
  pb::Cluster cluster = state_.cluster();
  cluster.set_grant_counter(cluster.grant_counter() + 1);
  const Epoch epoch{cluster.recovery_epoch(), cluster.grant_counter()};
  state_.put(std::move(cluster));
  return epoch;
}

void Change::forget_failures(pb::Vm& group) {
  group.clear_restarts_ns();
  group.clear_gives_up();
  for (const pb::Resource* found : state_.resources_of(group.name())) {
    if (found->restarts_ns().empty()) continue;
    pb::Resource resource = *found;
    resource.clear_restarts_ns();
    put(std::move(resource));
  }
}

void Change::give(pb::Vm& vm, const pb::Node& to, const Why& reason) {
  const NodeId from = vm.owner();
  const bool is_same_process = from == to.id() && vm.owner_incarnation() == to.incarnation();
  if (!is_same_process) lose_resources(vm);
  if (!is_same_process && vm.has_storage_move()) {
    abort_storage_move(*this, vm, "the VM has left the node that was moving them");
  }
  vm.clear_grown_bytes();
  if (from != to.id()) forget_failures(vm);
  if (!makes(Mistake::kReuseEpoch)) set_epoch(vm.mutable_epoch(), next_epoch());
  vm.set_owner(to.id());
  vm.set_owner_incarnation(to.incarnation());
  vm.set_image_job(0);
  vm.set_image_attempt(0);
  vm.clear_starts_at_ns();
  note_arrival(*this, vm, from);
  begin_wait(vm);
  note_slots();
  group_event("owner", "group-owner", vm)
      .text("from", state_.names().node(from))
      .text("to", to.name())
      .text("epoch", to_string(epoch_of(vm.epoch())))
      .reason(reason);
}

void Change::begin_boot(pb::Vm& vm) {
  pb::Cluster cluster = state_.cluster();
  cluster.set_boot_counter(cluster.boot_counter() + 1);
  vm.set_boot_id(cluster.boot_counter());
  if (vm.origin() == pb::ORIGIN_FRESH) vm.clear_corrupt_memory();
  vm.set_boots(vm.boots() + 1);
  state_.put(std::move(cluster));
}

TaskId Change::create_task(std::string_view kind, std::string object) {
  pb::Cluster cluster = state_.cluster();
  cluster.set_last_task(cluster.last_task() + 1);
  pb::Task task;
  task.set_id(cluster.last_task());
  task.set_kind(std::string(kind));
  task.set_object(std::move(object));
  task.set_created_wall_ns(wall_time());
  task.set_request_id(request_behind(command_, state_));
  state_.put(std::move(cluster));
  const TaskId id = task.id();
  state_.put(std::move(task));
  return id;
}

void Change::progress(TaskId id, std::uint32_t percent) {
  const pb::Task* task = id == 0 ? nullptr : state_.task(id);
  if (task == nullptr || task->complete()) return;
  pb::Task row = *task;
  row.set_progress(std::max(row.progress(), std::min<std::uint32_t>(percent, 100)));
  state_.put(std::move(row));
}

void Change::complete(TaskId id, VMTaskResult result, const Error& error) {
  const pb::Task* task = id == 0 ? nullptr : state_.task(id);
  if (task == nullptr) return;
  assert(!task->complete());
  pb::Task row = *task;
  row.set_complete(true);
  row.set_result(static_cast<std::uint32_t>(result));
  if (result == VMTaskResult::kSuccess) row.set_progress(100);
  row.set_error(static_cast<std::uint32_t>(error.code));
  row.set_error_message(error.message);
  row.set_error_next(error.next);
  row.set_ended_wall_ns(wall_time());
  event("task", row.object())
      .number("task", row.id())
      .text("task_kind", row.kind())
      .named("result", result);
  state_.put(std::move(row));
  // Ended tasks beyond the bound go, oldest first; a job has its time until then.
  if (state_.tasks().size() > kTasksKept) {
    for (const auto& [old, oldest] : state_.tasks()) {
      const bool is_kept = oldest->has_job() && oldest->job().ended_ns() != 0 &&
                           cluster_time() < oldest->job().ended_ns() + kJobsKeptFor;
      if (!oldest->complete() || is_kept) continue;
      state_.erase_task(old);
      break;
    }
  }
}

void Change::set_migration_state(const pb::Vm& vm, MigrationState to, TaskId job) {
  const MigrationState from = state_.migration_state(vm.name());
  if (from == to) return;
  state_.put_property(ObjectKind::kVm, vm.name(), "MigrationState",
                      Value::dword(static_cast<std::uint32_t>(to)));
  applied_.vms.insert(vm.name());
  vm_event("migration-state", vm).named("from", from).named("to", to).number("job_id", job);
}

void Change::set_failure_reason(const std::string& vm, MigrationFailure reason) {
  const Value before = state_.property(ObjectKind::kVm, vm, "MigrationFailureReason");
  if (before.number() == static_cast<std::uint32_t>(reason)) return;
  state_.put_property(ObjectKind::kVm, vm, "MigrationFailureReason",
                      Value::dword(static_cast<std::uint32_t>(reason)));
}

void Change::announce(pb::Vm& vm, VmState to) {
  const VmState from = state_of(vm);
  vm.set_state(static_cast<std::uint32_t>(to));
  vm_event("vm-state", vm).named("from", from).named("to", to);
}

void Change::begin(pb::Vm& vm, VmMethod method, TaskId task) {
  assert(!vm.has_operation());
  const Plan& plan = *plan_of(method, state_of(vm), vm.name()).value();
  pb::Vm::Operation& operation = *vm.mutable_operation();
  operation.set_method(static_cast<std::uint32_t>(method));
  operation.set_from_state(vm.state());
  operation.set_task(task);
  if (method == VmMethod::kStartUp) {
    vm.clear_is_preempted();
    vm.clear_stopped_for_drain();
    vm.clear_stopped_with_host();
  }
  enter_step(vm, plan, 0);
}

namespace {

void end_online_time(Change& change, pb::Vm& vm) {
  close_undo_disks(change, vm);
  vm.clear_online_since_ns();
}

}  // namespace

void Change::enter_step(pb::Vm& vm, const Plan& plan, std::uint32_t number) {
  assert(number < plan.steps.size());
  const Step& step = plan.steps[number];
  for (const VmState state : step.events) announce(vm, state);
  vm.set_want(static_cast<pb::GuestWant>(step.want));
  vm.set_keeps_memory(plan.method == VmMethod::kReset && step.want == GuestWant::kAbsent);
  // A VM that is stopped for a move starts here again if its target refuses it. Until then, no
  // other group may take its startup memory or ignore its anti-affinity.
  if (vm.moves_to() != kNoNode && step.want == GuestWant::kAbsent) {
    vm.set_keeps_memory(true);
    vm.clear_grown_bytes();
  }
  if (step.takes == Work::kRestore) vm.set_origin(pb::ORIGIN_SAVED_STATE);
  if (step.takes == Work::kBoot) {
    vm.set_origin(pb::ORIGIN_FRESH);
    begin_boot(vm);
    make_well(vm);
    vm.clear_grown_bytes();
    // A VM that fails over or is reset boots without having been TurnedOff.
    if (state_of(vm) == VmState::kTurningOn) end_online_time(*this, vm);
  }
  // A guest that is gone before its time is over cannot fail to be.
  if (vm.operation().has_wait()) vm.mutable_operation()->clear_failure();
  vm.mutable_operation()->clear_wait();
  if (step.wait == GuestCondition::kNone) {
    assert(number + 1 == plan.steps.size());
    return enter_last_step(vm, plan);
  }
  vm.mutable_operation()->set_step(number);
  progress(vm.operation().task(), number * 100 / static_cast<std::uint32_t>(plan.steps.size()));
  begin_work(*this, vm);
}

void Change::enter_last_step(pb::Vm& vm, const Plan& plan) {
  const TaskId task = vm.operation().task();
  const pb::Failure failure = vm.operation().failure();
  vm.set_state(static_cast<std::uint32_t>(plan.final_state));
  const bool is_online =
      plan.final_state == VmState::kRunning || plan.final_state == VmState::kPaused;
  if (!is_online) end_online_time(*this, vm);
  if (is_online && vm.online_since_ns() == 0) {
    vm.set_online_since_ns(state_.policy_time());
  }
  // The time in which it did not run is not held against a guest.
  if (vm.unwell_since_ns() != 0) vm.set_unwell_since_ns(state_.policy_time());
  if (plan.final_state == VmState::kTurnedOff) make_well(vm);
  vm.set_has_saved_state(plan.final_state == VmState::kSaved);
  // It was stopped for another, and not by an administrator.
  if ((vm.is_preempted() || vm.stopped_for_drain()) && !is_online) {
    vm.set_waits_for_room(true);
    begin_wait(vm);
  }
  if (vm.asked_to_fail() && !is_online) recover_vm(*this, vm);
  const pb::Node* const moves_to = state_.node(vm.moves_to());
  end_operation(vm);
  if (moves_to != nullptr) return start_elsewhere(vm, *moves_to, task);
  const bool was_turned_off = plan.method == VmMethod::kTurnOff || shuts_down(plan.method) ||
                              (plan.method == VmMethod::kCutShort && failure.result() == 0);
  const bool stays_off = was_turned_off && is_off(vm) && !vm.has_saved_state();
  const UndoAction undo = stays_off ? undo_action(state_, vm) : UndoAction::kKeep;
  if (undo == UndoAction::kMerge) return begin(vm, VmMethod::kMergeUndoDisks, task);
  if (undo == UndoAction::kDiscard || plan.method == VmMethod::kDiscardUndoDisks) {
    empty_undo_disks(*this, vm, "discarded");
  }
  complete(task, result_of(failure), error_of(failure));
}

// It was saved or turned off for that. If the node will not do any more it goes on where it was.
void Change::start_elsewhere(pb::Vm& vm, const pb::Node& node, TaskId task) {
  if (vm.is_unclustered() && node.id() == vm.owner()) return begin(vm, VmMethod::kStartUp, task);
  // An unclustered VM may leave its node for this start, because its owner has stopped the guest.
  pb::Vm movable = vm;
  movable.clear_is_unclustered();
  std::optional<Error> error = start_refused(*this, movable, node);
  if (node.state() != pb::NODE_UP) {
    error = Error{Code::kNodeNotAvailable, node.name() + " is no longer Up.",
                  "Choose another node: 'failsim node list'."};
  }
  VMTaskResult result = VMTaskResult::kUnexpectedError;
  if (command_.vm_step().target_lacks_storage()) {
    error = target_lacks_storage(state_, vm, node.id());
    result = VMTaskResult::kDiskRelatedError;
  }
  if (error) {
    complete(task, result, *error);
    note_failed_move(*this, vm, node.id(), error->message, false);
    return begin(vm, VmMethod::kStartUp, 0);
  }
  give(vm, node, why(vm.has_saved_state() ? Why::QUICK_MIGRATION : Why::MOVED_WHILE_OFF));
  begin(vm, VmMethod::kStartUp, task);
}

// A migration may have waited for that.
void Change::end_operation(pb::Vm& vm) {
  if (vm.requested() == pb::REQUESTED_ONLINE) vm.clear_requested();
  vm.clear_operation();
  vm.clear_moves_to();
  vm.clear_keeps_memory();
  if (!state_.waiting_jobs().empty()) note_slots();
}

void Change::abandon(pb::Vm& vm, VMTaskResult result, const Error& error) {
  if (!vm.has_operation()) return;
  const TaskId task = vm.operation().task();
  end_operation(vm);
  complete(task, result, error);
}

void keep_statistics(pb::MigrationJob& job, const pb::MigrationStatistics& statistics) {
  if (statistics.rounds() == 0 && statistics.bytes_sent() == 0) return;
  *job.mutable_statistics() = statistics;
}

void keep_rounds(pb::MigrationJob& job,
                 const google::protobuf::RepeatedPtrField<pb::MigrationRound>& rounds) {
  auto& kept = *job.mutable_rounds();
  for (const pb::MigrationRound& round : rounds) {
    if (kept.empty() || round.number() > kept.rbegin()->number()) *kept.Add() = round;
  }
  if (kept.size() > kRoundsKept) kept.DeleteSubrange(0, kept.size() - kRoundsKept);
}

namespace {

// MigrationState and the task's end tell of the rest.
bool is_told(const pb::MigrationJob& job, JobState from, JobState to, Index now) {
  if (is_finished(to)) return false;
  if (from == JobState::kNew) return job.queued_index() != now;
  if (from == JobState::kStarting && to == JobState::kRunning) {
    return job.phase() == static_cast<std::uint32_t>(MigrationState::kDataTransfer);
  }
  return true;
}

}  // namespace

void Change::set_job_state(pb::Task& task, JobState to) {
  pb::MigrationJob& job = *task.mutable_job();
  const JobState from = *job_state_of(job.job_state());
  if (from == to) return;
  assert(job_may_come(from, to) || makes(Mistake::kApplyUnguarded));
  job.set_job_state(static_cast<std::uint32_t>(to));
  job.set_state_changed_ns(cluster_time());
  if (is_finished(to)) {
    job.set_ended_wall_ns(command_.wall_time_ns());
  } else if (from == JobState::kNew) {
    job.set_started_wall_ns(command_.wall_time_ns());
  }
  applied_.vms.insert(job.vm());
  if (!is_told(job, from, to, index_)) return;
  vm_event("job-state", job.vm(), job.source())
      .number("job_id", task.id())
      .named("from", from)
      .named("to", to);
}

void Change::end_migration(pb::Vm& vm, MigrationState outcome, JobState job_state,
                           VMTaskResult result, const Error& error, bool restarted_elsewhere,
                           std::string_view check) {
  const pb::Task* task = state_.job_of(vm);
  assert(task != nullptr);
  const pb::Task before = *task;
  pb::Task row = before;
  pb::MigrationJob& job = *row.mutable_job();
  // What was accepted stays so, whatever ends it first.
  if (standing_of(job).state == JobState::kShuttingDown && outcome == MigrationState::kFailure) {
    outcome = MigrationState::kCanceled;
    job_state = JobState::kTerminated;
    result = VMTaskResult::kCancelled;
  }
  job.set_phase(static_cast<std::uint32_t>(outcome));
  for (const pb::Command::Observed& observed : command_.observed()) {
    if (observed.job() != row.id()) continue;
    keep_statistics(job, observed.statistics());
    keep_rounds(job, observed.rounds());
    row.set_progress(
        std::max(row.progress(), std::min(observed.percent(), kProgressWithAllMemory)));
  }
  set_job_state(row, job_state);
  close_requests(job, job_state, cluster_time());
  job.set_ended_ns(cluster_time());
  note_slots();
  job.mutable_statistics()->set_total_ns(cluster_time() - job.started_ns());
  if (restarted_elsewhere) record_restart(job);
  job.set_phase_deadline_ns(0);
  const bool failed = outcome == MigrationState::kFailure;
  if (failed) job.set_failure_reason(static_cast<std::uint32_t>(MigrationFailure::kFailed));
  row.set_failed_for(command_.has_abort_migration() ? command_.reason().code() : Why::OTHER);
  const TaskId id = row.id();
  // If the VM's memory is lost, the move is over, and a restart takes its place.
  if (restarted_elsewhere) vm.set_moved_by(pb::TRIGGER_FAILOVER);
  note_failed_move(*this, vm, job.target(), error.message, !failed);
  state_.put(std::move(row));
  vm.set_job(0);
  set_migration_state(vm, outcome, id);
  report_ended_migration(*this, before, outcome, error, check);
  set_failure_reason(vm.name(), failed ? MigrationFailure::kFailed : MigrationFailure::kNone);
  complete(id, result, error);
}

void Change::record_restart(pb::MigrationJob& job) const {
  job.set_restarted_elsewhere(!makes(Mistake::kHideRestart));
}

pb::Reply& Change::accept(TaskId task) {
  pb::Reply& reply = applied_.reply.emplace();
  reply.set_task(task);
  reply.set_index(index_);
  return reply;
}

void Change::accept_as_done(std::string_view kind, std::string object) {
  const TaskId task = create_task(kind, std::move(object));
  accept(task);
  complete(task, VMTaskResult::kSuccess);
}

void Change::refuse(const Error& error) {
  pb::Reply& reply = applied_.reply.emplace();
  reply.set_code(static_cast<std::uint32_t>(error.code));
  reply.set_message(error.message);
  reply.set_next(error.next);
  reply.set_index(index_);
}

}  // namespace failsim
