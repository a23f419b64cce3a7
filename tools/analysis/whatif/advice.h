// Searches for changes that let a cluster survive a set of cases.
//
// Every choice is checked by running the planner with its changes, both before and after VM load
// balancing. A choice is minimal in that no single change can be dropped. Another set of changes
// may be smaller or cheaper.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "tools/analysis/whatif/prediction.h"
#include "tools/analysis/whatif/remedies.h"

namespace failsim::whatif {

// Returns the cases that a cluster has to survive. A cluster with a further node has further cases.
using Goal = std::function<std::vector<Case>(const Forecast&)>;

// One set of changes that suffices by itself.
struct Choice {
  std::vector<Remedy> remedies;  // in the order in which they are applied
  bool is_minimal = true;        // false if the effort ran out before each remedy was checked

  // Returns the most expensive means among the remedies.
  Means means() const;
};

struct Advice {
  std::vector<Choice> choices;  // The cheapest choice comes first. No choice is empty.
  std::vector<Case> unsolved;   // the cases for which no remedy was found
  bool is_abandoned = false;    // The effort ran out before there was any result.
  bool awaits_repairs = false;  // The advice is for the time after the running storage repairs.
};

// The effort counts rehearsed cases and the groups that they place, so the same input always gets
// the same advice.
inline constexpr std::uint64_t kUsualEffort = 200'000;
inline constexpr std::uint64_t kGreatEffort = 50 * kUsualEffort;

// `known`, if given, is a prediction for this cluster. It only saves time.
Advice advise(const Forecast& cluster, const Goal& goal, std::uint64_t effort = kUsualEffort,
              const Prediction* known = nullptr);

}  // namespace failsim::whatif
