// What has become of each group in a rehearsal, and by which rule.
#pragma once

#include <string_view>
#include <vector>

#include "tools/analysis/whatif/outlook.h"
#include "tools/backend/cluster_file/rehearsal.h"

namespace failsim::whatif {

inline constexpr std::string_view kRuleOfMemory = "memory";
inline constexpr std::string_view kRuleOfPreemption = "Priority";
inline constexpr std::string_view kRuleOfNoAutoStart = "no automatic start";
inline constexpr std::string_view kRuleOfVolume = "volume";

// `after` began as a copy of `before`. The time of a restart counts from `lost_at`.
std::vector<Fate> fates_of(const Rehearsal& before, const Rehearsal& after, const Case& one,
                           Time lost_at, const Names& names);

}  // namespace failsim::whatif
