// The requests of a run with their times. Every run stores them, and its replay compares them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

// `runs` has a run, and then its rerun if there was one. Times count from the start of the first.
json::object request_log_of(const std::vector<const Run*>& runs);

// Returns the first difference, or nothing. Unless time was exact in both logs, only the order of
// the changes and power actions is compared.
std::optional<std::string> first_difference(const json::object& recorded, const json::object& now);

}  // namespace failsim::cli::sweep
