#include "cluster/base/ring.h"

#include <set>

#include <gtest/gtest.h>

namespace failsim {
namespace {

TEST(Ring, TheFirst64NodesHaveTheirUsualNumbers) {
  for (std::uint32_t place = 1; place <= kLastNode; ++place) EXPECT_EQ(nth_node(place), place);
}

TEST(Ring, NoNodeHasTheNumberOfAWitnessOrTheVolume) {
  std::set<NodeId> numbers;
  for (std::uint32_t place = 1; place <= kMostNodesOfRing; ++place) {
    numbers.insert(nth_node(place));
    EXPECT_EQ(place_of(nth_node(place)), place);
  }
  EXPECT_EQ(numbers.size(), kMostNodesOfRing);
  EXPECT_EQ(*numbers.rbegin(), 1003u);
  for (const NodeId taken : {kShareWitness, kDiskWitness, kVolumeNumber}) {
    EXPECT_FALSE(numbers.contains(taken));
  }
  for (NodeId number = 0; number < 1100; ++number) {
    EXPECT_EQ(is_node_number(number), numbers.contains(number)) << number;
  }
}

TEST(Ring, BeginsBeyond64Nodes) {
  EXPECT_FALSE(Ring::of(64).has_value());
  EXPECT_TRUE(Ring::of(65).has_value());
}

TEST(Ring, LeadsThroughEveryNodeAndBack) {
  for (const std::uint32_t nodes : {65u, 66u, 997u, 998u, kMostNodesOfRing}) {
    const Ring ring = Ring::of(nodes).value();
    NodeId here = 1;
    for (std::uint32_t place = 1; place <= nodes; ++place) {
      ASSERT_EQ(here, nth_node(place));
      const NodeId next = ring.neighbours(here)[1];
      ASSERT_EQ(ring.neighbours(next)[0], here);
      here = next;
    }
    EXPECT_EQ(here, 1u);
  }
}

}  // namespace
}  // namespace failsim
