// Lists all placement rules, for the reference page and for the test that checks each of them.
#pragma once

#include <string_view>
#include <vector>

#include "cluster/state/placement_rule.h"

namespace failsim::planner {

struct RuleTable {
  std::string_view name;
  std::string_view purpose;
  std::vector<const Rule*> rules;
};

// Returns the filters, the scores and the order rules.
std::vector<RuleTable> rule_tables();

}  // namespace failsim::planner
