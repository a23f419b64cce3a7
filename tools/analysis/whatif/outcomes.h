// What has become of each group in a dry run, and by which rule.
#pragma once

#include <string_view>
#include <vector>

#include "cluster/planner/explainer.h"
#include "tools/analysis/whatif/prediction.h"
#include "tools/backend/cluster_file/dry_run.h"

namespace failsim::whatif {

inline constexpr std::string_view kRuleOfMemory = "memory";
inline constexpr std::string_view kRuleOfPreemption = "Priority";
inline constexpr std::string_view kRuleOfNoAutoStart = "no automatic start";
inline constexpr std::string_view kRuleOfVolume = "volume";
inline constexpr std::string_view kRuleOfNetwork = "network";

// Returns true if the group serves its clients, or is starting or moving and about to do so.
bool is_in_service(const ClusterState& state, const pb::Vm& group);

// Fills in the rule and the reason for a group that is down or stuck.
void explain_outcome(const ClusterState& state, planner::Explainer& explainer, const Names& names,
                     GroupOutcome& affected);

// `after` began as a copy of `before`. The time of a restart counts from `lost_at`.
std::vector<GroupOutcome> outcomes_of(const DryRun& before, const DryRun& after, const Case& one,
                                      Time lost_at, const Names& names);

}  // namespace failsim::whatif
