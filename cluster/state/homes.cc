#include "cluster/state/homes.h"

#include <algorithm>

#include "cluster/state/group_rules.h"
#include "cluster/state/placement_rule.h"

namespace failsim {

Homes homes_of(const pb::Vm& group) {
  return {group.homes().begin(), group.homes().end()};
}

bool wants_to_return(const pb::Vm& group) {
  return std::ranges::any_of(group.homes(), &pb::Vm::Home::is_due);
}

std::vector<NodeId> homes_to_return_to(const ClusterState& state, const pb::Vm& group,
                                       std::int64_t wall_time) {
  std::vector<NodeId> nodes;
  for (const pb::Vm::Home& home : group.homes()) {
    if (home.is_due() && (!home.by_policy() || may_fail_back(state, group.name(), wall_time))) {
      nodes.push_back(home.node());
    }
  }
  return nodes;
}

bool is_moved_by_cluster(const pb::Vm& group) {
  constexpr planner::Triggers kPlanned =
      planner::kVoluntary | planner::Triggers{pb::TRIGGER_DRAIN, pb::TRIGGER_FAILURE};
  return kPlanned.has(group.moved_by());
}

}  // namespace failsim
