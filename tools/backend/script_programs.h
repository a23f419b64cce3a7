// Finds the programs that PowerShell scripts need: PowerShell itself, and bubblewrap for the
// sandbox. The gateway, the sweep and the command line all search through these functions.
#pragma once

#include <optional>

#include "cluster/base/error.h"
#include "tools/base/files.h"

namespace failsim::cli {

inline constexpr const char* kInstallPowerShell = "Install it with: failsim powershell install";

struct PowerShell {
  fs::path folder;                      // This folder contains the executable pwsh.
  std::optional<fs::path> dotnet_root;  // Only the .NET tool needs a separate runtime.
  std::optional<fs::path> conda_prefix;
};

// Returns the folder of `failsim powershell install`, or nothing if the user has no home directory.
std::optional<fs::path> user_powershell_folder();

// Prefers the user's installation to the PATH, so that installing also helps where the PATH has an
// unsuitable PowerShell. Wrappers that the sandbox could not run, such as a snap's, are skipped.
Result<PowerShell> find_powershell();

// Prefers the system's bubblewrap, unless it is too old for the sandbox and there is another one.
Result<fs::path> find_bubblewrap(const PowerShell& powershell);

// Lets child processes start `failsim` and, if there is one, `pwsh`. The folders go last, so they
// hide none of the user's programs.
void put_script_programs_on_path();

}  // namespace failsim::cli
