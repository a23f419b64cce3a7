#include "cluster/apply/outages.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "cluster/state/outages.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_files.h"

namespace failsim {
namespace {

// A job keeps its own sum, because the VM keeps only its latest outages.
void put_outages(Change& change, const pb::Vm& vm, Outages outages) {
  std::map<TaskId, Duration> growth;
  for (const pb::Outage& outage : vm.outages()) growth[outage.job()] -= length_of(outage, 0);
  for (const pb::Outage& outage : outages) growth[outage.job()] += length_of(outage, 0);
  for (const auto& [job, added] : growth) {
    if (added == 0 || change.state().task(job) == nullptr) continue;
    pb::Task task = *change.state().task(job);
    task.mutable_job()->set_outages_ns(task.job().outages_ns() + added);
    change.state().put(std::move(task));
  }
  pb::Vm row = vm;
  row.set_downtime_ns(vm.downtime_ns() + added_downtime(vm, outages));
  if (open_outage(vm) != nullptr && std::ssize(outages) >= vm.outages_size() &&
      outages.back().restarted()) {
    row.set_restarts(vm.restarts() + 1);
  }
  const auto kept = std::min<std::ptrdiff_t>(std::ssize(outages), kOutagesKept);
  row.mutable_outages()->Assign(outages.end() - kept, outages.end());
  if (open_outage(row) == nullptr) change.applied().ended_outages.push_back(row.name());
  change.put_intent(std::move(row));
}

// Returns when the VM's guest failed, as its owner has reported, or else the present.
std::int64_t failure_time_of(const Change& change, const pb::Vm& vm) {
  if (change.version() < ApplyVersion::kWitnesses) return change.wall_time();
  for (const auto& assignment : change.command().failover().assignments()) {
    if (assignment.vm() == vm.name() && assignment.failed_ns() != 0)
      return std::min(assignment.failed_ns(), change.wall_time());
  }
  return change.wall_time();
}

// `before` is the VM's row before the command.
pb::Outage new_outage(const Change& change, const pb::Vm& before, pb::Outage::Cause cause) {
  const pb::Command& command = change.command();
  pb::Outage outage;
  *outage.mutable_guest() = guest_id_of(before);
  outage.set_cause(cause);
  outage.set_start_ns(change.wall_time());
  outage.set_is_estimate(cause == pb::Outage::LIVE_MIGRATION);
  if (cause == pb::Outage::HOST_LOST) {
    const std::int64_t seen =
        command.has_last_seen() ? command.last_seen().wall_ns() : change.previous_wall_ns();
    if (seen != 0)
      outage.set_start_ns(
          std::min(seen + change.state().cluster().passed_ns(), change.wall_time()));
    outage.set_is_estimate(!command.last_seen().is_exit());
  } else if (command.has_failover()) {
    // The owner is Up, so the guest itself has failed, and the owner knows when.
    outage.set_cause(pb::Outage::GUEST_FAILURE);
    outage.set_start_ns(failure_time_of(change, before));
    outage.set_is_estimate(true);
  }
  if (outage.cause() == pb::Outage::STORAGE) {
    for (const std::string& volume : volumes_of(change.state(), before)) {
      if (!is_usable(change.state(), volume)) outage.set_volume(volume);
    }
  }
  outage.set_job(migration_between(change.state(), before, outage.start_ns(), kNever));
  return outage;
}

void begin_outage(Change& change, const pb::Vm& vm, pb::Outage outage) {
  Outages outages(vm.outages().begin(), vm.outages().end());
  const bool is_adjacent = !outages.empty() && outage.start_ns() <= outages.back().end_ns();
  if (is_adjacent && outages.back().is_estimate() && outages.back().resumed_in_place()) {
    // The guest was to resume, but its node has not been seen since.
    outages.back().clear_end_ns();
    outages.back().clear_resumed_in_place();
  } else {
    if (is_adjacent) outage.set_start_ns(outages.back().end_ns() + 1);
    outages.push_back(std::move(outage));
  }
  put_outages(change, vm, std::move(outages));
}

void end_outage(const Change& change, const pb::Vm& vm, pb::Outage& outage) {
  outage.set_end_ns(std::max({change.wall_time(), outage.start_ns(), std::int64_t{1}}));
  outage.set_restarted(vm.boot_id() != outage.guest().boot_id() && vm.origin() == pb::ORIGIN_FRESH);
  outage.set_resumed_in_place(is_same_guest(outage.guest(), guest_id_of(vm)) &&
                              owner_lives(change.state(), vm));
}

// The target node of a successful migration has measured the blackout.
void record_blackout(const pb::Command::FinishMigration& finish, Outages& outages) {
  const auto estimate = std::ranges::find_if(outages, [&finish](const pb::Outage& outage) {
    return outage.job() == finish.job() && outage.cause() == pb::Outage::LIVE_MIGRATION;
  });
  if (estimate == outages.end()) return;
  pb::Outage blackout = *estimate;
  outages.erase(estimate);
  if (finish.resumed_ns() != 0) blackout.set_end_ns(finish.resumed_ns());
  blackout.set_start_ns(blackout.end_ns() - finish.statistics().downtime_ns());
  blackout.set_is_estimate(false);
  insert_outage(outages, std::move(blackout));
}

// A migration can end before the cluster knows that its guest is lost, or before any node can
// restart the VM. If this entry boots the VM, such migrations therefore record the restart now.
void record_restart_in_jobs(Change& change, const pb::Vm& vm) {
  const pb::Outage* outage = open_outage(vm);
  if (outage == nullptr || vm.origin() != pb::ORIGIN_FRESH ||
      vm.boot_id() == change.row_before(vm).boot_id()) {
    return;
  }
  // The outage may have begun for another cause, when the guest had already failed.
  const std::int64_t start = std::min(outage->start_ns(), failure_time_of(change, vm));
  const auto ended_in_outage = [start](const pb::Task& task) {
    return task.ended_wall_ns() > start;
  };
  const pb::Task* latest = change.state().last_migration(vm.name());
  if (latest == nullptr || (latest->complete() && !ended_in_outage(*latest))) return;
  std::vector<pb::Task> interrupted;
  for (const auto& [id, task] : change.state().tasks()) {
    const pb::MigrationJob& job = task->job();
    if (job.vm() == vm.name() && job.started_wall_ns() != 0 && ended_in_outage(*task) &&
        task->result() != number(VMTaskResult::kSuccess) && !job.restarted_elsewhere()) {
      interrupted.push_back(*task);
    }
  }
  for (pb::Task& task : interrupted) {
    change.record_restart(*task.mutable_job());
    change.state().put(std::move(task));
  }
}

void settle_outages_of(Change& change, const pb::Vm& vm) {
  const bool is_open = open_outage(vm) != nullptr;
  if (const auto cause = interruption_of(change.state(), vm)) {
    const pb::Vm& before = change.row_before(vm);
    const bool was_running =
        state_of(before) == VmState::kRunning && before.want() == pb::GUEST_RUNNING;
    if (was_running && !is_open) begin_outage(change, vm, new_outage(change, before, *cause));
    return;
  }
  const pb::Command::FinishMigration& finish = change.command().finish_migration();
  const bool has_migrated = finish.vm() == vm.name();
  if (!is_open && !has_migrated) return;
  Outages outages(vm.outages().begin(), vm.outages().end());
  if (is_open) end_outage(change, vm, outages.back());
  // The node was only out of reach. If the guest did pause, its hypervisor reports that.
  const bool has_run_on = is_open && outages.back().cause() == pb::Outage::HOST_LOST &&
                          is_pinned(change.state(), vm) &&
                          !change.row_before(vm).was_left_leased() &&
                          is_same_guest(outages.back().guest(), guest_id_of(vm));
  if (has_run_on) outages.pop_back();
  if (has_migrated) record_blackout(finish, outages);
  put_outages(change, vm, std::move(outages));
}

}  // namespace

void settle_outages(Change& change) {
  ClusterState& state = change.state();
  for (const std::string& name : change.applied().vms) {
    const pb::Vm* vm = state.vm(name);
    if (vm == nullptr) continue;
    settle_outages_of(change, *vm);
    if (change.version() >= ApplyVersion::kWitnesses)
      record_restart_in_jobs(change, *state.vm(name));
  }
  for (const NodeId node : change.nodes_that_came_or_went()) {
    for (const pb::Vm* group : state.groups_on(node)) {
      if (!group->only_group()) settle_outages_of(change, *group);
    }
  }
}

void apply_record_pauses(Change& change, const pb::Command::RecordPauses& command) {
  for (const pb::GuestPauses& measured : command.guests()) {
    if (auto outages = with_pauses(change.state(), measured)) {
      put_outages(change, *change.state().vm(measured.vm()), *std::move(outages));
    }
  }
}

}  // namespace failsim
