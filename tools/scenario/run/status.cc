#include "tools/scenario/run/status.h"

#include "cluster/base/view_rank.h"
#include "cluster/state/unclustered.h"
#include "cluster/vm/vm_state.h"

namespace failsim::scenario {

NodeId best_informed_node(const Observer& cluster) {
  NodeId best = kNoNode;
  int most = 0;
  for (const NodeId node : cluster.nodes()) {
    const NodeStatus status = cluster.status_of(node);
    if (!status.answers) continue;
    const int known = knowledge(node, cluster.has_quorum(node), status.leader);
    if (known <= most) continue;
    most = known;
    best = node;
  }
  return best;
}

std::optional<invariants::Statement> reported_status(const Observer& cluster) {
  const NodeId best = best_informed_node(cluster);
  if (best == kNoNode) return std::nullopt;
  invariants::Statement status{cluster.has_quorum(best), cluster.status_of(best).leader, {}, {}};
  const ClusterState* state = cluster.state_of(best);
  if (!status.has_quorum || state == nullptr) return status;
  for (const auto& [id, node] : state->nodes()) {
    status.nodes.push_back({id, static_cast<std::uint32_t>(node->state())});
  }
  return status;
}

std::vector<invariants::Statement::Vm> reported_vms(const Observer& cluster) {
  std::vector<invariants::Statement::Vm> vms;
  const NodeId leader = cluster.leader();
  const ClusterState* state = cluster.has_quorum(leader) ? cluster.state_of(leader) : nullptr;
  if (state == nullptr) return vms;
  for (const auto& [name, vm] : state->vms()) {
    if (is_out_of_reach(*state, *vm)) continue;
    const std::optional<bool> executes = cluster.status_of(vm->owner()).answers
                                             ? cluster.owner_reports_executing(*vm)
                                             : std::nullopt;
    if (!executes.has_value() && vm->state() == static_cast<std::uint32_t>(VmState::kRunning))
      continue;
    vms.push_back({name, vm->state(), vm->owner(), !executes.value_or(true)});
  }
  return vms;
}

}  // namespace failsim::scenario
