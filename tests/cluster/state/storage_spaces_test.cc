#include "cluster/state/storage_spaces.h"

#include <random>

#include "cluster/state/volumes.h"
#include "tests/cluster/state/commanded_cluster.h"

namespace failsim {
namespace {

class StorageSpaces : public CommandedCluster {
 protected:
  void form(NodeId nodes, const std::string& resiliency = "0") {
    state = ClusterState::born(formed_of(nodes, 1000 * kMebibyte));
    set(ObjectKind::kCluster, "", "S2DEnabled", "1");
    for (NodeId id = 1; id <= nodes; ++id) join(id);
    if (resiliency != "0") set(ObjectKind::kVolume, "Volume1", "Resiliency", resiliency);
  }

  void join(NodeId id) {
    pb::Command command;
    command.mutable_node_joined()->set_node(id);
    command.mutable_node_joined()->set_store_id(state.node(id)->store_id());
    command.mutable_node_joined()->set_incarnation(state.node(id)->incarnation() + 1);
    perform(command);
  }

  void lose(NodeId id) {
    pb::Command command;
    command.mutable_node_down()->set_node(id);
    command.mutable_node_down()->set_incarnation(state.node(id)->incarnation());
    command.mutable_node_down()->set_fenced(true);
    perform(command);
  }

  void evict(NodeId id) {
    pb::Command command;
    command.mutable_change_seat()->set_member(id);
    command.mutable_change_seat()->set_to(pb::SEAT_NONE);
    perform(command);
  }

  void pass(Duration time) {
    now += time;
    pb::Command command;
    command.mutable_turns()->add_volumes("Volume1");
    perform(command);
  }

  void act_at_random(std::mt19937& random) {
    const auto id = static_cast<NodeId>(1 + (random() % state.last_node()));
    const std::string node = node_name(id);
    if (state.node(id)->evicted()) return;
    const auto action = random() % 20;
    if (action < 4)
      lose(id);
    else if (action < 9)
      join(id);
    else if (action < 11)
      ask(request_of("node pause " + node + " --drain"));
    else if (action < 13)
      ask(request_of("node resume " + node));
    else if (action < 15)
      set(ObjectKind::kNode, node, "StorageMaintenanceMode", std::to_string(random() % 2));
    else if (action < 16)
      set(ObjectKind::kVolume, "Volume1", "Resiliency", std::to_string(random() % 6));
    else if (action < 17 && id != 1)
      evict(id);
    else
      pass(20 * kSecond);
  }

  std::string health() const { return shown("volume", "Volume1", "health"); }
  bool is_online() const {
    return volume_named(state, "Volume1").state() != pb::VOLUME_UNAVAILABLE;
  }
};

// The numbers are those of Microsoft's pages on fault tolerance and on pool quorum.
TEST_F(StorageSpaces, OneLossTooManyTakesTheVolumeOffline) {
  const std::tuple<NodeId, const char*, NodeId> cases[] = {{2, "0", 1}, {3, "0", 1}, {4, "0", 2},
                                                           {8, "0", 2}, {8, "1", 0}, {8, "2", 1},
                                                           {8, "4", 1}, {4, "5", 2}, {8, "5", 2}};
  for (const auto& [nodes, resiliency, survived] : cases) {
    SCOPED_TRACE(std::to_string(nodes) + " nodes, Resiliency " + resiliency);
    form(nodes, resiliency);
    EXPECT_EQ(health(), "Healthy");
    for (NodeId id = 1; id <= survived; ++id) lose(id);
    EXPECT_TRUE(is_online());
    lose(nodes);
    EXPECT_FALSE(is_online());
    join(nodes);
    EXPECT_TRUE(is_online());
  }
}

TEST_F(StorageSpaces, ARepairTakesLongerAfterALongerAbsence) {
  form(3);
  for (const auto& [away, takes] :
       {std::pair(Duration{0}, 30), {kHour, 390}, {100 * kHour, 8670}}) {
    lose(3);
    pass(away);
    EXPECT_EQ(health(), "Degraded");
    join(3);
    pass((takes * kSecond) - 1);
    EXPECT_EQ(health(), "Repairing");
    pass(1);
    EXPECT_EQ(health(), "Healthy");
  }
}

TEST_F(StorageSpaces, CopiesCountOnlyOnceTheyAreRepaired) {
  form(4, "2");
  lose(1);
  join(1);
  lose(2);
  pass(kHour);
  EXPECT_FALSE(is_online());
  EXPECT_EQ(shown("volume", "Volume1", "missing_copies"),
            "node-1 is not repaired yet and node-2 is Down");
  join(2);
  EXPECT_TRUE(is_online());
  EXPECT_EQ(shown("volume", "Volume1", "missing_copies"), "node-1 is not repaired yet");
}

TEST_F(StorageSpaces, ADrainIsRefusedUntilTheRepairHasEnded) {
  form(4);
  set(ObjectKind::kNode, "node-1", "StorageMaintenanceMode", "1");
  run("node pause node-1 --drain");
  set(ObjectKind::kNode, "node-1", "StorageMaintenanceMode", "0");
  expect_refused("node pause node-2 --drain", Code::kSpaceDegraded);
  run("node resume node-1");
  expect_refused("node pause node-1 --drain --force", Code::kSpaceDegraded);
  pass(30 * kSecond);
  run("node pause node-2 --drain");
}

TEST_F(StorageSpaces, AnOfflineVolumeMissesNoWrites) {
  form(3);
  run("volume offline Volume1");
  lose(3);
  join(3);
  run("volume online Volume1");
  EXPECT_EQ(health(), "Healthy");
}

TEST_F(StorageSpaces, AResiliencyNeedsEnoughNodes) {
  form(3);
  EXPECT_EQ(set(ObjectKind::kVolume, "Volume1", "Resiliency", "5").message(),
            "DualParity needs 4 nodes, and the cluster has 3.");
}

TEST_F(StorageSpaces, DisablingThePoolReturnsTheVolume) {
  form(3, "1");
  lose(3);
  set(ObjectKind::kCluster, "", "S2DEnabled", "0");
  EXPECT_TRUE(is_online());
}

TEST_F(StorageSpaces, TheVolumeRecoversFromAnyHistory) {
  for (unsigned seed = 0; seed < 150; ++seed) {
    std::mt19937 random(seed);
    form(2 + (seed % 5));
    for (int i = 0; i < 30; ++i) act_at_random(random);
    for (const auto& [id, node] : SharedMap(state.nodes())) {
      join(id);
      ask(request_of("node resume " + node->name()));
      set(ObjectKind::kNode, node->name(), "StorageMaintenanceMode", "0");
    }
    pass(kHour);
    EXPECT_EQ(health(), "Healthy") << seed;
    EXPECT_TRUE(is_online()) << seed;
  }
}

}  // namespace
}  // namespace failsim
