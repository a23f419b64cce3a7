// Finds a wait of the program that seems to have no deadline. A fault that never ended would turn
// reasonable programs into hangs, so the sweep uses long faults, and only warns.
#pragma once

#include <optional>

#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

// This check marks a wait that has outlasted a long fault.
inline constexpr const char* kNoDeadline = "no deadline";

// Returns the first wait that had lasted for kLongWait, and still went on, when a fault expired.
std::optional<Problem> missing_deadline(const Run& run);

}  // namespace failsim::cli::sweep
