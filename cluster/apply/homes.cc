#include "cluster/apply/homes.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "cluster/state/attempts.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/homes.h"

namespace failsim {
namespace {

void set_homes(pb::Vm& group, const Homes& homes) {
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

// A group gets its home when it arrives. If the drain is called off before that, it gets it now.
void add_home_to_leaving(Change& change, NodeId node) {
  std::vector<pb::Vm> leaving;
  for (const pb::Vm* group : change.state().groups_on(node)) {
    const pb::Task* task = change.state().open_migration(*group);
    const NodeId target = task == nullptr ? group->moves_to() : task->job().target();
    if (group->moved_by() == pb::TRIGGER_DRAIN && target != kNoNode && target != node)
      leaving.push_back(*group);
  }
  for (pb::Vm& group : leaving) {
    Homes homes = homes_of(group);
    if (find_home(homes, node) == homes.end()) homes.emplace_back().set_node(node);
    set_homes(group, homes);
    change.put_intent(std::move(group));
  }
}

}  // namespace

void cancel_failback(pb::Vm& group) {
  Homes homes = homes_of(group);
  std::erase_if(homes, [](const pb::Vm::Home& home) { return home.is_due(); });
  set_homes(group, homes);
  group.clear_fails_back();
}

void note_stay(pb::Vm& group) {
  if (group.homes().empty() || group.homes().rbegin()->node() != group.owner()) return;
  group.mutable_homes()->RemoveLast();
}

void note_arrival(const Change& change, pb::Vm& group, NodeId from) {
  if (from == group.owner()) return note_stay(group);
  const pb::Node* const left = change.state().node(from);
  forget_failed_moves(group);
  const pb::Trigger trigger = group.moved_by();
  const bool was_drained = is_draining(*left) || group.stopped_for_drain();
  Homes homes = homes_of(group);
  std::optional<pb::Vm::Home> resumed;  // The drain was called off during this move.
  if (!homes.empty() && homes.back().node() == from) {
    resumed = homes.back();
    homes.pop_back();
  }
  const auto home = find_home(homes, group.owner());
  // A drain may pass a group through a home that is not due. That group still has to go back.
  const bool is_back = home != homes.end() && (home->is_due() || trigger != pb::TRIGGER_DRAIN);
  homes.erase(trigger == pb::TRIGGER_MOVE ? homes.begin() : home, homes.end());
  if (was_drained && !is_back && trigger != pb::TRIGGER_FAILBACK) {
    homes.emplace_back().set_node(from);
  } else if (resumed && !is_back && trigger != pb::TRIGGER_MOVE) {
    homes.push_back(*resumed);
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
  add_home_to_leaving(change, node);
  for (pb::Vm& group : drained_from(change.state(), node)) {
    const bool by_policy =
        failback == pb::FAILBACK_POLICY &&
        change.state().property(ObjectKind::kGroup, group.name(), "AutoFailbackType").number() != 0;
    const bool returns = by_policy || failback == pb::FAILBACK_IMMEDIATE;
    Homes homes = homes_of(group);
    const auto home = find_home(homes, node);
    home->set_is_due(true);
    home->set_by_policy(by_policy);
    if (!returns) homes.erase(home);
    if (!returns && homes.empty()) group.clear_fails_back();
    set_homes(group, homes);
    forget_failed_moves(group);
    change.put(std::move(group));
  }
}

void note_restart_of_drained(Change& change, NodeId node) {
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
