// Checks how a program treats a node that was out of service before the program started.
#pragma once

#include "tools/analysis/sweep/judge/end_checks.h"

namespace failsim::cli::sweep::checks {

// Resuming that node is harm, unless resuming nodes may be the program's job. Taking out another
// node is only a caution, because a large cluster can spare both.
void check_foreign_absence(const Baseline& baseline, const RunHistory& history, Shortfall& found);

}  // namespace failsim::cli::sweep::checks
