// Who votes, who is there, and what the loss of each node would do.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "cluster/ids.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

struct QuorumView {
  struct Node {
    NodeId id = kNoNode;
    bool is_present = false;
    bool is_needed = false;  // it is there, and without it there would be no quorum
  };

  std::size_t votes = 0;  // every node has one
  std::size_t needed = 0;
  std::size_t present = 0;
  std::vector<Node> nodes;

  bool has_quorum() const { return present >= needed; }
  // How many of those that are there may fail before the quorum is lost.
  std::size_t may_fail() const { return has_quorum() ? present - needed : 0; }
};

// `hears`: whether the node that looks is in contact with this one.
QuorumView quorum_view(const ClusterState& state, const std::function<bool(NodeId)>& hears);

}  // namespace failsim
