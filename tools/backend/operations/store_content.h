// Reads a node's copy of the cluster database, whether or not the node is running.
#pragma once

#include "cluster/state/cluster_state.h"
#include "storage/recording.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

// As a recording without steps. A Failure if the store cannot be read.
Recording store_content(const ClusterDirectory& directory, NodeId node);

// Returns the copy that would win an election (storage/store_election.h), in today's format. No
// quorum is needed. The nodes whose database cannot be read are added to `unread`.
StoreContent newest_store_content(const ClusterDirectory& directory,
                                  std::vector<NodeId>* unread = nullptr);
// Applies that copy's whole Raft log, because its rows may lack the last acknowledged changes.
ClusterState newest_state(const ClusterDirectory& directory, std::vector<NodeId>* unread = nullptr);

}  // namespace failsim::cli
