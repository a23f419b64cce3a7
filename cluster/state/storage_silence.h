// What follows when a node reports that the Cluster Shared Volumes do not answer it.
//
// One process serves all volumes, so a report holds for each of them. It concerns only its own
// node: it never changes an owner, a lease or the state of a volume.
#pragma once

#include <algorithm>
#include <string>

#include "cluster/base/error.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

inline bool is_storage_silent(const pb::Node& node) {
  return node.storage_silent_ns() != 0;
}

inline bool is_storage_silent_everywhere(const ClusterState& state) {
  return std::ranges::all_of(state.nodes(), [](const auto& row) {
    return row.second->state() != pb::NODE_UP || is_storage_silent(*row.second);
  });
}

inline Error storage_is_silent(const pb::Node& node) {
  return {Code::kWriteFault, "The Cluster Shared Volumes do not answer " + node.name() + ".",
          "Use another node, or wait until 'failsim status' no longer lists the problem."};
}

}  // namespace failsim
