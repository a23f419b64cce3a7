// The heartbeat topology for clusters of more than 64 nodes, which exist only in simulation.
//
// All-to-all heartbeats grow quadratically with the number of nodes. In a ring, the nodes are
// ordered by ID, and each sends heartbeats only to its two neighbors and to the leader. No node
// knows the full reachability matrix, so such a cluster has one site and one network, and does not
// prune partial partitions. The size of the ring is fixed at creation; an evicted node keeps its
// position.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "cluster/base/ids.h"

namespace failsim {

inline constexpr std::uint32_t kMostNodesOfRing = 1'000;

// The number of the first, second ... node. Those of the witnesses and of the shared volume are
// left out, because stores and histories have them: the 1,000th node is node-1003.
constexpr NodeId nth_node(std::uint32_t place) {
  const NodeId number = place <= kLastNode ? place : place + (kLastMember - kLastNode);
  return number < kVolumeNumber ? number : number + 1;
}

constexpr std::uint32_t place_of(NodeId node) {
  const NodeId number = node < kVolumeNumber ? node : node - 1;
  return number <= kLastNode ? number : number - (kLastMember - kLastNode);
}

// Returns true if this ID can belong to a node.
constexpr bool is_node_number(NodeId number) {
  return number != kNoNode && number <= nth_node(kMostNodesOfRing) &&
         nth_node(place_of(number)) == number;
}

class Ring {
 public:
  // Returns the ring for this many nodes (including evicted ones), or nullopt if the cluster is
  // small enough for all-to-all heartbeats.
  static constexpr std::optional<Ring> of(std::size_t nodes) {
    if (nodes <= kLastNode) return std::nullopt;
    return Ring(static_cast<std::uint32_t>(nodes));
  }

  // The one before it and the one after it.
  constexpr std::array<NodeId, 2> neighbours(NodeId node) const {
    const std::uint32_t place = place_of(node);
    return {nth_node(place == 1 ? nodes_ : place - 1), nth_node(place == nodes_ ? 1 : place + 1)};
  }

 private:
  explicit constexpr Ring(std::uint32_t nodes) : nodes_(nodes) {}

  std::uint32_t nodes_;
};

}  // namespace failsim
