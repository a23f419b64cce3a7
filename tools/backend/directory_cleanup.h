// Ends the leftover processes of a cluster, for the launcher and the watchdog.
#pragma once

#include "tools/backend/client/directory.h"

namespace failsim::cli {

// Waits for a process that was asked to exit, and kills it if it takes too long.
void wait_or_kill(const ProcessMark& process);

// Ends the children of a supervisor that was killed. Returns true if any were still alive.
bool kill_leftovers(const ClusterDirectory& directory);

// Kills the sandboxes of remote clients. Bubblewrap lets a sandbox outlive a gateway that exits
// while the sandbox is being set up.
void kill_sandboxes(const ClusterDirectory& directory);

// Removes a file, or a directory with its content. It may be gone already.
void remove_tree(const fs::path& path);

}  // namespace failsim::cli
