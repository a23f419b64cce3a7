// Implements `failsim run`: one run of the program on a temporary cluster.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/sweep/options.h"
#include "tools/base/json.h"

namespace failsim::cli::sweep {

struct SingleRunEnd {
  json::object row;  // It is a run of a sweep's result, with `account`, `output` and `report`.
  int exit = 0;      // This is the exit code of `failsim run`.
};

// `faults` has one case of a sweep, or any number of ordinary faults. `on_output` may be empty.
// Like run_sweep(), this returns in a child process.
SingleRunEnd run_single(const Options& options, const std::vector<std::string>& faults,
                        const std::function<void(std::string_view)>& on_output);

}  // namespace failsim::cli::sweep
