#include "cluster/membership/quorum_view.h"

#include <gtest/gtest.h>

#include "cluster/membership/failure_detector.h"
#include "tests/cluster/formed_cluster.h"

namespace failsim {
namespace {

QuorumView of_three(const std::function<bool(NodeId)>& hears) {
  return quorum_view(ClusterState::born(formed_of(3, 1 << 20)), hears);
}

TEST(QuorumView, OfThreeNodesOneMayFail) {
  const QuorumView view = of_three([](NodeId) { return true; });
  EXPECT_EQ(view.votes, 3u);
  EXPECT_EQ(view.needed, 2u);
  EXPECT_EQ(view.may_fail(), 1u);
  for (const QuorumView::Seat& node : view.seats) EXPECT_FALSE(node.is_needed);
}

TEST(QuorumView, AfterThatEachOneLeftIsNeeded) {
  const QuorumView view = of_three([](NodeId node) { return node != 3; });
  EXPECT_TRUE(view.has_votes());
  EXPECT_EQ(view.may_fail(), 0u);
  for (const QuorumView::Seat& node : view.seats) EXPECT_EQ(node.is_needed, node.id != 3);
}

TEST(QuorumView, AWitnessOnAnEmptyStoreIsHeard) {
  const TimeByDistance detection_times{{}, kSecond, kSecond};
  FailureDetector detector(1, {kDiskWitness}, detection_times, 0);
  pb::PeerMessage::Heartbeat echo;
  echo.set_sequence(1);
  ASSERT_TRUE(detector.heard(kDiskWitness, Incarnation{5} << 32, echo, 0));
  echo.set_sequence(2);
  EXPECT_TRUE(detector.heard(kDiskWitness, Incarnation{1} << 32, echo, 0));
}

TEST(FailureDetector, ANewNodeHasTheWholeDetectionTimeAfterItHasJoined) {
  const TimeByDistance detection_times{{}, kSecond, kSecond};
  FailureDetector detector(1, {2, 3}, detection_times, 0);
  pb::PeerMessage::Heartbeat beat;
  beat.set_sequence(1);
  ASSERT_TRUE(detector.heard(3, Incarnation{1} << 32, beat, 0));
  detector.joined(2, 5 * kSecond);
  detector.joined(3, 5 * kSecond);
  EXPECT_FALSE(detector.calls_silent(1, 2, 5900 * kMillisecond));
  EXPECT_TRUE(detector.calls_silent(1, 2, 6100 * kMillisecond));
  EXPECT_TRUE(detector.calls_silent(1, 3, 5100 * kMillisecond));
}

TEST(QuorumView, OneAloneHasNone) {
  const QuorumView view = of_three([](NodeId node) { return node == 1; });
  EXPECT_FALSE(view.has_votes());
  EXPECT_EQ(view.may_fail(), 0u);
  for (const QuorumView::Seat& node : view.seats) EXPECT_FALSE(node.is_needed);
}

}  // namespace
}  // namespace failsim
