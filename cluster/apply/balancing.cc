#include "cluster/apply/balancing.h"

#include <algorithm>
#include <utility>

#include "cluster/state/balancing.h"

namespace failsim {
namespace {

void set_balancing(Change& change, bool is_on) {
  pb::Cluster cluster = change.state().cluster();
  cluster.set_is_balancing(is_on);
  change.state().put(std::move(cluster));
}

}  // namespace

void begin_balancing_if_due(Change& change, Duration before) {
  const ClusterState& state = change.state();
  const bool has_joined = change.command().has_node_joined() && change.applied().nodes;
  const bool is_time = next_balancing_at(before) <= state.policy_time();
  if (!has_joined && !is_time) return;
  if (balancer_mode(state) < (has_joined ? BalancerMode::kAtJoin : BalancerMode::kAlways)) return;
  const bool has_work =
      std::any_of(state.nodes().begin(), state.nodes().end(), [&](const auto& one) {
        return one.second->state() == pb::NODE_UP &&
               is_overloaded(state, *one.second, state.memory_in_use(one.first));
      });
  if (has_work) set_balancing(change, true);
}

void apply_end_balancing(Change& change) {
  if (!change.state().cluster().is_balancing()) return change.too_late();
  set_balancing(change, false);
}

}  // namespace failsim
