// Reads a cluster database through `failsim-node dump`, so that the caller needs no RocksDB. The
// content passes through memory, so reading needs no disk space.
#pragma once

#include "storage/recording.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

// A virtual cluster keeps its databases in memory.
Error virtual_cluster_has_stopped();

// Returns the content of the database in `folder`/db, which may be in use. The error is the cause
// that `failsim-node` has printed.
Result<Recording> dump_folder(const fs::path& folder);

// Does the same for a database of `node` on either backend, and throws a Failure instead.
Recording dump_store(const ClusterDirectory& directory, NodeId node, const fs::path& folder);

}  // namespace failsim::cli
