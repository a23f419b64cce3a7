// What people ran into who used a cluster, each with the smallest thing that shows it.
#include <csignal>

#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

using FoundInUse = QuickDetectionTest;

// One node's view is not the cluster's.
TEST_F(FoundInUse, WhileANodeIsCutOffStatusShowsWhatTheMajoritySees) {
  up();
  object("fault inject isolate node-1 --for 60s");
  wait_for_node("node-1", "Down");
  const json::object status = object("status");
  EXPECT_TRUE(flag_in(status, "quorum"));
  EXPECT_NE(text_in(status, "leader"), "node-1");
  EXPECT_NE(text_in(status, "leader"), "");
}

// What was so before the quorum was lost is not what is so.
TEST_F(FoundInUse, WithoutAQuorumADeadNodeIsNotShownAsUp) {
  up();
  ASSERT_EQ(run("node kill node-1").exit, 0);
  ASSERT_EQ(run("node kill node-2").exit, 0);
  expect_refused("property set cluster Description x", 106, Code::kNoQuorum);
  const json::object status = object("status");
  EXPECT_FALSE(flag_in(status, "quorum"));
  for (const json::value& node : cli::array_in(status, "nodes")) {
    const json::object& row = node.as_object();
    if (text_in(row, "name") == "node-3") continue;
    EXPECT_EQ(enum_name_in(row, "state"), "Down");
  }
}

TEST_F(FoundInUse, MovingAVmToWhereItIsIsDone) {
  up();
  object("vm create web --memory 16MiB --owner node-1 --start");
  const Outcome moved = run_text("migrate web --to node-1");
  EXPECT_EQ(moved.exit, 0) << moved.err;
  EXPECT_EQ(moved.out, "web is on node-1.\n");
}

TEST_F(FoundInUse, ANodeThatWasKilledCanBeStartedAtOnce) {
  up();
  for (int i = 0; i < 5; ++i) {
    ASSERT_EQ(run("node kill node-1").exit, 0);
    const Outcome started = run("node start node-1 --no-wait");
    EXPECT_EQ(started.exit, 0) << started.err;
  }
}

TEST_F(FoundInUse, AnUpThatWasKilledCanBeTypedAgain) {
  for (int i = 0; i < 5; ++i) {
    const std::unique_ptr<Program> launcher = begin("up --detach");
    ::kill(launcher->pid(), SIGKILL);
    launcher->wait();
    const Outcome again = run("up --detach");
    EXPECT_EQ(again.exit, 0) << again.err;
    EXPECT_EQ(run("down --purge").exit, 0);
  }
}

// The lines after "Next:" are there to be pasted. Of two clusters they name theirs.
TEST_F(FoundInUse, AFolderWithASpaceIsQuotedInWhatIsToBeTypedNext) {
  up("--name other");
  const std::string folder = (base_ / "my cluster").string();
  const Outcome started = run_program({FAILSIM_PROGRAM, "up", "--detach", "--dir", folder});
  EXPECT_EQ(started.exit, 0) << started.err;
  const std::string told = started.out + started.err;
  EXPECT_NE(told.find("'" + folder + "'"), std::string::npos) << told;
  EXPECT_EQ(run_program({FAILSIM_PROGRAM, "down", "--dir", folder}).exit, 0);
}

}  // namespace
}  // namespace failsim::test
