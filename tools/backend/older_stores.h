// Has `failsim-node` convert the stores that an older release wrote (storage/conversion/).
// Both functions throw a Failure if a store of a node that is to start cannot be used. No store has
// changed then.
#pragma once

#include <vector>

#include "tools/backend/client/directory.h"

namespace failsim::cli {

// No process of the cluster may run. With `forced`, that node's copy becomes authoritative.
void convert_older_cluster(const ClusterDirectory& directory, const std::vector<NodeId>& started,
                           NodeId forced);

// `copy` contains the files of one of the cluster's snapshots, which is about to be restored.
void convert_older_snapshot(const ClusterDirectory& directory, const fs::path& snapshot,
                            const fs::path& copy);

}  // namespace failsim::cli
