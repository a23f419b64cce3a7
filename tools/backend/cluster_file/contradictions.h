// Finds where the cluster that results from a file differs from what the file says about its VMs.
#pragma once

#include <vector>

#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/base/problem.h"

namespace failsim::whatif {

// Returns a warning for each VM that the file says is running, but that does not run, is not where
// the file puts it, or runs on a node on which the placement rules would not start it. Volumes and
// networks that the file uses without having them get a warning too.
std::vector<scenario::Problem> contradictions_in(const ClusterFile& file);

}  // namespace failsim::whatif
