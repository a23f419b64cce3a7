#include "cluster/state/balancing.h"

#include <algorithm>
#include <utility>

#include "cluster/state/change.h"
#include "cluster/units.h"

namespace failsim {
namespace {

constexpr Duration kBalancingInterval = kHour / 2;

enum class BalancerMode : std::uint8_t { kNever = 0, kAtJoin = 1, kAlways = 2 };

BalancerMode balancer_mode(const ClusterState& state) {
  return static_cast<BalancerMode>(state.cluster_dword("AutoBalancerMode"));
}

void set_balancing(Change& change, bool is_on) {
  pb::Cluster cluster = change.state().cluster();
  cluster.set_is_balancing(is_on);
  change.state().put(std::move(cluster));
}

}  // namespace

std::uint64_t load_percent(const pb::Node& node, std::uint64_t used_bytes) {
  return used_bytes / kMebibyte * 100 / std::max<std::uint64_t>(1, node.memory_bytes() / kMebibyte);
}

bool is_overloaded(const ClusterState& state, const pb::Node& node, std::uint64_t used_bytes) {
  // The levels 1, 2 and 3 mean 80, 70 and 60 percent.
  return load_percent(node, used_bytes) > 90 - 10 * state.cluster_dword("AutoBalancerLevel");
}

Duration next_balancing_at(Duration now) {
  return (now / kBalancingInterval + 1) * kBalancingInterval;
}

bool is_balancing(const ClusterState& state, Duration now) {
  if (state.cluster().is_balancing()) return balancer_mode(state) != BalancerMode::kNever;
  return next_balancing_at(state.policy_time()) <= now &&
         balancer_mode(state) == BalancerMode::kAlways;
}

void begin_balancing_if_due(Change& change, Duration before) {
  const ClusterState& state = change.state();
  const bool has_joined = change.command().has_node_joined() && change.applied().nodes;
  const bool is_time = next_balancing_at(before) <= state.policy_time();
  if (change.rules() < Rules::kFormat8 || (!has_joined && !is_time)) return;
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
