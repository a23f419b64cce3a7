// The filters: the placement rules that decide whether a group may go to a node in a given way.
//
// The planner applies the table to every node. Apply and the migration check apply it to the one
// node that a command names, so the planner never chooses a node that they would reject.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/state/placement_demand.h"
#include "cluster/state/placement_rule.h"

namespace failsim::planner {

// In the order of the table.
enum class FilterId : std::uint8_t {
  kNodeUp,
  kNotPaused,
  kLock,
  kPossibleOwners,
  kAntiAffinity,
  kSourceMigrates,
  kTargetMigrates,
  kMemory,
  kProcessor,
  kSwitch,
  kVersion,
  kStorage,
  kLocalFiles,
  kVolumes,
  kStorageAnswers,
  kAttempts,
  kClustered,
};

struct Filter {
  FilterId id;
  Rule rule;
  std::string_view label;  // the `rule` in the output of `whatif`
  bool (*passes)(const Demand&, const Host&);
  // Returns the refusal of a command, which is stored in replies and tasks.
  Error (*error)(const Demand&, const Host&);
  std::string_view on_node;     // why one node is rejected
  std::string_view everywhere;  // why a group has no node, if this is the last obstacle
};

std::span<const Filter> filters();
inline const Filter& filter_of(FilterId id) {
  return filters()[static_cast<std::size_t>(id)];
}

bool passes_filters(const Demand& demand, const Host& host);
// Returns the filters that reject the node, in the order of the table.
std::vector<const Filter*> failed_filters(const Demand& demand, const Host& host);

struct Refusal {
  FilterId filter;
  Error error;
};
// The same for a node as it is in the state, with the errors.
std::vector<Refusal> refusals(const Demand& demand, const pb::Node& node);
// Returns the error of the first of the filters `among` that is in `all`.
std::optional<Error> first_of(const std::vector<Refusal>& all,
                              std::initializer_list<FilterId> among);

}  // namespace failsim::planner
