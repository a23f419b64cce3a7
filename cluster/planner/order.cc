#include "cluster/planner/order.h"

#include <algorithm>

#include "cluster/migration/transfer_rate.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/providers.h"

namespace failsim::planner {

std::uint64_t priority_of(const ClusterState& state, const pb::Vm& group) {
  return state.property(ObjectKind::kGroup, group.name(), "Priority").number();
}

Duration providers_ready_at(const ClusterState& state, const pb::Vm& group, Duration since) {
  const Duration online_at = starts_after_providers(state, group.name());
  if (online_at == 0) return 0;
  since = std::max<Duration>(since, group.waits_since_ns());
  // Below functional level 8 nothing records the start of the wait.
  if (since == 0) since = state.policy_time();
  const Duration timeout = Duration{state.cluster_dword("GroupDependencyTimeout")} * kSecond;
  return std::min(online_at, add(since, timeout));
}

pb::MoveType usual_move(const ClusterState& state, const pb::Vm& vm) {
  // The values are those of VM_RESDLL_CONTEXT.
  constexpr std::uint64_t kTurnOff = 0;
  constexpr std::uint64_t kQuick = 1;
  constexpr std::uint64_t kShutdown = 2;
  constexpr std::uint64_t kShutdownForce = 3;
  constexpr std::uint64_t kByPriority = 0xFFFFFFFF;
  const std::uint64_t type = state.property(ObjectKind::kVm, vm.name(), "DefaultMoveType").number();
  const bool is_low = priority_of(state, vm) < state.cluster_dword("MoveTypeThreshold");
  if (type == kQuick || (type == kByPriority && is_low)) return pb::MOVE_QUICK;
  if (type == kShutdown || type == kShutdownForce) return pb::MOVE_SHUTDOWN;
  return type == kTurnOff ? pb::MOVE_TURN_OFF : pb::MOVE_LIVE;
}

}  // namespace failsim::planner
