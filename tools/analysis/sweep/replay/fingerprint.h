// Recognises that the inputs of a sweep have changed since its baseline was recorded.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "tools/analysis/sweep/options.h"
#include "tools/base/json.h"

namespace failsim::cli::sweep {

// Returns the files that the commands name, and those in the folder of a script.
std::set<fs::path> input_files(const Options& options);

// It covers the options, the imported cluster, the build of failsim, the files that the commands
// name, and the folder of a script. Take it before the program can change those files.
json::object fingerprint_of(const Options& options);

// Returns a clause such as "Patch.ps1 has changed", or nothing.
std::optional<std::string> what_has_changed(const json::object& recorded, const json::object& now);

}  // namespace failsim::cli::sweep
