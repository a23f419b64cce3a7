#include "cluster/state/votes.h"

#include <gtest/gtest.h>

#include "cluster/apply/apply.h"
#include "cluster/base/random.h"
#include "cluster/raft/voters.h"
#include "tests/cluster/formed_cluster.h"
#include "tools/check/invariants/membership.h"

namespace failsim {
namespace {

// Node 1 is Up, votes and may; all else is drawn.
ClusterState any_seats(Random& random) {
  const auto nodes = static_cast<NodeId>(1 + random.below(9));
  const auto any = [&random](std::uint32_t below) {
    return Value::dword(static_cast<std::uint32_t>(random.below(below)));
  };
  ClusterState state = ClusterState::born(formed_of(nodes, 1 << 20));
  for (NodeId id = 1; id <= nodes; ++id) {
    pb::Node node = *state.node(id);
    node.set_state(id == 1 || random.below(4) != 0 ? pb::NODE_UP : pb::NODE_DOWN);
    node.set_paused(random.below(6) == 0);
    if (id != 1) node.set_seat(static_cast<pb::Seat>(random.below(3)));
    if (id % 2 == 0) state.put_property(ObjectKind::kNode, node.name(), "NodeWeight", any(2));
    state.put(node);
  }
  state.put_property(ObjectKind::kCluster, "", "DynamicQuorum", any(2));
  state.put_property(ObjectKind::kCluster, "", "LowerQuorumPriorityNodeId", any(nodes + 1));
  pb::Cluster cluster = state.cluster();
  cluster.set_witness(member_of(static_cast<pb::Witness>(random.below(3))));
  cluster.set_seated_witness(member_of(static_cast<pb::Witness>(random.below(3))));
  cluster.set_witness_votes(cluster.seated_witness() != kNoNode && random.below(2) == 0);
  state.put(cluster);
  return state;
}

TEST(Votes, ComeToRestAndNoStepLosesTheQuorum) {
  int clusters = 0;
  for (std::uint64_t seed = 1; seed <= 1000; ++seed) {
    Random random(seed);
    ClusterState state = any_seats(random);
    const bool witness_answers = random.below(4) != 0;
    const auto answers = [&](NodeId member) {
      return is_witness(member) ? witness_answers : state.node(member)->state() == pb::NODE_UP;
    };
    const auto contact = [&](NodeId member) {
      return answers(member) ? raft::Contact::kCaughtUp : raft::Contact::kSilent;
    };
    if (!raft::is_quorum(voters_of(state), answers)) continue;
    ++clusters;
    Index steps = 0;
    while (const auto change = next_seat_change(state, contact)) {
      pb::Command command;
      *command.mutable_change_seat() = *change;
      apply(state, command, ++steps);
      ASSERT_TRUE(raft::is_quorum(voters_of(state), answers)) << seed;
      ASSERT_LE(steps, 2 * state.nodes().size() + 6) << seed;
    }
    EXPECT_TRUE(!has_dynamic_quorum(state) || voters_of(state).size() % 2 == 1) << seed;
  }
  EXPECT_GT(clusters, 500);
}

TEST(Votes, QuorumNeverDependsOnANodeThatHasJustReturned) {
  for (const NodeId returned : {2u, 3u}) {
    ClusterState state = ClusterState::born(formed_of(3, 1 << 20));
    state.put_property(ObjectKind::kCluster, "", "DynamicQuorum", Value::dword(1));
    for (NodeId id = 1; id <= 3; ++id) {
      pb::Node node = *state.node(id);
      node.set_state(pb::NODE_UP);
      node.set_seat(id == 1 ? pb::SEAT_VOTES : pb::SEAT_LEARNS);
      node.set_changed_ns(id == returned ? 300 * kSecond : kSecond);
      state.put(node);
    }
    const auto contact = [](NodeId) { return raft::Contact::kCaughtUp; };
    Index steps = 0;
    while (const auto change = next_seat_change(state, contact)) {
      pb::Command command;
      *command.mutable_change_seat() = *change;
      apply(state, command, ++steps);
      ASSERT_TRUE(raft::is_quorum(voters_of(state), [&](NodeId id) { return id != returned; }));
    }
    EXPECT_EQ(voters_of(state).size(), 3u);
  }
}

TEST(Votes, TwoAtOnceOrOneTooEarlyBreakS34) {
  invariants::VoteChanges changes;
  invariants::Findings findings;
  changes.formed({1, 2, 3});
  changes.changed(1, {1, 2, 3, 4}, false, findings);
  EXPECT_EQ(findings.violations().size(), 0u);
  changes.changed(1, {1, 2, 3, kShareWitness}, false, findings);
  EXPECT_EQ(findings.violations().size(), 1u);
  changes.changed(1, {1, 2, kShareWitness}, true, findings);
  EXPECT_EQ(findings.violations().size(), 2u);
}

}  // namespace
}  // namespace failsim
