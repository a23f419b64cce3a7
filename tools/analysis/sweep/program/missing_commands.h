// The calls of a run that failed because failsim lacks a command, a module or a class. Each is a
// text such as "cmdlet Get-ADUser". Every PowerShell of the run appends them to one file in the
// cluster's directory as soon as they happen, so they are known even if the program is killed. A
// sandboxed PowerShell leaves that to its gateway.
#pragma once

#include <string>
#include <vector>

#include "tools/backend/client/directory.h"

namespace failsim::cli::sweep {

// This variable is set for every process of a run. Outside the sandbox, it names the file.
inline constexpr const char* kMissingVariable = "FAILSIM_MISSING";
// This variable names the folder with the user's mocks, if there are any (mocks.h).
inline constexpr const char* kMocksVariable = "FAILSIM_MOCKS";

// The file exists only in the cluster of a sweep or a single run.
inline fs::path missing_commands_file(const ClusterDirectory& directory) {
  return directory.path() / "missing-commands";
}

// Returns the sorted lines of the file. It throws if the file is gone.
std::vector<std::string> read_missing_commands(const ClusterDirectory& directory);

}  // namespace failsim::cli::sweep
