// The default checks of a sweep, which compare a run with the baseline. They are pure functions of
// what was observed. docs/how-to/sweep.md states them for users.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

class Baseline {
 public:
  // Takes two runs without faults. Whatever differs between their ends is never compared. Throws a
  // Failure if they asked for different changes.
  Baseline(Run first, const Run& second);

  const Run& run() const { return run_; }

  // Returns what is wrong with a run that had faults, the most serious first.
  std::vector<Problem> problems_of(const Run& run) const;
  // Returns true if the command failed, or did not leave the cluster as the baseline does.
  bool needs_repair(const Run& run) const;
  // Returns what is still wrong after the command has run `again` without faults.
  std::vector<Problem> problems_after_repair(const Run& run, const Run& again) const;

 private:
  void forget_differences(const EndState& other);
  void find_moved_roles();
  std::vector<Problem> differences(const Run& run, const EndState& end) const;
  std::vector<Problem> missed_drains(const Run& run) const;
  std::vector<Problem> harm_to_vms(const Run& run) const;

  Run run_;
  EndState expected_;
  std::set<std::string> counted_kinds_;  // Their objects have other names in every run.
  std::set<std::string> moved_;          // the roles that a request of their own has moved
  std::set<std::string> placed_;         // those of them whose request named the final owner
  std::set<std::string> stopped_;        // the VMs that were stopped at some time
  std::vector<std::string> drained_;     // nodes
  std::size_t most_paused_ = 0;          // nodes at a time
};

// Throws a Failure unless this run without faults can serve as a baseline.
void check_baseline(const Run& run);

}  // namespace failsim::cli::sweep
