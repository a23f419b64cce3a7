// Analyzes a partial partition. Given the pairs of nodes that cannot communicate, it finds the
// largest fully connected set of nodes, and infers which network interfaces have failed.
#pragma once

#include <array>
#include <functional>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/layout.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

// The pairs of nodes in which at least one node misses the other's heartbeats.
class BrokenLinks {
 public:
  // Nodes that come earlier in `nodes` are pruned first. `unheard_by` may also return other nodes.
  BrokenLinks(std::vector<NodeId> nodes, const std::function<NodeSet(NodeId)>& unheard_by);

  NodeSet all() const { return all_; }
  NodeSet apart_from(NodeId node) const { return apart_[node]; }

  // Returns the largest fully connected set for which `suffices` is true, or an empty set.
  // `suffices` must stay true when nodes are added. The search is bounded: if more than a dozen
  // nodes have broken links, it may miss a larger set.
  NodeSet largest_connected(const std::function<bool(NodeSet)>& suffices) const;
  // Infers the interface states, if these are the broken links of a single network.
  pb::Network interfaces() const;

 private:
  // Returns the node with the most broken links within the set, or kNoNode if there are none.
  NodeId most_apart(NodeSet set) const;

  std::vector<NodeId> nodes_;
  NodeSet all_ = 0;
  std::array<NodeSet, kLastNode + 1> apart_ = {};
};

}  // namespace failsim
