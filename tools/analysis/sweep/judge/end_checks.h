// Compares what a run has left behind, and the work that it has done, with the baseline.
#pragma once

#include <vector>

#include "tools/analysis/sweep/judge/baseline.h"

namespace failsim::cli::sweep::checks {

struct Shortfall {
  std::vector<Problem> harm;
  std::vector<Problem> undone;         // An error exit excuses these.
  bool is_alarm_only_printed = false;  // See Judgement.
};

// The run must have an end state. With `is_repeated`, the program has run twice in it.
Shortfall shortfall_of(const Baseline& baseline, const RunHistory& history, const Ledger& ledger,
                       bool is_repeated);
// Adds undone work if a monitor had to show the fault of its run (monitor_checks.cc).
void check_monitor(const Baseline& baseline, const RunHistory& history, Shortfall& found);

}  // namespace failsim::cli::sweep::checks
