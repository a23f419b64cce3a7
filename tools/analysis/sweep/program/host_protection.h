// Keeps a swept command from restarting or stopping the user's own machine by accident.
//
// The power commands of Linux and of PowerShell are replaced through PATH and PSModulePath, with
// the files in overrides/. Every descendant of the sweep inherits these variables, however it is
// started. This is no sandbox: a command can still name the real programs by their paths.
#pragma once

#include <string>
#include <vector>

#include "tools/analysis/sweep/options.h"

namespace failsim::cli::sweep {

// Sets PSModulePath so that PowerShell finds failsim's modules, and not its own Restart-Computer
// and Stop-Computer. Returns false if the modules are missing, or their path has a colon.
bool put_modules_on_path();

// Changes the environment of this process, which must have no other thread yet. It creates `folder`
// for the replaced commands. Returns a warning for each way around them that it has found.
std::vector<std::string> protect_host(const Options& options, const fs::path& folder);

}  // namespace failsim::cli::sweep
