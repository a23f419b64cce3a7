#include "cluster/state/homes.h"

#include <algorithm>
#include <utility>

#include "cluster/state/attempts.h"
#include "cluster/state/change.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/placement_rule.h"

namespace failsim {
namespace {

using Homes = std::vector<pb::Vm::Home>;

// Apply versions before 8 keep a single home in three fields of the row.
Homes homes_of(const pb::Vm& group) {
  if (group.drained_from() == kNoNode) return {group.homes().begin(), group.homes().end()};
  pb::Vm::Home home;
  home.set_node(group.drained_from());
  home.set_is_due(group.goes_back());
  home.set_by_policy(group.goes_back_by_policy());
  return {home};
}

void set_homes(pb::Vm& group, const Homes& homes) {
  group.clear_drained_from();
  group.clear_goes_back();
  group.clear_goes_back_by_policy();
  group.mutable_homes()->Assign(homes.begin(), homes.end());
}

Homes::iterator find_home(Homes& homes, NodeId node) {
  return std::ranges::find(homes, node, &pb::Vm::Home::node);
}

// Returns copies of the rows of all groups that were drained from `node`.
std::vector<pb::Vm> drained_from(const ClusterState& state, NodeId node) {
  std::vector<pb::Vm> drained;
  for (const pb::Vm* group : state.groups()) {
    Homes homes = homes_of(*group);
    if (find_home(homes, node) != homes.end()) drained.push_back(*group);
  }
  return drained;
}

}  // namespace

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

void stay(pb::Vm& group) {
  group.set_goes_back(false);
  group.set_goes_back_by_policy(false);
  group.set_fails_back(false);
}

void cancel_failback(pb::Vm& group) {
  Homes homes = homes_of(group);
  std::erase_if(homes, [](const pb::Vm::Home& home) { return home.is_due(); });
  set_homes(group, homes);
  group.clear_fails_back();
}

void note_arrival(const Change& change, pb::Vm& group, NodeId from) {
  if (from == group.owner()) return;
  const pb::Node* const left = change.state().node(from);
  if (change.rules() < Rules::kFormat8) {
    group.set_drained_from(left != nullptr && is_draining(*left) ? from : kNoNode);
    return stay(group);
  }
  forget_failed_moves(group);
  const pb::Trigger trigger = group.moved_by();
  const bool was_drained = is_draining(*left) || group.stopped_for_drain();
  Homes homes = homes_of(group);
  const auto home = find_home(homes, group.owner());
  // A drain may pass a group through a home that is not due. That group still has to go back.
  const bool is_back = home != homes.end() && (home->is_due() || trigger != pb::TRIGGER_DRAIN);
  homes.erase(trigger == pb::TRIGGER_MOVE ? homes.begin() : home, homes.end());
  if (was_drained && !is_back && trigger != pb::TRIGGER_FAILBACK) {
    homes.emplace_back().set_node(from);
  }
  // A group that follows its unit gives up its own failback, or the two could alternate for ever.
  const std::vector<NodeId> preferred = group_rules(change.state(), group.name()).preferred;
  const bool has_best_owner =
      preferred.empty() ? trigger == pb::TRIGGER_FAILBACK : preferred.front() == group.owner();
  if (has_best_owner || trigger == pb::TRIGGER_MOVE) group.clear_fails_back();
  set_homes(group, homes);
  if (trigger == pb::TRIGGER_SAME_NODE) cancel_failback(group);
}

void note_resume(Change& change, NodeId node, pb::Failback failback) {
  for (pb::Vm& group : drained_from(change.state(), node)) {
    const bool by_policy =
        failback == pb::FAILBACK_POLICY &&
        change.state().property(ObjectKind::kGroup, group.name(), "AutoFailbackType").number() != 0;
    const bool returns = by_policy || failback == pb::FAILBACK_IMMEDIATE;
    if (change.rules() < Rules::kFormat8) {
      group.set_goes_back(returns);
      group.set_goes_back_by_policy(change.rules() >= Rules::kFormat4 && by_policy);
      if (!returns) group.clear_drained_from();
    } else {
      Homes homes = homes_of(group);
      const auto home = find_home(homes, node);
      home->set_is_due(true);
      home->set_by_policy(by_policy);
      if (!returns) homes.erase(home);
      if (!returns && homes.empty()) group.clear_fails_back();
      set_homes(group, homes);
      forget_failed_moves(group);
    }
    change.put(std::move(group));
  }
}

void note_restart_of_drained(Change& change, NodeId node) {
  if (change.rules() < Rules::kFormat8) return;
  for (pb::Vm& group : drained_from(change.state(), node)) {
    Homes homes = homes_of(group);
    homes.erase(find_home(homes, node));
    set_homes(group, homes);
    group.set_fails_back(true);
    // The group's guest is not affected, so only the planner has to know.
    change.applied().replanned.insert(group.name());
    change.put_intent(std::move(group));
  }
}

}  // namespace failsim
