// Ranks the nodes' views of the cluster, so that a client can pick the most current one when nodes
// disagree.
#pragma once

#include "cluster/base/ids.h"

namespace failsim {

// Returns the rank of a node's view; the highest rank wins. The leader ranks above its followers,
// because a follower may lag behind, for example when its disk stalls.
constexpr int knowledge(NodeId node, bool has_quorum, NodeId leader) {
  return !has_quorum ? 1 : leader == kNoNode ? 2 : leader != node ? 3 : 4;
}

}  // namespace failsim
