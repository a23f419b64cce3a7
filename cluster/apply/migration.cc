#include "cluster/apply/migration.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "cluster/apply/homes.h"
#include "cluster/apply/job.h"
#include "cluster/apply/migration_failure.h"
#include "cluster/migration/post_copy.h"
#include "cluster/migration/progress.h"
#include "cluster/migration/transfer_rate.h"
#include "cluster/state/job_row.h"
#include "cluster/state/migration_check.h"
#include "cluster/state/migration_costs.h"
#include "cluster/state/migration_queue.h"
#include "cluster/state/object_name.h"
#include "cluster/state/planned_migration.h"
#include "cluster/state/post_copy_deadline.h"

namespace failsim {
namespace {

// The job has just entered its phase.
void set_phase_deadline(Change& change, pb::MigrationJob& job) {
  const PhaseTimes times = phase_times(change.state()).with_blackout(job.parameters().blackout_ns());
  job.set_phase_deadline_ns(phase_deadline(*migration_state_of(job.phase()), times, change.cluster_time(),
                                           job.started_ns(), job.parameters().timeout_ns()));
}

// The VM and task of the job a command names, if the attempt is in flight; otherwise too late.
struct InFlight {
  pb::Vm vm;
  pb::Task task;
};

template <typename Command>
std::optional<InFlight> in_flight(Change& change, const Command& command) {
  const bool compares = !change.makes(Mistake::kApplyUnguarded);
  const pb::Vm* vm = change.state().vm(command.vm());
  const pb::Task* task = vm == nullptr ? nullptr
                         : compares    ? change.state().job_of(*vm)
                                       : change.state().task(command.job());
  const bool stands =
      task != nullptr && task->id() == command.job() && task->job().attempt() == command.attempt();
  if (!stands) {
    change.too_late();
    return std::nullopt;
  }
  return InFlight{*vm, *task};
}

// What was checked when it was asked for may have changed while it waited.
std::vector<FailedCheck> failed_at_its_turn(ClusterState& state, const pb::Task& waiting) {
  pb::Task turned = waiting;
  // It does not stand in its own way.
  turned.mutable_job()->set_job_state(static_cast<std::uint32_t>(JobState::kStarting));
  state.put(std::move(turned));
  const pb::MigrationJob& job = waiting.job();
  pb::Request::Migrate asked;
  asked.set_target(job.target());
  asked.set_source(job.only_from());
  asked.set_ignore_locked(job.ignores_lock());
  std::vector<FailedCheck> failed = failed_checks(state, *state.vm(job.vm()), asked);
  state.put(waiting);
  return failed;
}

// People are told why.
void wait_for_turn(Change& change, TaskId id) {
  pb::Task task = *change.state().task(id);
  note_request(*task.mutable_job(), static_cast<std::uint32_t>(RequestedState::kStart),
               {ReturnValue::kCompleted, JobAction::kResume}, change.cluster_time(), 0);
  change.vm_event("queued", task.job().vm(), task.job().source())
      .number("job_id", id)
      .reason(why_it_waits(change.state(), task), "detail");
  change.state().put(std::move(task));
}

// Without its memory: saved and restored, or turned off and started. Of a VM that is off only the
// owner changes.
void move_stopped(Change& change, const pb::Request::Migrate& request) {
  const pb::Node& target = *change.state().node(request.target());
  pb::Vm vm = *change.state().vm(request.vm());
  const TaskId task = change.create_task("move", "vm/" + vm.name());
  change.accept(task);
  if (is_off(vm)) {
    change.give(vm, target, why(Why::MOVED_WHILE_OFF));
    change.complete(task, VMTaskResult::kSuccess);
  } else {
    vm.set_moves_to(target.id());
    constexpr std::uint64_t kShutdownForce = 3;
    const bool is_forced =
        request.type() == pb::MOVE_SHUTDOWN &&
        change.state().property(ObjectKind::kVm, vm.name(), "DefaultMoveType").number() ==
            kShutdownForce;
    change.begin(vm, is_forced ? VmMethod::kForceShutdown : method_of(request.type()), task);
  }
  change.put(std::move(vm));
}

VMTaskResult result_of_checks(const std::vector<FailedCheck>& failed) {
  return failed.front().error.code == Code::kNoSystemResources ? VMTaskResult::kOutOfMemoryError
                                                               : VMTaskResult::kUnexpectedError;
}

// The VM's row keeps the finding, because the memory outlives the task and later migrations.
void record_corrupt_memory(Change& change, const pb::Task& task) {
  const pb::Vm* found = change.state().vm(task.job().vm());
  if (found == nullptr) return;
  const bool has_image = found->image_job() == task.id() && found->origin() != pb::ORIGIN_FRESH;
  if (!has_image || found->has_corrupt_memory()) return;
  pb::Vm vm = *found;
  vm.mutable_corrupt_memory()->set_job(task.id());
  vm.mutable_corrupt_memory()->set_since_ns(change.wall_time());
  change.put(std::move(vm));
}

// If the job cannot begin, ends it and returns false.
bool begin_migration(Change& change, TaskId id) {
  ClusterState& state = change.state();
  pb::Task task = *state.task(id);
  pb::MigrationJob& job = *task.mutable_job();
  pb::Vm vm = *state.vm(job.vm());
  const std::vector<FailedCheck> failed = failed_at_its_turn(state, task);
  if (!failed.empty() && !fails_in_setup(failed)) {
    end_waiting_migration(change, vm, MigrationState::kFailure, JobState::kException,
                          result_of_checks(failed), joined(failed), failed.front().check);
    return false;
  }
  job.set_source(vm.owner());
  job.set_source_incarnation(vm.owner_incarnation());
  job.set_target_incarnation(state.node(job.target())->incarnation());
  job.set_attempt(change.index());
  *job.mutable_epoch() = vm.epoch();
  job.set_phase(static_cast<std::uint32_t>(MigrationState::kSetup));
  job.set_started_ns(change.cluster_time());
  job.set_setup_ns(phase_times(state).setup_time);
  set_phase_deadline(change, job);
  const std::string& source = state.node(vm.owner())->name();
  if (state.property(ObjectKind::kNode, source, "EnableCompression").number() == 0) {
    job.mutable_parameters()->set_compression(pb::COMPRESSION_OFF);
  }
  change.set_job_state(task, JobState::kStarting);
  settle_requests(job, "The job has left the queue.", change.cluster_time());
  job.set_queued_index(0);
  state.put(std::move(task));
  vm.set_job(id);
  change.set_failure_reason(vm.name(), MigrationFailure::kNone);
  change.set_migration_state(vm, MigrationState::kSetup, id);
  // The job fails in the same log entry, so it never reserves memory that the target lacks.
  if (!failed.empty()) {
    change.end_migration(vm, MigrationState::kFailure, JobState::kException,
                         result_of_checks(failed), joined(failed), false, failed.front().check);
  }
  change.put(std::move(vm));
  return failed.empty();
}

}  // namespace

void apply_migrate(Change& change, const pb::Request::Migrate& request, pb::Trigger trigger) {
  ClusterState& state = change.state();
  const bool may_fail_in_setup = trigger == pb::TRIGGER_MOVE;
  if (const auto error = migration_refused(state, request, may_fail_in_setup)) {
    if (error->code == Code::kClusterBusy) {
      change.set_failure_reason(request.vm(), MigrationFailure::kBusy);
    }
    report_refused_migration(change, request);
    return change.refuse(*error);
  }
  pb::Vm vm = *state.vm(request.vm());
  if (vm.moved_by() != trigger) {
    vm.set_moved_by(trigger);
    change.put_intent(vm);
  }
  if (is_off(vm) || request.type() != pb::MOVE_LIVE) return move_stopped(change, request);
  const TaskId id = change.create_task("migrate", "vm/" + vm.name());
  pb::Task task = *state.task(id);
  pb::MigrationJob& job = *task.mutable_job();
  job.set_vm(vm.name());
  job.set_source(vm.owner());
  job.set_target(request.target());
  job.set_source_incarnation(vm.owner_incarnation());
  *job.mutable_epoch() = vm.epoch();
  job.set_job_state(static_cast<std::uint32_t>(JobState::kNew));
  job.set_state_changed_ns(change.cluster_time());
  job.set_queued_index(change.index());
  job.set_only_from(request.source());
  job.set_ignores_lock(request.ignore_locked());
  *job.mutable_parameters() = request.parameters();
  state.put(task);
  change.applied().vms.insert(vm.name());
  begin_due_migrations(change);
  if (state.waiting_jobs().contains(id)) wait_for_turn(change, id);
  change.accept(id).set_job_state(state.task(id)->job().job_state());
}

void begin_due_migrations(Change& change) {
  begin_waiting_migrations(change.state(), change.mistakes(),
                           [&change](TaskId job) { return begin_migration(change, job); });
}

namespace {

// The phase stays: the source says that its transfer stands still, or goes on, as it was asked to.
void follow_transfer(Change& change, InFlight& job_of,
                     const pb::Command::AdvanceMigration& command) {
  pb::MigrationJob& job = *job_of.task.mutable_job();
  const JobStanding standing = standing_of(job);
  const bool goes_on = standing.state == JobState::kStarting && !standing.is_suspending;
  const bool stands = standing.phase == MigrationState::kDataTransfer;
  if (!stands || (!standing.is_suspending && !goes_on)) return change.too_late();
  keep_statistics(job, command.statistics());
  change.set_job_state(job_of.task, goes_on ? JobState::kRunning : JobState::kSuspended);
  settle_requests(job, "Done.", change.cluster_time());
  change.state().put(std::move(job_of.task));
  change.progress(command.job(), std::min(command.percent(), kProgressWithAllMemory));
}

}  // namespace

void apply_advance_migration(Change& change, const pb::Command::AdvanceMigration& command) {
  std::optional<InFlight> job_of = in_flight(change, command);
  if (!job_of.has_value()) return;
  pb::MigrationJob& job = *job_of->task.mutable_job();
  const bool compares = !change.makes(Mistake::kApplyUnguarded);
  if (job.phase() != command.from_phase() && compares) return change.too_late();
  if (command.from_phase() == command.to_phase()) return follow_transfer(change, *job_of, command);
  if (is_held(job) && compares) return change.too_late();
  const MigrationState to = *migration_state_of(command.to_phase());
  assert(engine_may_move(*migration_state_of(job.phase()), to));
  change.set_job_state(job_of->task, JobState::kRunning);
  job.set_phase(command.to_phase());
  keep_statistics(job, command.statistics());
  const bool moving = to == MigrationState::kMove;
  if (moving) job.set_move_index(change.index());
  if (moving) job.set_post_copy(command.post_copy());
  set_phase_deadline(change, job);
  change.state().put(std::move(job_of->task));
  if (moving) change.progress(command.job(), kProgressWithAllMemory);
  change.set_migration_state(job_of->vm, to, command.job());
}

void apply_report_not_converging(Change& change, const pb::Command::ReportNotConverging& command) {
  std::optional<InFlight> job_of = in_flight(change, command);
  if (!job_of.has_value()) return;
  pb::MigrationJob& job = *job_of->task.mutable_job();
  const bool is_news = job.phase() == static_cast<std::uint32_t>(MigrationState::kDataTransfer) &&
                       job.statistics().not_converging().empty();
  if (!is_news) return change.too_late();
  keep_statistics(job, command.statistics());
  change.state().put(std::move(job_of->task));
  change.vm_event("not-converging", job_of->vm)
      .number("job_id", command.job())
      .text("detail", command.statistics().not_converging());
}

// Of a post-copy: the target owns the VM since Complete, and now has all of its memory.
void apply_pages_complete(Change& change, const pb::Command::PagesComplete& command) {
  std::optional<InFlight> job_of = in_flight(change, command);
  if (!job_of.has_value()) return;
  pb::MigrationJob& job = *job_of->task.mutable_job();
  if (!pages_follow(job_of->vm, job_of->task)) return change.too_late();
  job.set_phase(0);
  job.set_phase_deadline_ns(0);
  keep_statistics(job, command.statistics());
  const pb::MigrationStatistics statistics = job.statistics();
  change.state().put(std::move(job_of->task));
  change.vm_event("pages-complete", job_of->vm)
      .number("job_id", command.job())
      .number("followed_pages", statistics.followed_pages())
      .number("requested_pages", statistics.requested_pages())
      .number("stalled_us", static_cast<std::uint64_t>(statistics.stalled_ns() / 1000));
  change.set_migration_state(job_of->vm, MigrationState::kNoMigration, command.job());
}

void apply_keep_rounds(Change& change, const pb::Command::KeepRounds& command) {
  std::optional<InFlight> job_of = in_flight(change, command);
  if (!job_of.has_value()) return;
  keep_rounds(*job_of->task.mutable_job(), command.rounds());
  change.state().put(std::move(job_of->task));
}

void apply_complete_migration(Change& change, const pb::Command::CompleteMigration& command) {
  std::optional<InFlight> job_of = in_flight(change, command);
  if (!job_of.has_value()) return;
  pb::MigrationJob& job = *job_of->task.mutable_job();
  const pb::Node* target = change.state().node(job.target());
  const bool stands = job.phase() == static_cast<std::uint32_t>(MigrationState::kMove) &&
                      !pages_follow(job_of->vm, job_of->task) &&
                      job.target_incarnation() == command.target_incarnation() &&
                      target->incarnation() == command.target_incarnation() && !target->fenced();
  const bool names_process = !change.makes(Mistake::kCompleteWithoutIncarnation);
  if (!stands && names_process) return change.too_late();
  if (new_obstacle(change.state(), job)) {
    return change.too_late();  // The leader sees the obstacle next, and aborts the migration.
  }

  pb::Vm vm = job_of->vm;
  const bool follow = job.post_copy();
  if (follow) {
    const Duration limit = post_copy_limit(change.state(), vm, job);
    job.set_phase_deadline_ns(add(change.cluster_time(), limit));
    job.set_granted_ns(limit);
  } else {
    job.set_phase(0);
    job.set_phase_deadline_ns(0);
  }
  keep_statistics(job, command.statistics());
  const std::uint64_t missing_bytes = job.statistics().remaining_bytes();
  const NodeId source = vm.owner();
  change.state().put(std::move(job_of->task));
  change.lose_resources(vm);  // the VM goes on; what else is in its group starts anew
  change.forget_failures(vm);
  set_epoch(vm.mutable_epoch(), change.next_epoch());
  vm.set_owner(target->id());
  vm.set_owner_incarnation(names_process ? command.target_incarnation() : target->incarnation());
  vm.set_origin(pb::ORIGIN_IMAGE);
  vm.set_image_job(command.job());
  vm.set_image_attempt(command.attempt());
  vm.set_migrated_ns(change.state().policy_time());
  note_arrival(change, vm, source);
  change.vm_event("owner", vm)
      .text("from", change.state().names().node(source))
      .text("to", target->name())
      .text("epoch", to_string(epoch_of(vm.epoch())))
      .reason(why(Why::LIVE_MIGRATION));
  if (follow) {
    change.vm_event("post-copy", vm)
        .number("job_id", command.job())
        .text("from", change.state().names().node(source))
        .number("missing_bytes", missing_bytes);
  } else {
    change.set_migration_state(vm, MigrationState::kNoMigration, command.job());
  }
  change.put(std::move(vm));
}

void apply_abort_migration(Change& change, const pb::Command::AbortMigration& command) {
  std::optional<InFlight> job_of = in_flight(change, command);
  if (!job_of.has_value()) return;
  const std::uint32_t phase = job_of->task.job().phase();
  const bool stands = phase == command.phase() || change.makes(Mistake::kApplyUnguarded);
  const bool fails_over = !command.restart_on().empty();
  if ((phase == 0 && !fails_over) || !stands) return change.too_late();
  // Pages that are given up: the target stops the guest, which is then started from its disk.
  const bool is_memory_lost = fails_over || pages_follow(job_of->vm, job_of->task);
  if (fails_over) {
    *job_of->task.mutable_job()->mutable_restart_on() = command.restart_on();
    change.state().put(job_of->task);
  }
  const auto result = task_result_of(command.task_result());
  change.end_migration(job_of->vm, MigrationState::kFailure, JobState::kException,
                       result.value_or(VMTaskResult::kUnexpectedError),
                       {static_cast<Code>(command.error()), command.message(),
                        "See why: failsim explain migration " + std::to_string(job_of->task.id())},
                       is_memory_lost);
  change.put(std::move(job_of->vm));
}

void apply_finish_migration(Change& change, const pb::Command::FinishMigration& command) {
  std::optional<InFlight> job_of = in_flight(change, command);
  if (!job_of.has_value()) return;
  if (job_of->task.job().phase() != 0) return change.too_late();
  pb::MigrationJob& job = *job_of->task.mutable_job();
  keep_statistics(job, command.statistics());
  job.mutable_statistics()->set_total_ns(change.cluster_time() - job.started_ns());
  change.set_job_state(job_of->task, JobState::kCompleted);
  close_requests(job, JobState::kCompleted, change.cluster_time());
  change.note_slots();
  job.set_ended_ns(change.cluster_time());
  pb::Vm vm = job_of->vm;
  vm.set_job(0);
  change.set_failure_reason(vm.name(), MigrationFailure::kNone);
  const pb::MigrationStatistics statistics = job.statistics();
  change.state().put(std::move(job_of->task));
  change.vm_event("migrated", vm)
      .number("job_id", command.job())
      .number("rounds", statistics.rounds())
      .number("bytes_sent", statistics.bytes_sent())
      .number("downtime_us", static_cast<std::uint64_t>(statistics.downtime_ns() / 1000));
  change.put(std::move(vm));
  change.complete(command.job(), VMTaskResult::kSuccess);
}

void apply_report_digest(Change& change, const pb::Command::ReportDigest& command) {
  const pb::Task* task = change.state().task(command.job());
  const bool stands = task != nullptr && task->has_job() &&
                      task->job().attempt() == command.attempt() && task->job().phase() == 0 &&
                      task->job().statistics().digest() == pb::MigrationStatistics::DIGEST_UNKNOWN;
  if (!stands) return change.too_late();
  pb::Task row = *task;
  row.mutable_job()->mutable_statistics()->set_digest(
      command.match() ? pb::MigrationStatistics::DIGEST_MATCH
                      : pb::MigrationStatistics::DIGEST_MISMATCH);
  // The VM may have been renamed since the command was proposed.
  change.vm_event("digest", row.job().vm(), row.job().target())
      .number("job_id", command.job())
      .flag("match", command.match())
      .text("detail", command.detail());
  change.applied().vms.insert(row.job().vm());
  if (!command.match()) record_corrupt_memory(change, row);
  change.state().put(std::move(row));
}

}  // namespace failsim
