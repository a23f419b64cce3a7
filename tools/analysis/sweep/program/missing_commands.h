// What the nodes cannot see of a run. Every PowerShell and every failsim command of the run appends
// it to one file in the cluster's directory at once, so it is known even if the program is killed.
// A sandboxed PowerShell leaves that to its gateway. There are two kinds of line:
//
//   cmdlet Get-ADUser   failsim lacks this, and could not answer the program truthfully
//   {operation, caller, object, refusal, message, origin, agent, time_ns}
//                       a cmdlet or a command has failed to make its change
#pragma once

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

struct Run;
// Adds the lines of the file to the run. It throws if the file is gone.
void read_unseen_calls(const ClusterDirectory& directory, Run& run);

}  // namespace failsim::cli::sweep
