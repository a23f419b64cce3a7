// Generates and simulates one run of the trial: a random cluster, harmless operations, and one
// fault.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "node/incident/evidence.h"

namespace failsim::incident {

// The simulation saw no guest of a VM execute between these Unix times.
struct Gap {
  std::int64_t from;
  std::int64_t to;
};

struct TrialRun {
  std::string scenario;
  std::string error;  // It is set if the scenario is invalid, or its fault was refused.
  Evidence evidence;
  std::int64_t fault_ns = 0;
  std::map<std::string, std::vector<Gap>> gaps;
};

// Consecutive seeds go through all kinds of fault.
TrialRun trial_run(std::uint64_t seed);

}  // namespace failsim::incident
