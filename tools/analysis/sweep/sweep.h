// Runs a fault sweep: two baselines, then the program once for each case. See README.md.
#pragma once

#include <optional>

#include "tools/analysis/sweep/options.h"
#include "tools/base/errors.h"
#include "tools/base/json.h"

namespace failsim::cli::sweep {

struct SweepEnd {
  json::object result;  // report/result.h describes it.
  std::optional<Failure> failure =
      {};  // This has ended the sweep early, as a failed baseline does.
};

// Returns after writing the report, even after Control-C. It throws a Failure only if nothing has
// run yet.
//
// It returns in a child process, whose parent removes the clusters when the child exits. So the
// process must have no other threads yet, and should exit soon afterwards.
SweepEnd run_sweep(const Options& options, bool shows_progress);

}  // namespace failsim::cli::sweep
