#include "cluster/apply/job.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "cluster/apply/attempts.h"
#include "cluster/apply/migration_failure.h"
#include "cluster/apply/work.h"
#include "cluster/base/units.h"
#include "cluster/migration/job_refusal.h"
#include "cluster/state/job_row.h"
#include "cluster/state/object_name.h"

namespace failsim {
namespace {

Error was_canceled(const ClusterState& state, const pb::Vm& vm) {
  return {Code::kOperationAborted,
          "The migration of VM '" + vm.name() + "' was canceled; the VM runs on " +
              state.names().node(vm.owner()) + ".",
          ""};
}

Error has_not_begun(const std::string& vm) {
  return {Code::kInvalidState, "The migration of VM '" + vm + "' is queued and has not begun.",
          "Take it out of the queue: 'failsim migrate cancel " + quoted_name(vm) + "'."};
}

// MigrationState is what it was left at, or what somebody has written to it.
Error nothing_to_cancel(const ClusterState& state, const std::string& vm) {
  return {Code::kInvalidState,
          "Cannot cancel the migration of VM '" + vm + "': there is none under way, and its " +
              "MigrationState is " + std::string(name(state.migration_state(vm))) + ".",
          state.last_migration(vm) == nullptr
              ? "See which VMs are being migrated: 'failsim migrate list'."
              : "See how the latest one ended: 'failsim migrate show " + quoted_name(vm) + "'."};
}

// For tests of the checkers: it is said to be canceled, and goes on.
bool loses_cancel(const Change& change, const pb::MigrationJob& job) {
  return change.makes(Mistake::kLoseCancel) &&
         job.phase() == static_cast<std::uint32_t>(MigrationState::kDataTransfer);
}

void cancel_at_once(Change& change, const pb::Vm& found, JobState ends_in) {
  pb::Vm vm = found;
  if (loses_cancel(change, change.state().job_of(vm)->job())) return;
  change.end_migration(vm, MigrationState::kCanceled, ends_in, VMTaskResult::kCancelled,
                       was_canceled(change.state(), vm), false);
  change.put(std::move(vm));
}

// The leader ends it when the source stands still, or when the time for that is over.
void begin_to_shut_down(Change& change, pb::Task task) {
  pb::MigrationJob& job = *task.mutable_job();
  if (loses_cancel(change, job)) return;
  const std::int64_t ends = change.cluster_time() + kShutdownLimit;
  const std::int64_t before = job.phase_deadline_ns();
  job.set_phase_deadline_ns(before == 0 ? ends : std::min(before, ends));
  change.set_job_state(task, JobState::kShuttingDown);
  change.state().put(std::move(task));
}

void cancel(Change& change, const pb::Task& task, JobState ends_in) {
  const pb::Vm* vm = change.state().vm(task.job().vm());
  assert(vm != nullptr);  // a VM is deleted with its waiting job, and not with one in flight
  if (waits_for_its_turn(task.job())) {
    end_waiting_migration(change, *vm, MigrationState::kCanceled, ends_in, VMTaskResult::kCancelled,
                          was_canceled(change.state(), *vm));
  } else {
    cancel_at_once(change, *vm, ends_in);
  }
}

void perform(Change& change, pb::Task task, JobAction action) {
  const TaskId id = task.id();
  pb::MigrationJob& job = *task.mutable_job();
  const bool waits = waits_for_its_turn(job);
  change.applied().vms.insert(job.vm());
  switch (action) {
    case JobAction::kHold:
      change.set_job_state(task, JobState::kService);
      settle_requests(job, "Done.", change.cluster_time());
      break;
    case JobAction::kResume:
      if (stands_still(standing_of(job).state)) {
        change.set_job_state(task, JobState::kStarting);
      } else {
        settle_requests(job, "Done: the transfer had not been suspended yet.",
                        change.cluster_time());
      }
      break;
    case JobAction::kCancelOrderly:
      if (!waits) return begin_to_shut_down(change, std::move(task));
      change.state().put(std::move(task));
      return cancel(change, *change.state().task(id), JobState::kTerminated);
    case JobAction::kCancelAtOnce:
      change.state().put(std::move(task));
      return cancel(change, *change.state().task(id), JobState::kKilled);
    case JobAction::kNone:
    case JobAction::kSuspend:
      break;
  }
  change.state().put(std::move(task));
}

std::optional<Error> too_late_to_cancel(const pb::Task& task, const pb::Vm& vm) {
  const JobStanding standing = standing_of(task.job());
  if (standing.state == JobState::kNew) return std::nullopt;
  return cancel_refused(standing.phase, vm.name());
}

void cancel_once(Change& change, const pb::Task& task) {
  if (standing_of(task.job()).state != JobState::kShuttingDown) {
    cancel(change, task, JobState::kTerminated);
  }
}

}  // namespace

void end_waiting_migration(Change& change, const pb::Vm& vm, MigrationState outcome,
                           JobState ends_in, VMTaskResult result, const Error& error,
                           std::string_view check) {
  const pb::Task* found = change.state().open_migration(vm);
  if (found == nullptr || !waits_for_its_turn(found->job())) return;
  report_ended_migration(change, *found, outcome, error, check);
  pb::Task task = *found;
  pb::MigrationJob& job = *task.mutable_job();
  job.set_phase(static_cast<std::uint32_t>(outcome));
  change.set_job_state(task, ends_in);
  close_requests(job, ends_in, change.cluster_time());
  job.set_queued_index(0);
  job.set_ended_ns(change.cluster_time());
  if (outcome == MigrationState::kFailure) {
    job.set_failure_reason(static_cast<std::uint32_t>(MigrationFailure::kFailed));
    change.set_failure_reason(vm.name(), MigrationFailure::kFailed);
  }
  const TaskId id = task.id();
  change.note_slots();  // they may have been kept for it
  pb::Vm row = vm;
  note_failed_move(change, row, job.target(), error.message, outcome == MigrationState::kCanceled);
  change.applied().replanned.insert(row.name());
  change.put_intent(std::move(row));
  change.state().put(std::move(task));
  change.complete(id, result, error);
}

void cancel_migration_if_possible(Change& change, const pb::Vm& vm) {
  const pb::Task* task = change.state().open_migration(vm);
  if (task != nullptr && !too_late_to_cancel(*task, vm)) cancel_once(change, *task);
}

void apply_cancel_migration(Change& change, const pb::Request::CancelMigration& request) {
  const pb::Vm* vm = change.state().vm(request.vm());
  if (vm == nullptr) return change.refuse(no_such_vm(request.vm()));
  const pb::Task* task = change.state().open_migration(*vm);
  if (task == nullptr) return change.refuse(nothing_to_cancel(change.state(), vm->name()));
  if (request.only_begun() && standing_of(task->job()).state == JobState::kNew) {
    return change.refuse(has_not_begun(vm->name()));
  }
  if (const auto error = too_late_to_cancel(*task, *vm)) return change.refuse(*error);
  const TaskId id = task->id();
  cancel_once(change, *task);
  change.accept(id).set_job_state(change.state().task(id)->job().job_state());
}

void apply_request_state_change(Change& change, const pb::Request::RequestStateChange& request) {
  const pb::Task* found = change.state().task(request.job());
  if (found == nullptr || !found->has_job()) {
    return change.refuse(no_such_job(std::to_string(request.job())));
  }
  const TaskId id = found->id();
  const JobStanding standing = standing_of(found->job());
  const JobAnswer given = answer(standing, request.requested_state());
  if (!is_finished(standing.state)) {
    pb::Task task = *found;
    note_request(*task.mutable_job(), request.requested_state(), given, change.cluster_time(),
                 request.timeout_ns());
    perform(change, std::move(task), given.action);
  }
  pb::Reply& reply = change.accept(id);
  reply.set_return_value(static_cast<std::uint32_t>(given.value));
  if (given.value != ReturnValue::kCompleted) {  // an answer of the job, no error of the request
    const Error why = state_change_refused(standing, request.requested_state());
    reply.set_message(why.message);
    reply.set_next(why.next);
  }
  reply.set_job_state(change.state().task(id)->job().job_state());
}

void apply_cancel_task(Change& change, const pb::Request::CancelTask& request) {
  const pb::Task* task = change.state().task(request.task());
  if (task == nullptr) {
    return change.refuse(no_such_task(std::to_string(request.task())));
  }
  if (task->has_job() && !task->complete()) {
    pb::Request::CancelMigration migration;
    migration.set_vm(task->job().vm());
    return apply_cancel_migration(change, migration);
  }
  if (!task->complete() && cancel_work(change, *task)) return;
  change.refuse({Code::kInvalidState,
                 "Task " + std::to_string(task->id()) + " (" + task->kind() + " of " +
                     task->object() + ") " +
                     (task->complete() ? "has ended." : "cannot be canceled."),
                 "You can cancel a migration before its Move phase, a storage move, "
                 "and a boot, save, restore or merge that is still in progress."});
}

}  // namespace failsim
