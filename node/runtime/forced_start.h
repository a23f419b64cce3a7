// Implements --force-quorum at node startup: the three steps of cluster/member/forced_quorum.h.
#pragma once

#include <optional>

#include "node/runtime/runtime.h"

namespace failsim::node {

// Updates both `store` and `recovered`, which must match it. With a `backup_file`, the cluster
// continues from that backup instead. After an error the node must not run.
std::optional<Error> force_quorum_on(const RuntimeConfig& config, Store& store,
                                     Recovered& recovered, const std::string& backup_file);

}  // namespace failsim::node
