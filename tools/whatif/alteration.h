// One setting, otherwise: "group/web Priority 3000", "cluster witness share", "node/HV01 memory
// 1TiB".
#pragma once

#include <string>

#include "cluster/error.h"
#include "cluster/state/cluster_state.h"
#include "tools/whatif/names.h"

namespace failsim::whatif {

// The cluster when it has come to rest after that; or why it would refuse it.
Result<ClusterState> altered(const ClusterState& state, const Names& names,
                             const std::string& typed);

}  // namespace failsim::whatif
