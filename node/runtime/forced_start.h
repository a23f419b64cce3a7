// A start with --force-quorum: the three steps of cluster/member/forced_quorum.h.
#pragma once

#include <optional>

#include "node/runtime/runtime.h"

namespace failsim::node {

// `recovered` is of the store, and is so afterwards. With a `backup_file` the cluster goes on from
// that instead. After an error the node must not run.
std::optional<Error> force_quorum_on(const RuntimeConfig& config, Store& store,
                                     Recovered& recovered, const std::string& backup_file);

}  // namespace failsim::node
