// Finds what the program itself did to the service of a cluster, at any time of a run.
#pragma once

#include <string>
#include <vector>

#include "tools/analysis/sweep/judge/run_history.h"

namespace failsim::cli::sweep::checks {

struct Disruption {
  enum class Nature : std::uint8_t {
    kDamage,
    kRisk,      // It need not have interrupted anything.
    kIntended,  // The program asked for exactly this, as with the shutdown of a VM.
  };

  Problem problem;
  Nature nature;
  std::string key;  // Runs are compared by it.
  std::string role = {};
  bool is_counted = false;  // Otherwise, one in the baseline allows any number.
};

// The most serious comes first. What the program could not foresee is left out.
std::vector<Disruption> disruptions_in(const RunHistory& history);

// The largest set of nodes that the program had paused or stopped at the same time.
struct Overlap {
  std::vector<std::string> nodes;
  bool are_paused = true;
  const Sent* sent = nullptr;
};
Overlap largest_overlap(const RunHistory& history);

}  // namespace failsim::cli::sweep::checks
