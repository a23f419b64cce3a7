#include "cluster/state/homes.h"

#include <algorithm>

#include "cluster/state/group_rules.h"
#include "cluster/state/placement_rule.h"

namespace failsim {

// Apply versions before 8 keep a single home in three fields of the row.
Homes homes_of(const pb::Vm& group) {
  if (group.drained_from() == kNoNode) return {group.homes().begin(), group.homes().end()};
  pb::Vm::Home home;
  home.set_node(group.drained_from());
  home.set_is_due(group.goes_back());
  home.set_by_policy(group.goes_back_by_policy());
  return {home};
}

bool wants_to_return(const pb::Vm& group) {
  return group.goes_back() || std::ranges::any_of(group.homes(), &pb::Vm::Home::is_due);
}

std::vector<NodeId> homes_to_return_to(const ClusterState& state, const pb::Vm& group,
                                       std::int64_t wall_time) {
  std::vector<NodeId> nodes;
  for (const pb::Vm::Home& home : homes_of(group)) {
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
