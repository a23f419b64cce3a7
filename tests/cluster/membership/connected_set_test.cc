#include "cluster/membership/connected_set.h"

#include <bit>
#include <map>
#include <numeric>

#include <gtest/gtest.h>

#include "cluster/base/random.h"

namespace failsim {
namespace {

// The highest number gives way first.
BrokenLinks rifts_of(NodeId count, std::map<NodeId, NodeSet> unheard) {
  std::vector<NodeId> nodes(count);
  std::iota(nodes.rbegin(), nodes.rend(), NodeId{1});
  return BrokenLinks(nodes, [&unheard](NodeId node) { return unheard[node]; });
}

bool any_set(NodeSet) {
  return true;
}

bool is_connected(const BrokenLinks& rifts, NodeSet set) {
  for (NodeSet rest = set; rest != 0; rest &= rest - 1) {
    if ((rifts.apart_from(static_cast<NodeId>(std::countr_zero(rest)) + 1) & set) != 0)
      return false;
  }
  return true;
}

TEST(ConnectedSet, OfTwoThatAreApartTheOneGoesThatGivesWayWhoeverIsDeaf) {
  EXPECT_EQ(rifts_of(3, {{1, 0b010}}).largest_connected(any_set), 0b101u);
  EXPECT_EQ(rifts_of(3, {{2, 0b001}}).largest_connected(any_set), 0b101u);
}

TEST(ConnectedSet, IsAsLargeAsTryingEverySetMakesIt) {
  Random random(16);
  for (int round = 0; round < 300; ++round) {
    const auto count = static_cast<NodeId>(1 + random.below(12));
    std::map<NodeId, NodeSet> unheard;
    for (NodeId node = 1; node <= count; ++node) {
      unheard[node] = random.next() & random.next() & random.next() & ~bit_of(node);
    }
    const BrokenLinks rifts = rifts_of(count, unheard);
    const NodeSet voters = random.next() & rifts.all();
    const auto is_quorum = [voters](NodeSet set) {
      return 2 * std::popcount(set & voters) > std::popcount(voters);
    };
    int largest = 0;
    for (NodeSet set = 0; set <= rifts.all(); ++set) {
      if (is_quorum(set) && is_connected(rifts, set))
        largest = std::max(largest, std::popcount(set));
    }
    const NodeSet found = rifts.largest_connected(is_quorum);
    ASSERT_EQ(std::popcount(found), largest) << "round " << round;
    ASSERT_TRUE(found == 0 || (is_quorum(found) && is_connected(rifts, found)))
        << "round " << round;
  }
}

TEST(ConnectedSet, IsFoundAmongFourBillionEqualOnes) {
  std::map<NodeId, NodeSet> pairs;
  for (NodeId node = 1; node < kLastNode; node += 2) pairs[node] = bit_of(node + 1);
  EXPECT_EQ(rifts_of(kLastNode, pairs).largest_connected(any_set), 0x5555'5555'5555'5555u);
}

TEST(Interfaces, OneThatReachesNobodyHasFailedAndIsHeldAgainstNoOther) {
  const pb::Network network = rifts_of(5, {{1, 0b11110}, {2, 0b00100}}).interfaces();
  EXPECT_EQ(network.failed(), 0b00001u);
  EXPECT_EQ(network.unreachable(), 0b00110u);
}

}  // namespace
}  // namespace failsim
