// Nodes that are isolated or in quarantine, as the state has them.
#include "cluster/state/node_trouble.h"

#include "tests/cluster/state/small_cluster.h"

namespace failsim {
namespace {

class NodeTrouble : public SmallCluster {
 protected:
  void down(NodeId node, bool fenced, bool left = false) {
    pb::Command command;
    pb::Command::NodeDown& down = *command.mutable_node_down();
    down.set_node(node);
    down.set_incarnation(state.node(node)->incarnation());
    down.set_fenced(fenced);
    down.set_left(left);
    EXPECT_FALSE(perform(command).refused_by_guard);
  }
  bool join(NodeId node) {
    pb::Command command;
    pb::Command::NodeJoined& joined = *command.mutable_node_joined();
    joined.set_node(node);
    joined.set_store_id(state.node(node)->store_id());
    joined.set_incarnation(state.node(node)->incarnation() + 1);
    return !perform(command).refused_by_guard;
  }
  bool fail(NodeId node) {
    down(node, true);
    return join(node);
  }
  void set(const std::string& name, std::uint32_t value) {
    state.put_property(ObjectKind::kCluster, "", name, Value::dword(value));
  }
  std::uint64_t status(NodeId node) const {
    return state.property(ObjectKind::kNode, node_name(node), "StatusInformation").number();
  }
};

TEST_F(NodeTrouble, NothingIsIsolatedOrInQuarantineUntilSomebodySetsIt) {
  down(2, false);
  EXPECT_EQ(status(2), 0u);
  EXPECT_EQ(state.lease_length(), state.detection_time());
  for (int i = 0; i < 5; ++i) EXPECT_TRUE(fail(3));
}

TEST_F(NodeTrouble, ANodeThatIsOnlySilentIsIsolated) {
  set("ResiliencyDefaultPeriod", 240);
  EXPECT_EQ(state.lease_length(), state.detection_time() + 240 * kSecond);
  down(2, false);
  EXPECT_EQ(status(2), kNodeIsolated);
  down(2, true);
  EXPECT_EQ(status(2), 0u) << "its process is dead";
  down(3, true);
  EXPECT_EQ(status(3), 0u);
}

TEST_F(NodeTrouble, LevelOneIsolatesNobody) {
  set("ResiliencyDefaultPeriod", 240);
  set("ResiliencyLevel", 1);
  EXPECT_EQ(state.lease_length(), state.detection_time());
}

TEST_F(NodeTrouble, TheThirdFailureWithinAnHourIsOneTooMany) {
  set("QuarantineThreshold", 3);
  EXPECT_TRUE(fail(2));
  EXPECT_TRUE(fail(2));
  EXPECT_FALSE(fail(2));
  EXPECT_EQ(status(2), kNodeQuarantined);
}

TEST_F(NodeTrouble, WhoWasAskedToStopHasNotFailed) {
  set("QuarantineThreshold", 1);
  down(2, true, true);
  EXPECT_TRUE(join(2));
  EXPECT_FALSE(fail(2));
}

TEST_F(NodeTrouble, AFailureThatNobodyNoticedCountsAsWell) {
  set("QuarantineThreshold", 2);
  EXPECT_TRUE(join(2));
  EXPECT_EQ(state.node(2)->state(), pb::NODE_UP);
  EXPECT_TRUE(join(2)) << "it is not refused, and leads to another end";
  EXPECT_EQ(state.node(2)->state(), pb::NODE_DOWN);
  EXPECT_EQ(status(2), kNodeQuarantined);
}

}  // namespace
}  // namespace failsim
