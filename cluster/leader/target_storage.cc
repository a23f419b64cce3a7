#include "cluster/leader/target_storage.h"

#include <algorithm>

#include "cluster/leader/guest_watch.h"
#include "cluster/leader/migration_conductor.h"
#include "cluster/migration/migration_state.h"
#include "cluster/planner/placement.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/migration_check.h"
#include "cluster/state/storage_silence.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/vm_transition.h"
#include "cluster/vm/task_result.h"

namespace failsim {
namespace {

bool begins_phase(const pb::Command* command) {
  return command != nullptr &&
         command->advance_migration().from_phase() != command->advance_migration().to_phase();
}

// Proposes to abort the migration, unless something else about it is proposed already.
void abort_for_storage(Decision& decision, const pb::Task& task,
                       const std::vector<NodeId>& restart_on) {
  const pb::MigrationJob& job = task.job();
  if (decision.has_proposed(migration_key(job.vm()))) return;
  const Error error =
      target_lacks_storage(decision.state(), *decision.state().vm(job.vm()), job.target());
  pb::Command command = abort_of(task, VMTaskResult::kDiskRelatedError, error.code, error.message);
  command.mutable_abort_migration()->mutable_restart_on()->Add(restart_on.begin(),
                                                               restart_on.end());
  decision.propose(migration_key(job.vm()), std::move(command));
}

// Returns a check for each node that the VM could fail over to now.
std::vector<StorageCheck> successors_of(const Decision& decision, const pb::Vm& vm) {
  const LeaderView& view = decision.view();
  if (decision.policy_now() < may_fail_over_at(view.state, vm)) return {};
  const planner::Placement placement(view.state, decision.policy_now(), view.wall_now);
  planner::Demand demand = placement.demand(vm, pb::TRIGGER_FAILOVER, planner::Way::kStart);
  demand.leaves_owner = true;
  std::vector<StorageCheck> checks;
  placement.for_each_host(demand, [&](const planner::Host& host) {
    if (planner::passes_filters(demand, host)) checks.emplace_back(host.node->id(), view.now);
  });
  return checks;
}

}  // namespace

void TargetStorage::elected() {
  moves_.clear();
  requests_.unsent.clear();
}

std::vector<std::string> TargetStorage::take(NodeId from,
                                             const pb::PeerMessage::StorageProbeReply& reply) {
  std::vector<std::string> due;
  for (auto& [vm, move] : moves_) {
    if (move.target.take(from, reply)) due.push_back(vm);
    for (StorageCheck& successor : move.successors) successor.take(from, reply);
  }
  return due;
}

void TargetStorage::decide(Decision& decision, const pb::Vm& vm) {
  const pb::Task* task = decision.state().job_of(vm);
  const bool is_checking =
      task != nullptr ? decide_live(decision, vm, *task) : decide_stopped(decision, vm);
  if (!is_checking) forget(vm.name());
}

TargetStorage::Move& TargetStorage::check(Decision& decision, const pb::Vm& vm, TaskId task,
                                          Stage stage, NodeId target) {
  const bool is_periodic = stage == Stage::kSwitchover;
  auto found = moves_.find(vm.name());
  const bool is_same_move = found != moves_.end() && found->second.task == task;
  // A check that is failing continues in the next stage, so that its time limit does too.
  if (is_same_move && found->second.target.failing_for() > 0) found->second.stage = stage;
  if (!is_same_move || found->second.stage != stage ||
      (is_periodic && found->second.target.has_succeeded())) {
    // A usual blackout is over before the first periodic probe, so the two never share the volume.
    const Time start = decision.view().now + (is_periodic ? kStorageProbeInterval : 0);
    found = moves_.insert_or_assign(vm.name(), Move{task, stage, {target, start}}).first;
  }
  found->second.target.advance(decision, requests_);
  return found->second;
}

bool TargetStorage::decide_live(Decision& decision, const pb::Vm& vm, const pb::Task& task) {
  const pb::MigrationJob& job = task.job();
  if (!lives(decision.state(), job.target(), job.target_incarnation())) return false;
  const bool is_in_setup = job.phase() == static_cast<std::uint32_t>(MigrationState::kSetup);
  if (!is_in_setup && job.phase() != static_cast<std::uint32_t>(MigrationState::kDataTransfer)) {
    decide_switchover(decision, vm, task);
    return true;
  }
  const std::string key = migration_key(vm.name());
  const bool advances = begins_phase(decision.proposal(key));
  if (!is_in_setup && !advances) return false;
  const Stage stage = is_in_setup ? Stage::kSetup : Stage::kBeforeMove;
  const StorageCheck& target = check(decision, vm, task.id(), stage, job.target()).target;
  if (advances && !target.has_succeeded()) decision.withdraw(key);
  if (target.failing_for() >= kTargetStorageLimit) abort_for_storage(decision, task, {});
  return true;
}

void TargetStorage::decide_switchover(Decision& decision, const pb::Vm& vm, const pb::Task& task) {
  const pb::MigrationJob& job = task.job();
  const std::string key = migration_key(vm.name());
  const pb::Command* proposed = decision.proposal(key);
  const bool has_arrived = vm.owner() == job.target();

  // Without post-copy, the guest has only just registered at the volume, which is proof enough.
  const bool finishes = job.post_copy() && proposed != nullptr && proposed->has_finish_migration();
  const Stage stage = finishes ? Stage::kBeforeFinish : Stage::kSwitchover;
  Move& move = check(decision, vm, task.id(), stage, job.target());
  if (has_arrived) {
    if (finishes && !move.target.has_succeeded()) decision.withdraw(key);
    return decide_failover(decision, vm, task, move);
  }
  // The owner changes unless a probe is overdue. A source that lives can still resume the guest.
  if (move.target.failing_for() == 0 || !owner_lives(decision.state(), vm)) return;
  if (proposed != nullptr && proposed->has_complete_migration()) decision.withdraw(key);
  const Duration deadline = job.phase_deadline_ns();
  const bool is_late = deadline != 0 && decision.view().cluster_now >= deadline;
  if (is_late || move.target.failing_for() >= kTargetStorageLimit) {
    abort_for_storage(decision, task, {});
  }
}

// A failover helps only if the VM can go to a node that has storage. Until there is such a node,
// the VM keeps its memory and waits for the volume like every other VM.
void TargetStorage::decide_failover(Decision& decision, const pb::Vm& vm, const pb::Task& task,
                                    Move& move) {
  if (move.target.failing_for() == 0) return;
  std::vector<StorageCheck> successors = successors_of(decision, vm);
  std::vector<NodeId> with_storage;
  for (StorageCheck& successor : successors) {
    const auto known = std::ranges::find(move.successors, successor.node(), &StorageCheck::node);
    if (known != move.successors.end()) successor = *known;
    successor.advance(decision, requests_);
    if (successor.has_succeeded()) with_storage.push_back(successor.node());
  }
  move.successors = std::move(successors);
  if (with_storage.empty()) move.excused = move.target.failing_for();
  if (move.target.failing_for() - move.excused >= kNewOwnerStorageLimit) {
    abort_for_storage(decision, task, with_storage);
  }
}

bool TargetStorage::decide_stopped(Decision& decision, const pb::Vm& vm) {
  if (vm.moves_to() == kNoNode || vm.moves_to() == vm.owner()) return false;
  const ClusterState& state = decision.state();
  const std::string key = step_key(vm.name());
  pb::Command* proposed = decision.proposal(key);
  // The last step of the operation that stops the VM changes its owner.
  const bool hands_over = proposed != nullptr && proposed->has_vm_step() &&
                          vm.operation().step() + 2 == plan_under_way(vm).steps.size();
  if (!hands_over || state.node(vm.moves_to())->state() != pb::NODE_UP) return false;
  Move& move = check(decision, vm, vm.operation().task(), Stage::kStopped, vm.moves_to());
  // A probe can succeed before the node has withdrawn its report of silent storage, and that
  // report would refuse the start.
  const Time now = decision.view().now;
  const bool awaits_report =
      move.target.has_succeeded() && is_storage_silent(*state.node(vm.moves_to()));
  if (awaits_report) {
    move.report_due = std::min(move.report_due, now + kTargetStorageLimit);
    decision.look_again_at(now + kStorageProbeInterval);
  }
  if (move.target.failing_for() >= kTargetStorageLimit ||
      (awaits_report && now >= move.report_due)) {
    proposed->mutable_vm_step()->set_target_lacks_storage(true);
  } else if (!move.target.has_succeeded() || awaits_report) {
    decision.withdraw(key);
  }
  return true;
}

}  // namespace failsim
