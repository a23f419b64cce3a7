// Decides which failures of --always, --expect and --check count against the program.
#pragma once

#include <string>
#include <vector>

#include "tools/analysis/sweep/judge/run_history.h"

namespace failsim::cli::sweep::checks {

// These leave out what a fault alone explains.
std::vector<Problem> own_violations(const RunHistory& history);
std::vector<Problem> own_failed_checks(const RunHistory& history);

}  // namespace failsim::cli::sweep::checks
