#include "cluster/apply/outages.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

#include "cluster/state/outages.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_transition.h"

namespace failsim {
namespace {

// A guest that can write does so within this time after its start.
constexpr Duration kLongestFirstWrite = 200 * kMillisecond;

// A job keeps its own sum, because the VM keeps only its latest outages.
void put_outages(Change& change, const pb::Vm& vm, Outages outages) {
  assign_jobs(change.state(), vm, outages);
  std::map<TaskId, Duration> growth;
  const auto share = [](const pb::Outage& one) {
    return is_downtime_of_job(one) ? length_of(one, 0) : 0;
  };
  for (const pb::Outage& outage : vm.outages()) growth[outage.job()] -= share(outage);
  for (const pb::Outage& outage : outages) growth[outage.job()] += share(outage);
  for (const auto& [job, added] : growth) {
    if (added == 0 || change.state().task(job) == nullptr) continue;
    pb::Task task = *change.state().task(job);
    task.mutable_job()->set_outages_ns(task.job().outages_ns() + added);
    change.state().put(std::move(task));
  }
  pb::Vm row = vm;
  row.set_downtime_ns(vm.downtime_ns() + added_downtime(vm, outages));
  if (open_outage(vm) != nullptr && std::ssize(outages) >= vm.outages_size() &&
      outages.back().restarted() && outages.back().end_ns() != 0 &&
      !change.command().has_record_pauses()) {
    row.set_restarts(vm.restarts() + 1);
  }
  const auto kept = std::min<std::ptrdiff_t>(std::ssize(outages), kOutagesKept);
  row.mutable_outages()->Assign(outages.end() - kept, outages.end());
  if (open_outage(row) == nullptr) change.applied().ended_outages.push_back(row.name());
  change.put_intent(std::move(row));
}

// Returns when the VM's guest failed, as its owner has reported, or else the present.
std::int64_t failure_time_of(const Change& change, const pb::Vm& vm) {
  for (const auto& assignment : change.command().failover().assignments()) {
    if (assignment.vm() == vm.name() && assignment.failed_ns() != 0)
      return std::min(assignment.failed_ns(), change.wall_time());
  }
  return change.wall_time();
}

// Returns how far clients had advanced the clock at this Unix time.
Duration passed_at(const Change& change, std::int64_t time) {
  const auto& events = change.state().events();
  Duration passed = change.state().cluster().passed_ns();
  for (auto row = events.rbegin(); row != events.rend() && passed != 0; ++row) {
    const pb::EventRecord& event = *row->second;
    if (event.wall_time_ns() - passed <= time) break;
    passed -= time_skipped_by(event);
  }
  return passed;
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
      outage.set_start_ns(std::min(seen + passed_at(change, seen), change.wall_time()));
    outage.set_is_estimate(!command.last_seen().is_exit());
    const std::int64_t unrecorded = command.last_seen().unrecorded_ns();
    if (unrecorded != 0) {
      outage.set_start_ns(std::min(unrecorded, outage.start_ns()));
      outage.set_is_estimate(true);
    }
  } else if (command.has_failover()) {
    // The owner is Up, so the guest itself has failed, and the owner knows when.
    outage.set_cause(pb::Outage::GUEST_FAILURE);
    outage.set_start_ns(failure_time_of(change, before));
    outage.set_is_estimate(true);
  }
  if (cause == pb::Outage::HOST_LOST && change.makes(Mistake::kDateOutageLate)) {
    outage.set_start_ns(change.wall_time());
    outage.set_is_estimate(false);
    outage.set_is_measured(true);
  }
  outage.set_not_before_ns(before.in_service_ns());
  outage.set_start_ns(std::max(outage.start_ns(), before.in_service_ns()));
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

// The report that a guest runs can reach a leader much later. A guest is of no use until it has
// booted.
std::int64_t end_time_of(const Change& change, const pb::Vm& vm) {
  const pb::Command::VmStep& step = change.command().vm_step();
  const pb::Command::FinishMigration& finish = change.command().finish_migration();
  if (vm.want() != pb::GUEST_RUNNING) return change.wall_time();
  if (finish.vm() == vm.name() && finish.resumed_ns() != 0 && open_wait(vm) == nullptr)
    return std::min(with_all_advances(change.state(), finish.resumed_ns()), change.wall_time());
  if (step.vm() != vm.name() || step.running_ns() == 0) return change.wall_time();
  const Duration boot =
      vm.origin() == pb::ORIGIN_FRESH ? course_of(change.state(), vm, Work::kBoot).takes : 0;
  return std::min(with_all_advances(change.state(), step.running_ns()) + boot, change.wall_time());
}

bool has_booted_during(const pb::Outage& outage, const pb::Vm& vm) {
  return vm.boot_id() != outage.guest().boot_id() && vm.origin() == pb::ORIGIN_FRESH;
}

// Returns true if the VM's guest was started during the outage. A restored guest keeps its boot ID.
bool has_started_during(const pb::Outage& outage, const pb::Vm& vm) {
  return vm.boot_id() != outage.guest().boot_id() || is_restoring(vm);
}

void end_outage(const Change& change, const pb::Vm& vm, pb::Outage& outage) {
  outage.set_end_ns(std::max({end_time_of(change, vm), outage.start_ns(), std::int64_t{1}}));
  if (has_booted_during(outage, vm)) outage.set_restarted(true);
  outage.set_resumed_in_place(is_same_guest(outage.guest(), guest_id_of(vm)) &&
                              (owner_lives(change.state(), vm) || is_pinned(change.state(), vm)));
  if (!holds_memory(vm)) outage.clear_resumed_in_place();
  // The guest may have recovered before its node could say so, or may never have stopped.
  if (outage.is_wait() || (outage.cause() == pb::Outage::HOST_LOST && outage.resumed_in_place()))
    outage.set_is_estimate(true);
  // The cluster only ordered this pause, and a guest that is gone may never have obeyed.
  if (outage.cause() == pb::Outage::STORAGE && !outage.resumed_in_place())
    outage.set_is_estimate(true);
  // The guest that was being started may have run, although its node could not report it.
  const pb::Vm& before = change.row_before(vm);
  if (!holds_memory(vm) && is_starting(before) && has_started_during(outage, before)) {
    outage.set_is_estimate(true);
    outage.set_spans_other_guest(true);
  }
}

// Once the VM's host is lost, the cluster no longer knows whether the guest there runs.
void doubt_open_outage(Change& change, const pb::Vm& vm) {
  const pb::Outage& open = *open_outage(vm);
  const bool is_other_guest = !is_same_guest(open.guest(), guest_id_of(vm));
  if (is_other_guest ? open.spans_other_guest() || !holds_memory(vm) : open.is_estimate()) return;
  if (!is_other_guest && open.cause() == pb::Outage::HOST_LOST) return;
  Outages outages(vm.outages().begin(), vm.outages().end());
  outages.back().set_is_estimate(true);
  if (is_other_guest) outages.back().set_spans_other_guest(true);
  put_outages(change, vm, std::move(outages));
}

// Returns true if this entry replaces a guest that was started during the open outage. That guest
// may have run, although its node could not report it.
bool replaces_unreported_guest(const Change& change, const pb::Vm& vm) {
  const pb::Vm& before = change.row_before(vm);
  return holds_memory(before) && before.boot_id() != vm.boot_id() &&
         has_started_during(*open_outage(vm), before);
}

// The target node of a successful migration has measured the blackout.
void record_blackout(const Change& change, Outages& outages) {
  const pb::Command::FinishMigration& finish = change.command().finish_migration();
  const auto is_handover = [&finish](const pb::Outage& outage) {
    return outage.job() == finish.job() && outage.end_ns() != 0 &&
           (outage.cause() == pb::Outage::LIVE_MIGRATION ||
            (finish.resumed_ns() > outage.end_ns() && !outage.resumed_in_place() &&
             !outage.restarted()));
  };
  const auto estimate = std::ranges::find_if(outages, is_handover);
  if (estimate == outages.end()) return;
  pb::Outage blackout = *estimate;
  // An estimate that has merged with an earlier pause stays, and only becomes longer.
  if (blackout.cause() == pb::Outage::LIVE_MIGRATION) outages.erase(estimate);
  if (finish.resumed_ns() != 0)
    blackout.set_end_ns(with_all_advances(change.state(), finish.resumed_ns()));
  blackout.set_start_ns(
      time_before(change.state(), blackout.end_ns(), finish.statistics().downtime_ns()));
  blackout.set_is_estimate(false);
  insert_outage(outages, std::move(blackout));
}

// Marks the migrations that have ended without success between these times.
void record_restart_in_jobs(Change& change, const std::string& vm, std::int64_t start,
                            std::int64_t end) {
  const pb::Task* latest = change.state().last_migration(vm);
  if (latest == nullptr || (latest->complete() && latest->ended_wall_ns() <= start)) return;
  std::vector<pb::Task> interrupted;
  for (const auto& [id, task] : change.state().tasks()) {
    const pb::MigrationJob& job = task->job();
    if (job.vm() == vm && job.started_wall_ns() != 0 && task->ended_wall_ns() > start &&
        task->ended_wall_ns() < end && task->result() != number(VMTaskResult::kSuccess) &&
        !job.restarted_elsewhere()) {
      interrupted.push_back(*task);
    }
  }
  for (pb::Task& task : interrupted) {
    change.record_restart(*task.mutable_job());
    change.state().put(std::move(task));
  }
}

// A migration can end before the cluster knows that its guest is lost, or before any node can
// restart the VM. If this entry boots the VM, such migrations therefore record the restart now.
void record_boot_in_jobs(Change& change, const pb::Vm& vm) {
  const pb::Outage* outage = open_outage(vm);
  if (outage == nullptr || vm.origin() != pb::ORIGIN_FRESH ||
      vm.boot_id() == change.row_before(vm).boot_id()) {
    return;
  }
  // The outage may have begun for another cause, when the guest had already failed.
  record_restart_in_jobs(change, vm.name(),
                         std::min(outage->start_ns(), failure_time_of(change, vm)), kNever);
}

// A guest that has booted may be restored or migrated before the outage ends.
void record_boot_before_restore(Change& change, const pb::Vm& vm) {
  const pb::Outage* outage = open_outage(vm);
  if (outage == nullptr || vm.origin() == pb::ORIGIN_FRESH ||
      !has_booted_during(*outage, change.row_before(vm)))
    return;
  Outages outages(vm.outages().begin(), vm.outages().end());
  outages.back().set_restarted(true);
  put_outages(change, vm, std::move(outages));
}

// A post-copy can end while its guest is still waiting.
void record_blackout_before_wait(Change& change, const pb::Vm& vm) {
  Outages outages(vm.outages().begin(), std::prev(vm.outages().end()));
  record_blackout(change, outages);
  const std::int64_t earliest = outages.empty() ? 0 : outages.back().end_ns() + 1;
  pb::Outage& wait = outages.emplace_back(*open_wait(vm));
  wait.set_start_ns(std::max(wait.start_ns(), earliest));
  put_outages(change, vm, std::move(outages));
}

// Returns true if another guest has taken over, and the cluster is now having that one stopped.
bool holds_next_guest(const Change& change, const pb::Vm& vm) {
  return open_outage(vm) != nullptr && !is_same_guest(open_outage(vm)->guest(), guest_id_of(vm)) &&
         vm.job() == 0 && is_in_service(vm) && !is_starting(vm) &&
         owner_lives(change.state(), vm) && is_held_still(change.state(), vm);
}

void end_outage_before_hold(Change& change, const pb::Vm& vm, pb::Outage::Cause cause) {
  // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): The row is about to be replaced.
  const std::string name = vm.name();
  Outages outages(vm.outages().begin(), vm.outages().end());
  end_outage(change, vm, outages.back());
  if (change.command().finish_migration().vm() == name) record_blackout(change, outages);
  put_outages(change, vm, std::move(outages));
  const pb::Vm& held = *change.state().vm(name);
  begin_outage(change, held, new_outage(change, held, cause));
}

// A guest that is lost cannot obey a request to stop, so the request counts only when it is done.
bool is_stopping_lost_guest(const ClusterState& state, const pb::Vm& vm) {
  if (!vm.has_operation()) return false;
  const pb::GuestId& lost = open_outage(vm)->guest();
  if (is_same_guest(lost, guest_id_of(vm))) return !is_in_service(vm) && !owner_lives(state, vm);
  return !is_in_service(vm) || lost.boot_id() == vm.boot_id();
}

void settle_outages_of(Change& change, const pb::Vm& vm) {
  const bool is_open = open_outage(vm) != nullptr;
  const pb::Command::FinishMigration& finish = change.command().finish_migration();
  const bool has_migrated = finish.vm() == vm.name();
  if (const auto cause = interruption_of(change.state(), vm)) {
    const pb::Vm& before = change.row_before(vm);
    if (!is_open && is_in_service(before)) {
      begin_outage(change, vm, new_outage(change, before, *cause));
    } else if (!is_open && is_in_service(vm) && !is_starting(vm)) {
      // A guest that was saved while it hung, for example, is of no use when it is restored.
      pb::Outage outage = new_outage(change, vm, *cause);
      outage.set_is_measured(vm.is_hung());  // It never executes, so its node has no pause to add.
      begin_outage(change, vm, std::move(outage));
    } else if (has_migrated && open_wait(vm) != nullptr) {
      record_blackout_before_wait(change, vm);
    } else if (holds_next_guest(change, vm)) {
      end_outage_before_hold(change, vm, *cause);
    } else if (is_open &&
               (cause == pb::Outage::HOST_LOST || replaces_unreported_guest(change, vm))) {
      doubt_open_outage(change, vm);
    }
    return;
  }
  if (!is_open && !has_migrated) return;
  if (is_open && !has_migrated && is_stopping_lost_guest(change.state(), vm)) return;
  Outages outages(vm.outages().begin(), vm.outages().end());
  if (is_open) end_outage(change, vm, outages.back());
  // The node was only out of reach. If the guest did pause, its hypervisor reports that.
  const bool has_run_on = is_open && outages.back().cause() == pb::Outage::HOST_LOST &&
                          is_pinned(change.state(), vm) &&
                          !change.row_before(vm).was_left_leased() &&
                          is_same_guest(outages.back().guest(), guest_id_of(vm));
  // The guest has not obeyed the shutdown with which its move began.
  const pb::Vm& before = change.row_before(vm);
  const bool has_ignored_shutdown = is_open && outages.back().cause() == pb::Outage::OFFLINE_MOVE &&
                                    outages.back().resumed_in_place() &&
                                    work_under_way(before) == Work::kShutdown;
  if (has_run_on || has_ignored_shutdown) outages.pop_back();
  if (has_migrated) record_blackout(change, outages);
  put_outages(change, vm, std::move(outages));
}

// The time between an operator's stop and the end of the next start can belong to no outage.
void note_service(Change& change, const pb::Vm& vm) {
  const auto is_meant_to_run = [](const pb::Vm& row) {
    return is_in_service(row) || open_outage(row) != nullptr;
  };
  if (is_meant_to_run(vm) == is_meant_to_run(change.row_before(vm))) return;
  pb::Vm row = vm;
  if (is_meant_to_run(vm)) {
    row.set_in_service_ns(change.wall_time());
  } else {
    row.set_out_of_service_ns(change.wall_time());
  }
  change.put_intent(std::move(row));
}

void record_pauses(Change& change, const pb::GuestPauses& measured) {
  std::optional<Outages> outages = with_pauses(change.state(), measured);
  if (!outages) return;
  const pb::Vm& vm = *change.state().vm(measured.vm());
  for (const pb::Outage& outage : *outages) {
    // The guest may turn out to have stopped before a migration ended.
    const auto known = std::ranges::find(vm.outages(), outage.end_ns(), &pb::Outage::end_ns);
    if (outage.restarted() && known != vm.outages().end() &&
        outage.start_ns() < known->start_ns()) {
      record_restart_in_jobs(change, vm.name(), outage.start_ns(), known->start_ns() + 1);
    }
  }
  put_outages(change, vm, *std::move(outages));
}

// A lost guest that the journal does not know has never written, so its whole life was an outage.
void record_silent_guest(Change& change, const pb::Command::VmStep& step) {
  const pb::Vm* vm = step.running_ns() == 0 ? nullptr : change.state().vm(step.vm());
  if (vm == nullptr || vm->outages().empty() || open_outage(*vm) != nullptr) return;
  Outages outages(vm->outages().begin(), vm->outages().end());
  pb::Outage& last = outages.back();
  const pb::GuestPauses& writer =
      step.history().empty() ? pb::GuestPauses::default_instance() : *step.history().rbegin();
  const std::int64_t began = std::max(
      last.not_before_ns(), outages.size() == 1 ? 0 : outages[outages.size() - 2].end_ns() + 1);
  const bool has_written = std::pair(writer.guest().epoch(), writer.guest().boot_id()) >=
                           std::pair(last.guest().epoch(), last.guest().boot_id());
  // The journal of a guest that an older release has started says nothing.
  if (step.history().empty() && last.not_before_ns() == 0) return;
  if (has_written || !last.restarted() || began <= writer.last_write_ns() ||
      last.start_ns() - began <
          2 * (step.history().empty() ? kLongestFirstWrite : writer.write_interval_ns())) {
    return;
  }
  last.set_start_ns(began);
  last.set_is_estimate(true);
  put_outages(change, *vm, std::move(outages));
}

}  // namespace

void settle_outages(Change& change) {
  ClusterState& state = change.state();
  for (const std::string& name : change.applied().vms) {
    const pb::Vm* vm = state.vm(name);
    if (vm == nullptr) continue;
    record_boot_before_restore(change, *vm);
    settle_outages_of(change, *state.vm(name));
    record_boot_in_jobs(change, *state.vm(name));
    note_service(change, *state.vm(name));
  }
  for (const pb::GuestPauses& guest : change.command().vm_step().history())
    record_pauses(change, guest);
  record_silent_guest(change, change.command().vm_step());
  for (const NodeId node : change.nodes_that_came_or_went()) {
    for (const pb::Vm* group : state.groups_on(node)) {
      if (!group->only_group()) settle_outages_of(change, *group);
    }
  }
}

void apply_record_pauses(Change& change, const pb::Command::RecordPauses& command) {
  for (const pb::GuestPauses& measured : command.guests()) record_pauses(change, measured);
}

}  // namespace failsim
