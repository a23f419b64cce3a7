// The file of --mocks, whose PowerShell functions replace commands in every PowerShell of a run.
// tools/windows/powershell/lib/mocks.ps1 loads them.
#pragma once

#include <string>
#include <vector>

#include "tools/analysis/sweep/options.h"

namespace failsim::cli::sweep {

// Parses the file without running it. Throws a usage error that says what is wrong with it.
Mocks read_mocks(const fs::path& file, const std::string& encoding);

// Sets the variables that make every PowerShell below this process record missing commands and
// load the mocks. The files for that are written into `scratch`.
void prepare_powershells(const Options& options, const fs::path& scratch);

// Returns a first mocks file for these missing commands (missing_commands.h). read_mocks() rejects
// it until the user has filled in or deleted every function.
std::string mocks_template(const std::vector<std::string>& missing);

}  // namespace failsim::cli::sweep
