// Applies one `whatif --change`, such as "group/web Priority 3000", "cluster witness share" or
// "node/HV01 memory 1TiB".
#pragma once

#include <string>

#include "cluster/base/error.h"
#include "cluster/state/cluster_state.h"
#include "tools/whatif/names.h"

namespace failsim::whatif {

// Returns the state once the cluster has settled after the change, or the error that rejects it.
Result<ClusterState> altered(const ClusterState& state, const Names& names,
                             const std::string& typed);

}  // namespace failsim::whatif
