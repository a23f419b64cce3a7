// What the program does without faults. Runs with faults are compared with it (judgement.h).
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/analysis/sweep/faults/monitor_scope.h"
#include "tools/analysis/sweep/judge/differences.h"
#include "tools/analysis/sweep/judge/milestones.h"
#include "tools/analysis/sweep/judge/output_pattern.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

struct Baseline {
  bool is_monitor = false;        // The program only reads.
  bool uses_exit_codes = false;   // The monitor exits with an error under some fault.
  std::vector<Problem> doubts;    // Because of these, a run can only be shown to do harm.
  std::vector<Problem> warnings;  // Even without a fault, these may be mistakes.
  std::vector<Problem> allowed;

  std::vector<checks::Intent> changes;
  std::map<std::string, std::size_t> disruptions;  // This counts them by their keys.
  std::size_t most_nodes_away = 0;
  checks::Milestones milestones;
  std::set<std::string> needless;  // The requests with these names change nothing.

  // These describe the end. An empty state or owner is not compared.
  std::map<std::string, std::string> nodes;
  std::map<std::string, Role> roles;      // Only those that the program has moved have an owner.
  std::set<std::string> placed_roles;     // The request for their move named that owner.
  std::set<std::string> evacuated_roles;  // They do not end on a paused node.
  checks::Differences differences;
  std::set<std::string> unstable_differences;
  std::set<std::string> counted_kinds;  // Their new objects have other names in every run.

  std::set<std::string> complaints;  // These lines of the output are normal.
  checks::OutputPattern output;      // Only a monitor has it.
  ClusterParts watched = 0;          // A monitor must show the faults of these parts.
};

// Takes two runs without faults. Whatever differs between them is never compared. Throws a Failure
// if they asked for different changes.
Baseline baseline_of(const Run& first, const Run& second, const std::vector<std::string>& allowed);

}  // namespace failsim::cli::sweep
