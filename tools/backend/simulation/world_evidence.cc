#include "tools/backend/simulation/world_evidence.h"

#include <tuple>

namespace failsim::sim {
namespace {

// Returns the view of the leader, or else that of the node that reaches the most voters.
std::optional<diagnosis::NodeView> best_node_view(const World& world) {
  const auto rank = [leader = world.leader(World::Leads::kAtAll)](const diagnosis::NodeView& view) {
    return std::tuple(view.has_quorum, view.self == leader, view.votes.present);
  };
  std::optional<diagnosis::NodeView> best;
  for (const NodeId node : world.nodes()) {
    if (!world.is_running(node) || world.is_stopped(node)) continue;
    const bool has_quorum = world.has_quorum(node);
    diagnosis::NodeView view{node, world.member(node).quorum(world.process(node)->local_now()),
                             has_quorum, has_quorum};
    if (!best || rank(view) > rank(*best)) best = std::move(view);
  }
  return best;
}

}  // namespace

const ClusterState& newest_state(const World& world) {
  const Member* const furthest = world.furthest();
  const bool is_newest =
      furthest != nullptr && World::how_far(*furthest) >= world.memory().committed;
  return is_newest ? furthest->state() : world.memory().state;
}

incident::Evidence evidence_of(const World& world) {
  incident::Evidence evidence{.state = newest_state(world), .now_ns = world.wall_time()};
  if (evidence.state.nodes().empty()) evidence.state = ClusterState::born(world.bootstrap());
  world.actions().add_to(evidence);
  if (world.actions().cluster_stop() != nullptr) {
    evidence.condition = incident::Condition::kStopped;
    return evidence;
  }
  evidence.view = best_node_view(world);
  if (!evidence.view || !evidence.view->has_quorum)
    evidence.condition = incident::Condition::kNoQuorum;
  for (const NodeId node : world.nodes()) {
    if (!world.is_running(node)) evidence.dead_nodes.push_back(node);
  }
  return evidence;
}

}  // namespace failsim::sim
