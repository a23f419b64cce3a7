// Reads a cluster database through `failsim-node dump`, so that the caller needs no RocksDB.
#pragma once

#include "storage/recording.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

// A virtual cluster keeps its databases in memory.
Error virtual_cluster_has_stopped();

// Returns the content of the database in `folder`/db, which belongs to `node` and may be in use.
// Throws a Failure if the database cannot be read.
Recording dump_store(const ClusterDirectory& directory, NodeId node, const fs::path& folder);

}  // namespace failsim::cli
