// A node under maintenance, as people type it.
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class Maintenance : public ClusterTest {
 protected:
  void SetUp() override {
    ClusterTest::SetUp();
    up("");
    object("vm create web --memory 16MiB --working-set 4MiB --owner node-1 --start");
    wait_for_counter_above("web", 0);
    boot_ = boot_id("web");
  }

  std::uint64_t boot_ = 0;
};

TEST_F(Maintenance, ANodeIsEmptiedAndTakesItsVmBack) {
  const json::object node = object("node pause node-1 --drain");
  EXPECT_NE(owner("web"), "node-1");
  EXPECT_EQ(boot_id("web"), boot_) << "it was migrated live";
  EXPECT_EQ(enum_name_in(node, "state"), "Paused");
  EXPECT_EQ(enum_name_in(object_in(node, "drain"), "status"), "Completed");
  expect_refused("migrate web --to node-1", 1, Code::kNodePaused);
  EXPECT_EQ(run("node resume node-1 --failback immediate").exit, 0);
  EXPECT_TRUE(until([&] { return owner("web") == "node-1"; }));
}

TEST_F(Maintenance, ANodeThatIsStoppedMovesItsVmsAwayFirst) {
  ASSERT_EQ(run("node stop node-1").exit, 0);
  EXPECT_NE(owner("web"), "node-1");
  EXPECT_EQ(boot_id("web"), boot_);
  ASSERT_EQ(run("node start node-1").exit, 0);
  EXPECT_EQ(enum_name_in(object("node show node-1"), "state"), "Up");
}

TEST_F(Maintenance, AVmMovesWithoutRunning) {
  const json::object quick = object("migrate web --to node-2 --type quick");
  EXPECT_EQ(text_in(quick, "owner_node"), "node-2");
  EXPECT_EQ(enum_name_in(quick, "state"), "Running");
  ASSERT_EQ(run("vm turn-off web").exit, 0);
  expect_refused("migrate web --to node-3", 1, Code::kInvalidState);
  EXPECT_EQ(text_in(object("migrate web --to node-3 --type quick"), "owner_node"), "node-3");
}

}  // namespace
}  // namespace failsim::test
