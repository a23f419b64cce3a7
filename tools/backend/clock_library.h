// Gives a program the virtual time of a cluster in lockstep, through the library that is built from
// tools/analysis/sweep/program/preload/.
#pragma once

#include <filesystem>
#include <map>
#include <string>

namespace failsim::cli {

// Returns the file that belongs in LD_PRELOAD. Throws a Failure if it is not installed.
std::filesystem::path clock_library();

// Returns the other variables. `folder` is lockstep_folder(), as the program sees it.
std::map<std::string, std::string> clock_variables(const std::filesystem::path& folder);

}  // namespace failsim::cli
