#include "cluster/leader/cold_start.h"

#include <algorithm>
#include <utility>

#include "cluster/base/incarnation.h"

namespace failsim {

void ColdStart::elected(const ClusterState& state) {
  planner::Formation formation;
  for (const auto& [id, node] : state.nodes()) {
    if (start_of(node->incarnation()) != 0) formation.stopped[id] = node->incarnation();
  }
  *this = ColdStart();
  const auto is_up = [](const auto& node) { return node.second->state() == pb::NODE_UP; };
  had_several_nodes_ = std::count_if(state.nodes().begin(), state.nodes().end(), is_up) > 1;
  formation.since = kNever;
  if (!formation.stopped.empty()) formation_ = std::move(formation);
  number_ = state.cluster().cold_starts() + 1;
}

bool ColdStart::update(Decision& decision) {
  if (!formation_) return false;
  const LeaderView& view = decision.view();
  began_at_ = std::min(began_at_, view.now);
  // Policy time falls behind the leader's clock a little with every entry.
  formation_->since = std::min(formation_->since, decision.policy_now() - (view.now - began_at_));
  if (view.mistakes.has(Mistake::kForgetColdStart)) number_ = 0;
  const bool has_survivor = std::ranges::any_of(formation_->stopped, [&view](const auto& known) {
    const auto& [node, process] = known;
    return process == (node == view.self ? view.incarnation : view.detector.incarnation(node));
  });
  if (has_survivor) formation_.reset();
  if (has_survivor || !is_waiting_) return has_survivor;
  const Time end =
      began_at_ + Duration{view.state.cluster_dword("ClusterGroupWaitDelay")} * kSecond;
  is_waiting_ = view.now < end;
  if (is_waiting_) decision.look_again_at(end);
  return !is_waiting_;
}

void ColdStart::add_to(const ClusterState& state, pb::Command& command) const {
  if (!formation_ || !command.has_node_joined()) return;
  pb::Command::NodeJoined& joined = *command.mutable_node_joined();
  joined.set_cold_start(number_);
  if (!had_several_nodes_) return;
  const auto stopped = formation_->stopped.find(joined.node());
  if (stopped != formation_->stopped.end() &&
      stopped->second == state.node(joined.node())->incarnation()) {
    joined.set_left(true);
  }
}

}  // namespace failsim
