// Reads a node's copy of the cluster database, whether or not the node is running. It uses
// `failsim-node dump`, so the caller needs no RocksDB, and reading needs no disk space.
#pragma once

#include "cluster/state/cluster_state.h"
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
// Does the same for the node's own database. The content is a recording without steps.
Recording store_content(const ClusterDirectory& directory, NodeId node);

// Returns the copy that would win an election (storage/store_election.h), in today's format. No
// quorum is needed. The nodes whose database cannot be read are added to `unread`.
StoreContent newest_store_content(const ClusterDirectory& directory,
                                  std::vector<NodeId>* unread = nullptr);
// Applies that copy's whole Raft log, because its rows may lack the last acknowledged changes.
ClusterState newest_state(const ClusterDirectory& directory, std::vector<NodeId>* unread = nullptr);

}  // namespace failsim::cli
