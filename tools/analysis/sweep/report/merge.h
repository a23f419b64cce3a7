// Reads the results of the shards of one sweep.
#pragma once

#include <string>
#include <vector>

#include "tools/base/json.h"

namespace failsim::cli::sweep {

// Returns one result with its totals (result.h), in which `missing_shards` counts the absent
// shards. Throws a Failure if a file is damaged, or if the files do not belong together.
json::object merge_results(const std::vector<std::string>& files);

}  // namespace failsim::cli::sweep
