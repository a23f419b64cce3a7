#include "cluster/planner/agenda.h"

#include "cluster/planner/order.h"
#include "cluster/state/affinity.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/homes.h"

namespace failsim::planner {
namespace {

bool may_move_voluntarily(const ClusterState& state, const pb::Vm& group) {
  const auto setting = [&](std::string_view name) {
    return state.property(ObjectKind::kGroup, group.name(), name);
  };
  return wants_to_return(group) || group.disconnected_ns() != 0 ||
         (group.fails_back() && setting("AutoFailbackType").number() != 0) ||
         (!affinity_names(state, group.name(), kSameNode).empty() && is_active(state, group));
}

}  // namespace

bool needs_start_or_stop(const ClusterState& state, const pb::Vm& group) {
  const bool is_requested = group.requested() != pb::REQUESTED_NOTHING && !group.has_operation();
  return !owner_lives(state, group) || group.left_failed() || group.waits_for_room() ||
         is_requested || (group.only_group() && group.stopped_for_drain());
}

Agenda::Agenda(const ClusterState& state) {
  update_nodes(state);
}

void Agenda::update(const ClusterState& state, const std::string& name) {
  remove(name);
  const pb::Vm* group = state.group(name);
  if (group == nullptr || group->is_core()) return;
  const bool starts = needs_start_or_stop(state, *group);
  const bool must_leave = group->gives_up() || is_draining(*state.node(group->owner()));
  if (!starts && (group->is_unclustered() || (!must_leave && !may_move_voluntarily(state, *group))))
    return;
  const Entry entry{!starts && !must_leave, -static_cast<std::int64_t>(priority_of(state, *group)),
                    group->only_group(), name};
  if (starts) {
    starts_.insert(entry);
    positions_[name] = {std::nullopt, entry};
    return;
  }
  const NodeId queue = holds_memory(*group) ? group->owner() : kNoNode;
  moves_[queue].insert(entry);
  positions_[name] = {queue, entry};
}

void Agenda::update_nodes(const ClusterState& state) {
  draining_.clear();
  for (const auto& [id, node] : state.nodes()) {
    const NodeFacts facts{node->incarnation(), node->state() == pb::NODE_UP, is_draining(*node)};
    if (facts.is_up && facts.is_draining) draining_.insert(id);
    const auto [known, is_new] = nodes_.try_emplace(id, facts);
    if (!is_new && std::exchange(known->second, facts) == facts) continue;
    for (const pb::Vm* group : state.groups_on(id)) update(state, group->name());
  }
}

void Agenda::remove(const std::string& name) {
  const auto found = positions_.find(name);
  if (found == positions_.end()) return;
  const Position& position = found->second;
  if (position.moves) {
    const auto queue = moves_.find(*position.moves);
    queue->second.erase(position.entry);
    if (queue->second.empty()) moves_.erase(queue);
  } else {
    starts_.erase(position.entry);
  }
  positions_.erase(found);
}

}  // namespace failsim::planner
