// Nodes and witnesses that come and go as processes, and clusters that have lost too much.
#include "tests/e2e/running_cluster.h"
#include "tools/backend/client/nodes.h"

namespace failsim::test {
namespace {

class Membership : public QuickDetectionTest {
 protected:
  // Those that vote, are there, and have a leader.
  bool comes_to_votes(std::uint64_t votes) {
    return poll_until_true([&] {
      const json::object quorum = object("quorum show");
      return number_in(quorum, "votes") == votes && number_in(quorum, "votes_present") == votes &&
             flag_in(quorum, "quorum");
    });
  }
  std::string described() { return text_in(object("property get cluster Description"), "value"); }
};

TEST_F(Membership, AClusterOutlivesAllNodesThatItWasFormedWith) {
  up("-n 1");
  object("vm create web --memory 16MiB --start");
  EXPECT_EQ(text_in(object("node add"), "name"), "node-2");
  expect_refused("node add node-2", exit_code(Code::kNodeExists), Code::kNodeExists);
  object("vm create local --memory 16MiB --owner node-1 --unclustered");
  expect_refused("node evict node-1", 1, Code::kNotEmpty);
  ASSERT_EQ(run("vm delete local").exit, 0);
  object("node pause node-1 --drain");
  object("node evict node-1");
  expect_refused("node start node-1", 105, Code::kNodeNotFound);
  expect_refused("node evict node-2", 1, Code::kInvalidState);
  ASSERT_EQ(run("down").exit, 0);
  ASSERT_EQ(run("up --detach").exit, 0);
  EXPECT_EQ(array("node list").size(), 1u);
  EXPECT_EQ(wait_for_restart_elsewhere("web", "node-1"), "node-2");
}

TEST_F(Membership, WhatIsAskedOverHttpTheLauncherFollows) {
  up("-n 2");
  client().write("POST", "/v1/nodes", {{"name", "node-3"}});
  ASSERT_EQ(run("node start node-3").exit, 0);
  ASSERT_TRUE(comes_to_votes(3));
  client().write("DELETE", "/v1/nodes/node-1");
  EXPECT_TRUE(poll_until_true([&] { return cluster().is_evicted(1); }));
  EXPECT_TRUE(comes_to_votes(2));
}

TEST_F(Membership, TwoOfThreeDirectoriesAreLost) {
  up("");
  object("property set cluster Description kept");
  const std::string survivor = leader();
  ASSERT_EQ(run("down").exit, 0);
  std::vector<std::string> lost = {"node-1", "node-2", "node-3"};
  std::erase(lost, survivor);
  for (const std::string& node : lost) cli::fs::remove_all(directory_ / node);
  ASSERT_EQ(run("up --detach --without " + lost[0] + " --without " + lost[1]).exit, 0);
  const std::string way_out = "node start " + survivor + " --force-quorum";
  EXPECT_NE(run_text("explain quorum").out.find(way_out), std::string::npos);
  ASSERT_EQ(run(way_out).exit, 0);
  EXPECT_TRUE(flag_in(object("quorum show"), "is_forced"));
  for (const std::string& node : lost) object("node evict " + node);
  object("node add");
  EXPECT_TRUE(comes_to_votes(2));
  EXPECT_FALSE(flag_in(object("quorum show"), "is_forced"));
  EXPECT_EQ(described(), "kept");
}

TEST_F(Membership, TheWitnessNamesTheEntryThatANodeLacks) {
  up("-n 2");
  object("quorum set --witness share");
  ASSERT_TRUE(comes_to_votes(3));
  ASSERT_EQ(run("node kill node-2").exit, 0);
  ASSERT_TRUE(
      poll_until_true([&] { return run("property set cluster Description newer").exit == 0; }));
  EXPECT_TRUE(poll_until_true([&] { return number_in(object("quorum show"), "copies") == 1; }));
  ASSERT_EQ(run("node kill node-1").exit, 0);
  ASSERT_EQ(run("node start node-2").exit, 0);
  EXPECT_TRUE(poll_until_true([&] {
    return run_text("explain quorum").out.find("node-2 has an outdated cluster database") !=
           std::string::npos;
  }));
  ASSERT_EQ(run("node start node-1").exit, 0);
  ASSERT_TRUE(comes_to_votes(3));
  EXPECT_EQ(described(), "newer");
}

TEST_F(Membership, AWitnessThatHasLostItsStoreLearnsAnew) {
  up("-n 2");
  object("quorum set --witness disk");
  ASSERT_TRUE(comes_to_votes(3));
  ASSERT_EQ(run("node kill disk-witness").exit, 0);
  cli::fs::remove_all(cluster().node(kDiskWitness));
  ASSERT_TRUE(comes_to_votes(2));
  ASSERT_EQ(run("node start disk-witness").exit, 0);
  EXPECT_TRUE(comes_to_votes(3));
  EXPECT_TRUE(is_null_in(object("quorum set --witness none"), "witness"));
  EXPECT_EQ(cluster().members(), (std::vector<NodeId>{1, 2}));
}

TEST_F(Membership, AProgramThatIsInstalledAnewTakesOverWhileTheVmRuns) {
  const auto install = [this] {
    for (const char* name : {"failsim", "failsim-node"}) {
      cli::fs::remove(base_ / name);
      cli::fs::copy_file(cli::fs::path(FAILSIM_PROGRAM).replace_filename(name), base_ / name);
    }
  };
  const auto installed = [this](const std::string& line) {
    std::vector<std::string> words = split("--output json " + line);
    words.insert(words.begin(), {(base_ / "failsim").string(), "--dir", directory_.string()});
    return run_program(words);
  };
  install();
  ASSERT_EQ(installed("up --detach -n 2").exit, 0);
  object("vm create web --memory 16MiB --start");
  const std::uint64_t boot = boot_id("web");
  install();
  expect_refused("upgrade", 1, Code::kInvalidState);  // by a program that lies elsewhere
  EXPECT_EQ(installed("upgrade").exit, 1) << "two nodes need each other";
  object("quorum set --witness disk");
  for (const std::size_t outdated : {2u, 0u}) {
    const Outcome upgrade = installed("upgrade");
    ASSERT_EQ(upgrade.exit, 0) << upgrade.err;
    EXPECT_EQ(cli::array_in(cli::parse_object(upgrade.out).value(), "upgraded").size(), outdated);
  }
  EXPECT_EQ(boot_id("web"), boot);
}

TEST_F(Membership, ANodeThatIsAddedHasASiteAndAnInterfaceThatCanFail) {
  up("-n 2 --sites 2 --networks 2 --set CrossSiteDelay=250 --set CrossSiteThreshold=6");
  EXPECT_EQ(text_in(object("node add"), "site"), "site-1");
  EXPECT_NE(run("fault inject isolate site-2 network=3").exit, 0);
  object("fault inject isolate site-2 network=2");
  EXPECT_TRUE(until([this] {
    const json::array interfaces =
        cli::array_in(array("network list").at(1).as_object(), "interfaces");
    return enum_name_in(interfaces.at(1).as_object(), "state") == "Failed";
  }));
}

TEST_F(Membership, ABackupBringsADeletedVmBackOnEveryNode) {
  up("");
  const std::string file = (base_ / "a backup").string();
  object("vm create web --memory 16MiB --start");
  ASSERT_EQ(run(std::vector<std::string>{"backup", file}).exit, 0);
  object("vm turn-off web");
  ASSERT_EQ(run("vm delete web").exit, 0);
  ASSERT_EQ(run(std::vector<std::string>{"restore", file}).exit, 0);
  ASSERT_TRUE(comes_to_votes(3));
  ASSERT_EQ(run("node kill node-1").exit, 0);
  EXPECT_NE(wait_for_restart_elsewhere("web", "node-1"), "");

  cli::fs::resize_file(file, cli::fs::file_size(file) - 1);
  const Outcome cut = run(std::vector<std::string>{"restore", file});
  EXPECT_NE(cut.exit, 0);
  EXPECT_NE((cut.out + cut.err).find("not a complete backup"), std::string::npos) << cut.err;
}

}  // namespace
}  // namespace failsim::test
