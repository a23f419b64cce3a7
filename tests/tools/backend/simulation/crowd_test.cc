// A cluster as large as it may be.

#include <gtest/gtest.h>

#include "tests/tools/backend/simulation/story.h"
#include "tools/backend/simulation/world.h"

namespace failsim::sim {
namespace {

// 64 nodes that hear each other: the whole mesh of heartbeats, one leader, everybody Up.
TEST(Crowd, SixtyFourNodesFormACluster) {
  WorldConfig config;
  config.nodes = 64;
  World world(config);
  world.start_all();
  world.run_until(5 * kSecond);
  const NodeId leader = world.member(1).leader();
  ASSERT_NE(leader, kNoNode);
  for (const NodeId node : world.nodes()) {
    EXPECT_EQ(world.member(node).leader(), leader);
    EXPECT_EQ(world.member(leader).state().node(node)->state(), pb::NODE_UP);
  }
  EXPECT_TRUE(world.checker().violations().empty());
}

class CrowdStory : public Story {};

TEST_F(CrowdStory, SixteenThatAreLostAtOnceAreOneViewAndOnePlan) {
  WorldConfig config;
  config.nodes = 64;
  begin(config);
  const NodeId first = leader() <= 16 ? 17 : 1;
  // Started one by one, so that their heartbeats and leases are not in step.
  for (NodeId node = first; node < first + 16; ++node) {
    world().kill(node);
    world().start(node);
    pass(17 * kMillisecond);
  }
  pass(kSecond);
  for (NodeId node = first; node < first + 16; ++node) run_vm("of-" + node_name(node), node);
  const raft::Raft& log = world().member(leader()).log();
  const Index before = log.last_index();
  for (NodeId node = first; node < first + 16; ++node) world().power_off(node);
  pass(4 * kSecond);

  std::map<Duration, int> views;  // how many nodes were called Down at a time
  std::vector<int> plans;         // how many VMs each has placed
  for (Index index = before + 1; index <= log.last_index(); ++index) {
    pb::Command command;
    ASSERT_TRUE(command.ParseFromString(log.entry(index)->command()));
    if (command.has_node_down()) ++views[command.cluster_time_ns()];
    if (command.has_failover()) plans.push_back(command.failover().assignments_size());
  }
  ASSERT_EQ(views.size(), 1u);
  EXPECT_EQ(views.begin()->second, 16);
  EXPECT_EQ(plans, std::vector<int>{16});
}

}  // namespace
}  // namespace failsim::sim
