// What people are told of votes and of nodes in trouble, and what they can do about it.
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class Quorum : public QuickDetectionTest {};

TEST_F(Quorum, OfTwoNodesNoneMayFail) {
  up("-n 2");
  const json::object quorum = object("quorum show");
  EXPECT_EQ(number_in(quorum, "votes_needed"), 2u);
  EXPECT_EQ(number_in(quorum, "may_fail"), 0u);
  expect_refused("node stop node-2", 1, Code::kInvalidState);
  ASSERT_EQ(run("node stop node-2 --force").exit, 0);
  expect_refused("property set cluster Description gone", 106, Code::kNoQuorum);
  EXPECT_FALSE(flag_in(object("quorum show"), "quorum"));
  const Outcome why = run_text("explain quorum");
  EXPECT_NE(why.out.find("Not running: node-2."), std::string::npos) << why.out;
  EXPECT_EQ(run_text("whatif --require volume").exit, 1);
  EXPECT_EQ(run("node start node-2").exit, 0);
}

// As Windows Server documents it; where that says 50/50 both outcomes occur.
TEST_F(Quorum, TheTableOfWhatIsSurvived) {
  std::vector<std::string> rows;
  for (const json::value& row : array("quorum table")) {
    std::string& text = rows.emplace_back(cli::plain_in(row.as_object(), "nodes"));
    if (flag_in(row.as_object(), "witness")) text += "+";
    for (const char* failure : {"one", "then_another", "two_at_once"}) {
      const json::object& cell = object_in(row.as_object(), failure);
      const std::uint64_t survived = number_in(cell, "survived");
      text += " " + std::to_string(survived) + "/" + cli::plain_in(cell, "runs");
    }
  }
  EXPECT_EQ(rows, (std::vector<std::string>{"2 1/2 0/2 0/1", "2+ 2/2 0/2 0/1", "3 3/3 3/6 0/3",
                                            "3+ 3/3 6/6 0/3", "4 4/4 12/12 3/6", "4+ 4/4 12/12 6/6",
                                            "5 5/5 20/20 10/10"}));
}

TEST_F(Quorum, ANodeThatFailsTooOftenIsLetInAgain) {
  up("");
  object("property set cluster QuarantineThreshold 1");
  // While there is no leader nobody can say that it may not join.
  const std::string node = leader() == "node-3" ? "node-2" : "node-3";
  ASSERT_EQ(run("node kill " + node).exit, 0);
  expect_refused("node start " + node, 1, Code::kNodeNotAvailable);
  EXPECT_EQ(enum_name_in(object("node show " + node), "status_information"), "Quarantined");
  EXPECT_EQ(run("node start --clear-quarantine " + node).exit, 0);
  EXPECT_EQ(enum_name_in(object("node show " + node), "state"), "Up");
}

TEST_F(Quorum, AProfileHasTheDefaultsOfItsRelease) {
  ASSERT_EQ(run("up --detach --profile 2019").exit, 0);
  EXPECT_EQ(number_in(object("property get cluster SameSubnetThreshold"), "value"), 20u);
  EXPECT_EQ(number_in(object("property get cluster ResiliencyDefaultPeriod"), "value"), 240u);
  EXPECT_EQ(text_in(object("status"), "profile"), "2019");
  object("property set cluster ClusterGroupWaitDelay 1");
  object("reset");
  EXPECT_EQ(number_in(object("property get cluster ClusterGroupWaitDelay"), "value"), 120u);
}

TEST_F(Quorum, ANodeLogsTheLossOfQuorumByItself) {
  ASSERT_EQ(run("up --detach --set SameSubnetDelay=250 --set SameSubnetThreshold=8").exit, 0);
  const auto has_logged = [this](const std::string& node, const std::string& id) {
    return run("events --level critical --node " + node).out.find("\"event_id\":" + id) !=
           std::string::npos;
  };
  object("node kill node-3");
  ASSERT_TRUE(poll_until_true([&] { return has_logged("node-1", "1135"); }));
  object("node kill node-2");
  EXPECT_TRUE(poll_until_true([&] { return has_logged("node-1", "1177"); }));
  EXPECT_FALSE(has_logged("node-3", "1135"));
  EXPECT_FALSE(has_logged("node-3", "1177"));
}

TEST_F(Quorum, AResetLeavesIsolationAndDynamicQuorumOff) {
  ASSERT_EQ(run("up --detach").exit, 0);
  object("property set cluster ResiliencyDefaultPeriod 30");
  object("property set cluster DynamicQuorum 1");
  object("reset");
  EXPECT_EQ(number_in(object("property get cluster ResiliencyDefaultPeriod"), "value"), 0u);
  EXPECT_FALSE(flag_in(object("quorum show"), "is_dynamic"));
}

TEST_F(Quorum, AnOrderlyDownLeavesOutANodeThatHasJustStopped) {
  ASSERT_EQ(run("up --detach").exit, 0);
  object("vm create web --memory 16MiB --owner node-2 --start");
  object("node stop node-2");
  ASSERT_EQ(run("down --offline").exit, 0);
  ASSERT_EQ(run("up --detach").exit, 0);
  EXPECT_TRUE(until([&] { return enum_name_in(vm("web"), "state") == "Running"; }));
  EXPECT_EQ(number_in(vm("web"), "boots"), 1u);
}

TEST_F(Quorum, AnOrderlyDownSavesTheVmsAndUpRestoresThem) {
  ASSERT_EQ(run("up --detach").exit, 0);
  object("vm create web --memory 16MiB --owner node-2 --start");
  object("vm create db --memory 16MiB --owner node-3 --start");
  object("property set vm/db OfflineAction 0");
  ASSERT_EQ(run("down --offline").exit, 0);
  ASSERT_EQ(run("up --detach").exit, 0);
  for (const char* name : {"web", "db"}) {
    EXPECT_TRUE(until([&] { return enum_name_in(vm(name), "state") == "Running"; })) << name;
  }
  EXPECT_EQ(owner("web"), "node-2");
  EXPECT_EQ(owner("db"), "node-3");
  EXPECT_EQ(number_in(vm("web"), "boots"), 1u);
  EXPECT_EQ(number_in(vm("db"), "boots"), 2u);
}

}  // namespace
}  // namespace failsim::test
