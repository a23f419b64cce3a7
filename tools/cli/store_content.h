// Reads a node's copy of the cluster database, whether or not the node is running.
#pragma once

#include "storage/recording.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

// As a recording without steps. A Failure if the store cannot be read.
Recording store_content(const ClusterDirectory& directory, NodeId node);

// Reads the node whose Raft log would win an election, and so has every acknowledged change.
Recording newest_store_content(const ClusterDirectory& directory);

}  // namespace failsim::cli
