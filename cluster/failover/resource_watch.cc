#include "cluster/failover/resource_watch.h"

#include <optional>
#include <utility>
#include <vector>

#include "cluster/failover/move.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/placement.h"
#include "cluster/state/planned_migration.h"
#include "cluster/state/resource_turn.h"

namespace failsim {
namespace {

pb::Command stay_where_it_is(const pb::Vm& group, std::string reason) {
  pb::Command command;
  command.mutable_group_stays()->set_group(group.name());
  *command.mutable_group_stays()->mutable_epoch() = group.epoch();
  command.mutable_group_stays()->set_reason(std::move(reason));
  return command;
}

// A resource of the group failed more often on its node than it may.
void leave(Decision& decision, const pb::Vm& group) {
  const ClusterState& state = decision.state();
  const bool is_busy = group.has_operation() || group.moves_to() != kNoNode ||
                       state.open_migration(group) != nullptr;
  if (is_busy || group.left_failed() || !owner_lives(state, group)) return;
  Placement placement(state, group.name());
  const std::uint64_t memory = holds_memory(group) ? assigned_memory(group) : 0;
  const std::optional<NodeId> to = placement.place(group.name(), memory, group.owner());
  const std::string stays = "stays/" + group.name();
  if (!to || *to == group.owner()) {
    return decision.propose(stays, stay_where_it_is(group, "No other node will do for it."));
  }
  if (decision.policy_now() < may_fail_over_at(state, group)) {
    return decision.propose(stays,
                            stay_where_it_is(group, failed_over_too_often(state, group).message));
  }
  const pb::Command move = move_of(group, *state.node(*to), usual_move(state, group),
                                   "a resource failed too often on " +
                                       state.node(group.owner())->name() + " (RestartThreshold)");
  const auto refused =
      group.only_group() ? std::nullopt : migration_refused(state, move.move().migrate());
  if (refused) return decision.propose(stays, stay_where_it_is(group, refused->message));
  decision.propose(move_key(group), move);
}

}  // namespace

void propose_turn(Decision& decision, const pb::Resource& resource, pb::ResourceState to,
                  const std::string& reason) {
  pb::Command command;
  pb::Command::ResourceStep& step = *command.mutable_resource_step();
  step.set_resource(resource.name());
  step.set_turn(resource.turn());
  step.set_to(to);
  step.set_reason(reason);
  decision.propose("resource/" + resource.name(), std::move(command));
}

void ResourceWatch::elected() {
  turns_.clear();
  leaving_.clear();
  providers_.elected();
}

void ResourceWatch::group_changed(const ClusterState& state, const std::string& name) {
  const pb::Vm* group = state.group(name);
  if (group != nullptr && group->gives_up()) {
    leaving_.insert(name);
  } else {
    leaving_.erase(name);
  }
  for (const pb::Resource* resource : state.resources_of(name)) {
    if (const auto turn = next_turn(state, *resource)) {
      turns_[resource->name()] = turn->at;
    } else {
      turns_.erase(resource->name());
    }
  }
}

void ResourceWatch::decide(Decision& decision) {
  const ClusterState& state = decision.state();
  std::erase_if(turns_, [&state](const auto& entry) { return !state.resource(entry.first); });
  for (const auto& [name, at] : turns_) {
    if (at > decision.policy_now()) {
      decision.look_again_at_policy_time(at);
    } else {
      take_turn(decision, *state.resource(name));
    }
  }
  for (const std::string& name : leaving_) {
    if (const pb::Vm* group = state.group(name)) leave(decision, *group);
  }
}

void ResourceWatch::take_turn(Decision& decision, const pb::Resource& resource) {
  const ClusterState& state = decision.state();
  const pb::Vm& group = *state.group(resource.group());
  const std::optional<ResourceTurn> turn = next_turn(state, resource);
  if (!turn || !owner_lives(state, group)) return;
  const bool begins = turn->to == pb::RESOURCE_ONLINE_PENDING;
  if (begins && providers_.holds_back(decision, group)) return;
  propose_turn(decision, resource, turn->to, turn->reason);
}

}  // namespace failsim
