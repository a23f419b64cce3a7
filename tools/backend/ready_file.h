// The file of `up --ready-file`. Its path belongs to the user, so the launcher, the supervisor and
// the watchdog replace and remove only a ready file there.
#pragma once

#include "tools/backend/client/directory.h"

namespace failsim::cli {

// Throws a Failure if the path has another file, or is one that the cluster needs for itself.
void check_ready_file(const fs::path& file, const ClusterDirectory& directory);

// Removes the ready file that a killed cluster has left. Throws a Failure if none can be written.
void clear_ready_file(const fs::path& file);

// Adds the token to `endpoints`. Throws a Failure if another file has taken the place.
void write_ready_file(const fs::path& file, const ClusterDirectory& directory,
                      json::object endpoints);

// Removes the file only if it is the ready file of this cluster. The path may be empty.
void remove_ready_file(const fs::path& file, const ClusterDirectory& directory);

}  // namespace failsim::cli
