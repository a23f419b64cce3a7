// Checks that a program that only reads has shown the fault of its run.
#pragma once

#include "tools/analysis/sweep/judge/end_checks.h"

namespace failsim::cli::sweep::checks {

// Adds undone work if the monitor had to show the fault, and a caution if it may have had to.
void check_monitor(const Baseline& baseline, const RunHistory& history, Shortfall& found);

}  // namespace failsim::cli::sweep::checks
