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
  // A wait whose start is not recorded begins now.
  if (since == 0) since = state.policy_time();
  const Duration timeout = Duration{state.cluster_dword("GroupDependencyTimeout")} * kSecond;
  return std::min(online_at, add(since, timeout));
}

}  // namespace failsim::planner
