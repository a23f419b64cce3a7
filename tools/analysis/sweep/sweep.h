// Runs a fault sweep: two baselines, then the command once for each case. See README.md.
#pragma once

#include <functional>
#include <string>

#include "tools/analysis/sweep/options.h"

namespace failsim::cli::sweep {

// Returns the result (report.h) after writing its files. `progress` gets a line for each run.
// Throws a Failure if the command cannot be swept.
//
// It returns in a child process, whose parent removes the clusters when the child exits. So the
// process must have no other threads yet, and should exit soon afterwards.
json::object run_sweep(const Options& options,
                       const std::function<void(const std::string&)>& progress);

}  // namespace failsim::cli::sweep
