// What follows from knowing which nodes do not reach each other: the set that stays together, and
// the interfaces that are to blame.
#pragma once

#include <array>
#include <functional>
#include <vector>

#include "cluster/ids.h"
#include "cluster/layout.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

// Pairs of which at least one does not hear the other.
class Rifts {
 public:
  // Among `nodes`; who stands first gives way first. `unheard_by` may name others, too.
  Rifts(std::vector<NodeId> nodes, const std::function<NodeSet(NodeId)>& unheard_by);

  NodeSet all() const { return all_; }
  NodeSet apart_from(NodeId node) const { return apart_[node]; }

  // The largest set without a rift that `suffices`; empty if there is none. What is added to a set
  // that suffices must not spoil it. The search is bounded: where more than a dozen nodes have
  // rifts, a larger set may be overlooked.
  NodeSet largest_connected(const std::function<bool(NodeSet)>& suffices) const;
  // Where these are the rifts of one network.
  pb::Network interfaces() const;

 private:
  // Who has the most rifts within the set; kNoNode if it has none.
  NodeId most_apart(NodeSet set) const;

  std::vector<NodeId> nodes_;
  NodeSet all_ = 0;
  std::array<NodeSet, kLastNode + 1> apart_ = {};
};

}  // namespace failsim
