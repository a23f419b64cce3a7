#include "cluster/apply/drain.h"

#include <algorithm>
#include <string>
#include <utility>

#include "cluster/apply/attempts.h"
#include "cluster/apply/group.h"
#include "cluster/apply/homes.h"
#include "cluster/apply/members.h"
#include "cluster/apply/migration.h"
#include "cluster/apply/migration_failure.h"
#include "cluster/apply/node.h"
#include "cluster/apply/volume.h"
#include "cluster/migration/deadlines.h"
#include "cluster/state/attempts.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/object_name.h"
#include "cluster/state/planned_migration.h"
#include "cluster/state/storage_spaces.h"

namespace failsim {
namespace {

Error no_node(NodeId node) {
  return no_such_node(node_name(node));
}

// Returns true if a group runs on the node or is on its way there.
bool is_in_use(const ClusterState& state, NodeId node) {
  const auto stays = [&](const pb::Vm* group) { return keeps_node_in_use(state, *group); };
  const auto arrives = [&](TaskId id) {
    const pb::MigrationJob& job = state.task(id)->job();
    return job.target() == node && state.vm(job.vm())->owner() != node;
  };
  return std::ranges::any_of(state.groups_on(node), stays) ||
         std::ranges::any_of(state.jobs_in_flight(), arrives);
}

// A new drain is a new reason to try every node.
void forget_failed_moves_on(Change& change, NodeId node) {
  std::vector<pb::Vm> changed;
  for (const pb::Vm* group : change.state().groups_on(node)) {
    if (group->attempts().empty()) continue;
    if (pb::Vm row = *group; forget_failed_moves(row)) changed.push_back(std::move(row));
  }
  for (pb::Vm& row : changed) change.put_intent(std::move(row));
}

std::optional<Error> pause_refused(const ClusterState& state,
                                   const pb::Request::PauseNode& request) {
  const pb::Node* node = state.node(request.node());
  if (node == nullptr || node->evicted()) return no_node(request.node());
  if (node->state() != pb::NODE_UP) {
    return Error{Code::kNodeDown, node->name() + " is not Up, so it cannot be paused.",
                 "See 'failsim node list'."};
  }
  if (is_draining(*node)) {
    return Error{Code::kDrainInProgress, node->name() + " is already being drained.",
                 "Wait for task " + std::to_string(node->drain().task()) +
                     ", or run 'failsim node resume " + node->name() + "'."};
  }
  if (node->paused() && !request.drain()) {
    return Error{
        Code::kNodePaused, node->name() + " is already paused.",
        "Add --drain to move its VMs away, or run 'failsim node resume " + node->name() + "'."};
  }
  if (!request.drain() && (request.target() != kNoNode || request.force() || request.offline() ||
                           request.blackout_ns() != 0)) {
    return Error{Code::kInvalidParameter, "These options apply only to a drain.", "Add --drain."};
  }
  if (auto error = blackout_refused(request.blackout_ns())) return error;
  // A node that is shutting down leaves in any case, so its VMs are better moved first.
  if (request.drain() && !request.until_start()) {
    if (auto error = degraded_space_refusal(state, *node)) return error;
  }
  if (request.target() == kNoNode) return std::nullopt;
  const pb::Node* target = state.node(request.target());
  if (target == nullptr) return no_node(request.target());
  if (target->id() != node->id() && target->state() == pb::NODE_UP && !target->paused()) {
    return std::nullopt;
  }
  return Error{Code::kHostNodeNotAvailable,
               "The VMs of " + node->name() + " cannot go to " + target->name() + ": it is " +
                   (target->id() == node->id() ? "the node that is being drained."
                    : target->paused()         ? "paused."
                                               : "not Up."),
               "Choose another node, or leave out --to."};
}

}  // namespace

pb::Node::Drain& begin_drain(Change& change, pb::Node& node, TaskId task) {
  pb::Node::Drain& drain = *node.mutable_drain();
  drain.Clear();
  drain.set_status(static_cast<std::uint32_t>(DrainStatus::kInProgress));
  drain.set_task(task);
  forget_failed_moves_on(change, node.id());
  drain.set_vms(static_cast<std::uint32_t>(
      std::ranges::count(change.state().groups_on(node.id()), false, &pb::Vm::is_unclustered)));
  drain.set_left(drain.vms());
  return drain;
}

void end_drain(Change& change, pb::Node& node, DrainStatus status, const std::string& reason) {
  if (!is_draining(node)) return;
  pb::Node::Drain& drain = *node.mutable_drain();
  drain.set_status(static_cast<std::uint32_t>(status));
  change.event("drain-ended", "node/" + node.name(), node.id())
      .text("result", kDrainStatusNames[drain.status()])
      .number("left", drain.left())
      .text("reason", reason);
  const bool is_done = status == DrainStatus::kCompleted;
  change.complete(
      drain.task(), is_done ? VMTaskResult::kSuccess : VMTaskResult::kUnexpectedError,
      is_done ? Error{}
              : Error{Code::kOperationAborted, reason,
                      "Roles that have moved stay on their new nodes, and " + node.name() +
                          " stays paused until 'failsim node resume " + node.name() + "'."});
  give_up_blocked_eviction(change, node);
}

void apply_pause_node(Change& change, const pb::Request::PauseNode& request) {
  if (const auto error = pause_refused(change.state(), request)) return change.refuse(*error);
  pb::Node node = *change.state().node(request.node());
  const TaskId task =
      change.create_task(request.drain() ? "drain" : "pause", "node/" + node.name());
  change.accept(task);
  if (!node.paused()) {
    change.event("node-paused", "node/" + node.name(), node.id()).flag("drain", request.drain());
  }
  // A node that was paused for good stays so over its restart, whatever it is drained for now.
  const bool stays = node.paused() && !node.paused_until_start();
  node.set_paused(!change.makes(Mistake::kForgetPause));
  node.set_paused_until_start(request.until_start() && !stays);
  if (request.drain()) {
    pb::Node::Drain& drain = begin_drain(change, node, task);
    drain.set_target(request.target());
    drain.set_force(request.force());
    drain.set_stops(request.offline());
    drain.set_blackout_ns(request.blackout_ns());
  } else {
    change.complete(task, VMTaskResult::kSuccess);
  }
  change.put(std::move(node));
}

void apply_resume_node(Change& change, const pb::Request::ResumeNode& request) {
  const pb::Node* found = change.state().node(request.node());
  if (found == nullptr || found->evicted()) return change.refuse(no_node(request.node()));
  if (found->eviction() != 0) return change.refuse(being_evicted(*found));
  if (!found->paused()) {
    return change.refuse({Code::kNodeNotPaused, found->name() + " is not paused.",
                          "To pause it, run 'failsim node pause " + found->name() + "'."});
  }
  pb::Node node = *found;
  end_drain(change, node, DrainStatus::kFailed, node.name() + " was resumed while it was drained.");
  node.set_paused(false);
  node.set_paused_until_start(false);
  node.clear_drain();
  change.event("node-resumed", "node/" + node.name(), node.id());
  note_resume(change, node.id(), request.failback());
  change.accept_as_done("resume", "node/" + node.name());
  change.put(std::move(node));
  balance_volumes(change, request.node());
}

void apply_drain_step(Change& change, const pb::Command::DrainStep& command) {
  const pb::Node* found = change.state().node(command.node());
  const bool stands =
      found != nullptr && is_draining(*found) && found->drain().task() == command.task();
  const auto status = static_cast<DrainStatus>(command.status());
  const bool is_done = status == DrainStatus::kCompleted;
  if (!stands || (is_done && is_in_use(change.state(), command.node()))) return change.too_late();
  pb::Node node = *found;
  pb::Node::Drain& drain = *node.mutable_drain();
  drain.set_left(command.left());
  if (status == DrainStatus::kFailed) {
    for (const pb::Vm* group : change.state().groups_on(node.id())) {
      report_undrained_vm(change, *group);
    }
  }
  if (status != DrainStatus::kInProgress) {
    end_drain(change, node, status, command.reason());
    return change.put(std::move(node));
  }
  const std::uint32_t moved = drain.vms() - std::min(drain.vms(), drain.left());
  change.progress(drain.task(), moved * 100 / std::max<std::uint32_t>(1, drain.vms()));
  change.state().put(std::move(node));
}

// Asked for by the leader. What stands against a drain now may be gone later: then it asks again.
void apply_move(Change& change, const pb::Command::Move& command) {
  pb::Request::Migrate migrate = command.migrate();
  const pb::Vm* found = change.state().group(migrate.vm());
  if (found == nullptr || !same_epoch(found->epoch(), command.epoch())) return change.too_late();
  const bool is_called_off =
      command.trigger() == pb::TRIGGER_DRAIN && !is_draining(*change.state().node(found->owner()));
  if (is_called_off) return change.too_late();
  if (found->only_group()) return move_by_itself(change, command);
  if (const auto error = migration_refused(change.state(), migrate)) {
    report_refused_migration(change, migrate);
    pb::Vm vm = *found;
    // The VM may be busy with an operator's move, whose trigger has to be kept.
    const pb::Trigger before = vm.moved_by();
    vm.set_moved_by(command.trigger());
    note_failed_move(change, vm, migrate.target(), error->message, false);
    vm.set_moved_by(before);
    return change.put(std::move(vm));
  }
  const Duration blackout = command.trigger() == pb::TRIGGER_DRAIN
                                ? change.state().node(found->owner())->drain().blackout_ns()
                                : 0;
  // A forced drain turns off a VM that it cannot migrate.
  if (command.trigger() == pb::TRIGGER_DRAIN && migrate.type() == pb::MOVE_TURN_OFF) {
    report_undrained_vm(change, *found);
  }
  change.vm_event("vm-moves", *found)
      .text("target", change.state().names().node(migrate.target()))
      .reason(change.reason());
  if (found->gives_up()) {  // a resource of its group failed too often there
    pb::Vm vm = *found;
    vm.set_gives_up(false);
    note_failover(vm, change.state().policy_time());
    change.put(std::move(vm));
  }
  if (blackout != 0) migrate.mutable_parameters()->set_blackout_ns(blackout);
  apply_migrate(change, migrate, command.trigger());
  change.applied().reply.reset();
}

}  // namespace failsim
