// Gives a program the cluster's virtual time, through the library in preload/.
#pragma once

#include <filesystem>

#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep {

// Returns the file that belongs in LD_PRELOAD. Throws a Failure if it is not installed.
std::filesystem::path clock_library();

// Returns the other variables. `folder` is lockstep_folder(), as the program sees it.
Environment clock_variables(const std::filesystem::path& folder);

}  // namespace failsim::cli::sweep
