#include "cluster/planner/rule_table.h"

#include <iterator>

#include "cluster/planner/order.h"
#include "cluster/planner/scores.h"
#include "cluster/state/placement_filters.h"

namespace failsim::planner {

std::vector<RuleTable> rule_tables() {
  RuleTable of_filters{"Filters", "A group goes only to a node that passes every filter.", {}};
  for (const Filter& filter : filters()) of_filters.rules.push_back(&filter.rule);
  RuleTable of_scores{"Scores",
                      "The first score in which two nodes differ decides between them. If none "
                      "does, the node with the lower number wins.",
                      {}};
  for (const Score& score : scores()) of_scores.rules.push_back(&score.rule);
  return {of_filters,
          of_scores,
          {"Order",
           "These rules decide which group goes first and which has to wait.",
           {std::begin(kOrderRules), std::end(kOrderRules)}}};
}

}  // namespace failsim::planner
