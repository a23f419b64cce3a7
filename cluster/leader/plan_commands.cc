#include "cluster/leader/plan_commands.h"

#include <map>
#include <utility>

#include "cluster/event/event_table.h"
#include "cluster/leader/migration_conductor.h"
#include "cluster/leader/resource_watch.h"

namespace failsim::planner {
namespace {

constexpr std::size_t kGroupsPerCommand = 256;

template <typename Message>
Message& about(Message* message, const pb::Vm& group) {
  message->set_vm(group.name());
  *message->mutable_epoch() = group.epoch();
  return *message;
}

void add_assignment(const ClusterState& state, const Action& action, const Why& reason,
                    pb::Command& command) {
  const pb::Vm& group = *action.group;
  *command.mutable_reason() = reason;
  auto& assignment = about(command.mutable_failover()->add_assignments(), group);
  assignment.set_to(action.target);
  assignment.set_to_incarnation(state.node(action.target)->incarnation());
  assignment.set_is_off(action.kind == Action::Kind::kMoveOffline);
  assignment.set_stays_off(action.kind == Action::Kind::kAssignOffline);
  assignment.set_stays_failed(action.kind == Action::Kind::kLeaveFailed);
  if (owner_lives(state, group) && !assignment.is_off()) assignment.set_boot_id(group.boot_id());
}

// Collects the actions of one kind into as few commands as possible.
struct Batch {
  void flush(Decision& decision) {
    if (!keys.empty()) decision.propose_all(std::exchange(keys, {}), std::exchange(command, {}));
  }
  pb::Command& add(Decision& decision, const pb::Vm& group) {
    if (keys.size() == kGroupsPerCommand) flush(decision);
    keys.push_back(key_of(group));
    return command;
  }

  pb::Command command;
  std::vector<std::string> keys;
};

struct Batches {
  void flush(Decision& decision) {
    for (Batch* batch : {&marked, &failovers, &restarts}) batch->flush(decision);
  }
  Batch marked;
  Batch failovers;
  Batch restarts;
};

void propose_action(const Action& action, Batches& batches, Decision& decision) {
  using enum Action::Kind;
  const ClusterState& state = decision.state();
  const pb::Vm& group = *action.group;
  pb::Command command;
  switch (action.kind) {
    case kAssign:
    case kAssignOffline:
      if (owner_lives(state, group)) {
        return add_assignment(state, action, why(Why::MAY_RUN_AGAIN),
                              batches.restarts.add(decision, group));
      }
      return add_assignment(state, action, why(Why::OWNER_GONE),
                            batches.failovers.add(decision, group));
    case kMarkStranded:
    case kMarkWaiting: {
      auto& vm = about(batches.marked.add(decision, group).mutable_out_of_room()->add_vms(), group);
      vm.set_obstacle(action.reason);
      return vm.set_waits_for_others(action.kind == kMarkWaiting);
    }
    case kMarkResource:
      return propose_transition(decision, *state.resource(action.reason), pb::RESOURCE_OFFLINE,
                                why(Why::RESOURCE_STRANDED));
    case kAbortMigration:
      return decision.propose(migration_key(group.name()),
                              abort_without_owner(group, *state.job_of(group), state.names()));
    case kRestart:
      add_assignment(state, action, action.why, command);
      break;
    case kMoveOffline:
      add_assignment(state, action, why(Why::MOVED_WHILE_OFF), command);
      break;
    case kLeaveFailed:
      if (action.target != kNoNode) {
        add_assignment(state, action, action.why, command);
        break;
      }
      command.mutable_group_stays()->set_group(group.name());
      *command.mutable_group_stays()->mutable_epoch() = group.epoch();
      *command.mutable_reason() = action.why;
      break;
    case kStart:
      about(command.mutable_start_group(), group).set_to(action.target);
      break;
    case kStop:
      about(command.mutable_stop_group(), group).set_for_drain(action.trigger == pb::TRIGGER_DRAIN);
      command.mutable_stop_group()->set_reason(action.reason);
      break;
    case kPreempt:
      about(command.mutable_preempt(), group).set_by(action.reason);
      break;
    case kMove:
      *command.mutable_move()->mutable_epoch() = group.epoch();
      *command.mutable_move()->mutable_migrate() = request_of(action);
      *command.mutable_reason() = action.why;
      command.mutable_move()->set_trigger(action.trigger);
      break;
  }
  decision.propose(key_of(group), std::move(command));
}

}  // namespace

std::string key_of(const pb::Vm& group) {
  return "plan/" + group.name();
}

void propose(const Plan& plan, Decision& decision) {
  Batches batches;
  for (const Action& action : plan.actions) propose_action(action, batches, decision);
  batches.flush(decision);
  for (const DrainProgress& drain : plan.drains) {
    pb::Command command;
    pb::Command::DrainStep& step = *command.mutable_drain_step();
    step.set_node(drain.node->id());
    step.set_task(drain.node->drain().task());
    step.set_status(static_cast<std::uint32_t>(drain.status));
    step.set_left(drain.left);
    step.set_reason(drain.reason);
    decision.propose("drain/" + drain.node->name(), std::move(command));
  }
  if (plan.ends_balancing) {
    pb::Command command;
    command.mutable_end_balancing();
    decision.propose("balancing", std::move(command));
  }
}

}  // namespace failsim::planner
