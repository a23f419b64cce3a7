// What has become of each group in a rehearsal, and by which rule.
#pragma once

#include <string_view>
#include <vector>

#include "tools/whatif/outlook.h"
#include "tools/whatif/rehearsal.h"

namespace failsim::whatif {

inline constexpr std::string_view kRuleOfMemory = "memory";
inline constexpr std::string_view kRuleOfPreemption = "Priority";

// `after` began as a copy of `before`. `drained`: kNoNode unless a node was.
std::vector<Fate> fates_of(const Rehearsal& before, const Rehearsal& after, NodeId drained,
                           const Names& names);

}  // namespace failsim::whatif
