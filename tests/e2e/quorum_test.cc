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
}

}  // namespace
}  // namespace failsim::test
