#include "tools/analysis/whatif/group_risks.h"

#include <algorithm>

#include "tools/analysis/whatif/outcomes.h"

namespace failsim::whatif {
namespace {

std::optional<GroupOutcome> outcome_for(const pb::Vm& group, const Outcome& outcome) {
  if (!outcome.has_quorum) {
    return GroupOutcome{
        GroupOutcome::Kind::kDown,     group.name(), group.owner(), group.owner(), 0, "quorum",
        "the cluster loses its quorum"};
  }
  const auto found = std::ranges::find(outcome.groups, group.name(), &GroupOutcome::group);
  return found == outcome.groups.end() ? std::nullopt : std::optional(*found);
}

bool stays_down(const std::optional<GroupOutcome>& outcome) {
  return outcome && outcome->kind == GroupOutcome::Kind::kDown;
}

}  // namespace

std::optional<std::vector<Risk>> risks_of(const Forecast& cluster, const std::string& group) {
  const ClusterState& state = cluster.state();
  const pb::Vm* row = state.group(group);
  if (row == nullptr || row->is_core() || !is_in_service(state, *row)) return std::nullopt;
  const std::optional<Forecast> later = cluster.balanced();
  std::vector<Risk> risks;
  for (const Case& one : cases_of(state, cluster.names(), kSingleLosses)) {
    // Another node's switch cannot stop the group, because a live migration preempts no VM.
    if (!one.switches.empty() && one.switches.begin()->first != row->owner()) continue;
    const std::optional<GroupOutcome> now = outcome_for(*row, cluster.outcome_of(one));
    if (now) risks.push_back({one, *now});
    if (!later || stays_down(now)) continue;
    const std::optional<GroupOutcome> then = outcome_for(*row, later->outcome_of(one));
    if (stays_down(then)) risks.push_back({one, *then, true});
  }
  std::ranges::stable_partition(risks, [](const Risk& one) { return stays_down(one.outcome); });
  return risks;
}

}  // namespace failsim::whatif
