#include "cluster/state/balancing.h"

#include <algorithm>

#include "cluster/base/units.h"

namespace failsim {
namespace {

constexpr Duration kBalancingInterval = kHour / 2;

}  // namespace

BalancerMode balancer_mode(const ClusterState& state) {
  return static_cast<BalancerMode>(state.cluster_dword("AutoBalancerMode"));
}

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

}  // namespace failsim
