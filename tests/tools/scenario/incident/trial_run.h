// Generates and simulates one run of the trial: a random cluster, harmless operations, and one
// fault.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "node/incident/evidence.h"
#include "tests/fault_crossing.h"

namespace failsim::incident {

// The simulation saw no progress of a VM's guest between these Unix times.
struct Gap {
  std::int64_t from;
  std::int64_t to;
};

struct TrialRun {
  std::string scenario;
  std::string error;     // It is set if the scenario is invalid, or has failed.
  Duration quantum = 0;  // A guest writes once in this time.
  bool delays_storage = false;
  Evidence evidence;
  std::int64_t fault_ns = 0;
  std::map<std::string, std::vector<Gap>> gaps;   // No guest executed.
  std::map<std::string, std::vector<Gap>> waits;  // A write was late.
};

// Consecutive seeds go through all kinds of fault. Some runs end while their fault is still active,
// unless `outlasts_fault` is set.
TrialRun trial_run(std::uint64_t seed, bool outlasts_fault = false);
TrialRun crossing_run(const fault::Kind& kind, const test::Situation& situation);

}  // namespace failsim::incident
