#include "cluster/apply/migration_failure.h"

#include <algorithm>
#include <utility>

#include "cluster/state/group_rules.h"
#include "cluster/state/job_row.h"
#include "cluster/state/migration_check.h"

namespace failsim {
namespace {

struct FailedMigration {
  std::string vm;
  TaskId job = 0;
  std::string_view outcome;
  NodeId source = kNoNode;
  NodeId target = kNoNode;
  std::string_view phase;
  std::string_view check;
  Error error;
};

void write_failure(Change& change, const FailedMigration& failure) {
  const ClusterNames& names = change.state().names();
  Why reason = change.command().has_abort_migration() ? change.command().reason() : Why();
  reason.set_detail(failure.error.message);
  change.vm_event("migration-failed", failure.vm, failure.source)
      .number("job_id", failure.job)
      .text("outcome", failure.outcome)
      .text("source", names.node(failure.source))
      .text("target", failure.target == kNoNode ? "" : names.node(failure.target))
      .text("phase", failure.phase)
      .text("check", failure.check)
      .reason(reason)
      .number("code", static_cast<std::uint32_t>(failure.error.code));
}

// Returns the available node whose checks best explain why no node can take the VM.
NodeId closest_target(const Change& change, const pb::Vm& vm, pb::Request::Migrate request) {
  NodeId closest = kNoNode;
  std::pair<bool, std::size_t> least;
  for (const auto& [id, node] : change.state().nodes()) {
    if (id == vm.owner() || node->state() != pb::NODE_UP || node->paused()) continue;
    request.set_target(id);
    const auto failed = failed_checks(change.state(), vm, request);
    const std::pair distance(!std::ranges::all_of(failed, &FailedCheck::is_made_in_setup),
                             failed.size());
    if (closest != kNoNode && least <= distance) continue;
    closest = id;
    least = distance;
  }
  return closest;
}

}  // namespace

void report_ended_migration(Change& change, const pb::Task& job, MigrationState outcome,
                            const Error& error, std::string_view check) {
  const pb::MigrationJob& row = job.job();
  // The phase is 0 both in the queue and between the change of the owner and the end of the job.
  const std::string_view phase = waits_for_its_turn(row) ? "Queued"
                                 : row.phase() == 0      ? name(MigrationState::kMove)
                                                         : name(standing_of(row).phase);
  write_failure(change,
                {row.vm(), job.id(), outcome == MigrationState::kCanceled ? "canceled" : "failed",
                 row.source(), row.target(), phase, check, error});
}

void report_refused_migration(Change& change, const pb::Request::Migrate& request) {
  const pb::Vm* vm = change.state().vm(request.vm());
  if (request.type() != pb::MOVE_LIVE || vm == nullptr || state_of(*vm) != VmState::kRunning ||
      vm_busy(*vm)) {
    return;
  }
  pb::Request::Migrate checked = request;
  if (request.target() == kNoNode && request.target_name().empty()) {
    checked.set_target(closest_target(change, *vm, request));
  }
  const auto failed = failed_checks(change.state(), *vm, checked);
  const bool is_mistaken = std::ranges::any_of(failed, [](const FailedCheck& check) {
    return check.returns == CheckReturn::kInvalidParameter ||
           check.error.code == Code::kClusterBusy;
  });
  if (failed.empty() || is_mistaken) return;
  write_failure(change, {vm->name(), 0, "refused", vm->owner(), checked.target(), "",
                         failed.front().check, joined(failed)});
}

void report_undrained_vm(Change& change, const pb::Vm& group) {
  if (group.only_group() || group.is_unclustered()) return;
  const pb::Node::Drain& drain = change.state().node(group.owner())->drain();
  pb::Request::Migrate request;
  request.set_vm(group.name());
  request.set_target(drain.target());
  request.set_type(usual_move(change.state(), group));
  request.set_ignore_locked(drain.force());
  report_refused_migration(change, request);
}

}  // namespace failsim
