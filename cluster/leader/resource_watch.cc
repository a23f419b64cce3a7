#include "cluster/leader/resource_watch.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "cluster/event/reasons.h"
#include "cluster/planner/order.h"
#include "cluster/state/resource_transition.h"

namespace failsim {

void propose_transition(Decision& decision, const pb::Resource& resource, pb::ResourceState to,
                        const Why& reason) {
  pb::Command command;
  pb::Command::ResourceStep& step = *command.mutable_resource_step();
  step.set_resource(resource.name());
  step.set_turn(resource.turn());
  step.set_to(to);
  *command.mutable_reason() = reason;
  decision.propose("resource/" + resource.name(), std::move(command));
}

void ResourceWatch::elected() {
  turns_.clear();
}

void ResourceWatch::group_changed(const ClusterState& state, const std::string& name) {
  for (const pb::Resource* resource : state.resources_of(name)) {
    if (const auto turn = next_transition(state, *resource)) {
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
}

void ResourceWatch::take_turn(Decision& decision, const pb::Resource& resource) {
  const ClusterState& state = decision.state();
  const pb::Vm& group = *state.group(resource.group());
  const std::optional<ResourceTransition> turn = next_transition(state, resource);
  if (!turn || !owner_lives(state, group)) return;
  if (turn->to == pb::RESOURCE_ONLINE_PENDING) {
    const Duration since = std::max<Duration>(turn->at, resource.told_ns());
    const Duration ready_at = planner::providers_ready_at(state, group, since);
    if (ready_at > decision.policy_now()) return decision.look_again_at_policy_time(ready_at);
  }
  propose_transition(decision, resource, turn->to, turn->reason);
}

}  // namespace failsim
