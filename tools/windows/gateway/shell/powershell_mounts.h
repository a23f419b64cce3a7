// Chooses the files of a PowerShell installation that the sandbox shows.
//
// The folders of an installation may also contain the user's own files: ~/.dotnet has tools and
// certificate stores, a conda environment has other packages, and an archive may have been unpacked
// into ~/bin. Only what PowerShell needs is mounted.
#pragma once

#include <string>
#include <vector>

#include "tools/backend/script_programs.h"

namespace failsim::remote {

// Returns the arguments of bubblewrap with which the installation appears as /powershell/pwsh.
std::vector<std::string> powershell_mounts(const cli::PowerShell& powershell);

}  // namespace failsim::remote
