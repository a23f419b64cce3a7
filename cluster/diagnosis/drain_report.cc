#include "cluster/diagnosis/drain_report.h"

#include <algorithm>
#include <tuple>

#include "cluster/planner/order.h"
#include "cluster/state/drain_status.h"

namespace failsim::diagnosis {
namespace {

bool is_moving(const pb::Vm& group) {
  return group.job() != 0 || group.moves_to() != kNoNode;
}

std::vector<const pb::Vm*> roles_to_drain(const ClusterState& state, const pb::Node& node) {
  if (!is_draining(node)) return {};
  std::vector<const pb::Vm*> roles = state.groups_on(node.id());
  std::erase_if(roles, [](const pb::Vm* group) { return group->is_unclustered(); });
  return roles;
}

}  // namespace

std::vector<std::string> moving_roles(const ClusterState& state, const pb::Node& node) {
  std::vector<std::string> names;
  for (const pb::Vm* role : roles_to_drain(state, node)) {
    if (is_moving(*role)) names.push_back(role->name());
  }
  return names;
}

std::vector<std::string> queued_roles(const ClusterState& state, const pb::Node& node) {
  std::vector<std::tuple<std::int64_t, bool, std::string>> queue;
  for (const pb::Vm* role : roles_to_drain(state, node)) {
    if (is_moving(*role)) continue;
    queue.emplace_back(-static_cast<std::int64_t>(planner::priority_of(state, *role)),
                       role->only_group(), role->name());
  }
  std::ranges::sort(queue);
  std::vector<std::string> names;
  names.reserve(queue.size());
  for (auto& entry : queue) names.push_back(std::move(std::get<std::string>(entry)));
  return names;
}

std::string drain_progress(const ClusterState& state, const pb::Node& node) {
  // A migration that was under way may have brought another role since the drain began.
  const std::size_t left = state.count_groups_on(node.id());
  const std::size_t total = std::max<std::size_t>(node.drain().vms(), left);
  std::string text = std::to_string(total - left) + " of " + std::to_string(total) +
                     (total == 1 ? " role moved" : " roles moved");
  if (!is_draining(node)) return text;
  const std::size_t moving = moving_roles(state, node).size();
  return text + ", " + std::to_string(moving) + " moving, " + std::to_string(left - moving) +
         " queued";
}

}  // namespace failsim::diagnosis
