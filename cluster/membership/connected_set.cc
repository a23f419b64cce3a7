#include "cluster/membership/connected_set.h"

#include <bit>
#include <utility>

namespace failsim {

BrokenLinks::BrokenLinks(std::vector<NodeId> nodes,
                         const std::function<NodeSet(NodeId)>& unheard_by)
    : nodes_(std::move(nodes)) {
  for (const NodeId node : nodes_) all_ |= bit_of(node);
  for (const NodeId node : nodes_) {
    const NodeSet unheard = unheard_by(node) & all_;
    apart_[node] |= unheard;
    for (const NodeId other : nodes_) {
      if ((unheard & bit_of(other)) != 0) apart_[other] |= bit_of(node);
    }
  }
}

NodeId BrokenLinks::most_apart(NodeSet set) const {
  NodeId found = kNoNode;
  int most = 0;
  for (const NodeId node : nodes_) {
    const int rifts = (set & bit_of(node)) == 0 ? 0 : std::popcount(apart_[node] & set);
    if (rifts <= most) continue;
    most = rifts;
    found = node;
  }
  return found;
}

// Either a node goes, which is tried first, or all go that are apart from it.
NodeSet BrokenLinks::largest_connected(const std::function<bool(NodeSet)>& suffices) const {
  constexpr int kMostSets = 10'000;
  NodeSet best = 0;
  std::vector<NodeSet> open = {all_};
  for (int sets = 0; sets < kMostSets && !open.empty(); ++sets) {
    const NodeSet set = open.back();
    open.pop_back();
    if (std::popcount(set) <= std::popcount(best) || !suffices(set)) continue;
    const NodeId node = most_apart(set);
    if (node == kNoNode) {
      best = set;
    } else {
      open.push_back(set & ~apart_[node]);
      open.push_back(set & ~bit_of(node));
    }
  }
  return best;
}

pb::Network BrokenLinks::interfaces() const {
  NodeSet failed = 0;
  NodeSet unreachable = 0;
  for (const NodeId node : nodes_) {
    if (apart_[node] != 0 && (apart_[node] | bit_of(node)) == all_) failed |= bit_of(node);
  }
  for (const NodeId node : nodes_) {
    if ((apart_[node] & ~failed) != 0) unreachable |= bit_of(node);
  }
  pb::Network network;
  network.set_failed(failed);
  network.set_unreachable(unreachable & ~failed);
  return network;
}

}  // namespace failsim
