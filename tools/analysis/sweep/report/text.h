// Presents the result of a sweep (result.h) as text and as JUnit XML.
#pragma once

#include <string>
#include <vector>

#include "tools/base/json.h"

namespace failsim::cli::sweep {

// Returns everything that a sweep prints on standard output.
std::vector<std::string> summary_lines(const json::object& result);
// Returns the outcome of one run, with its problems and its unfinished work, for `failsim run`.
std::vector<std::string> outcome_lines(const json::object& run);
std::string junit_of(const json::object& result);

}  // namespace failsim::cli::sweep
