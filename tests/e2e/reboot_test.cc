// Computers that shut down and boot, and Cluster services that stop without them.
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class RebootTest : public ClusterTest {
 protected:
  void succeed(const std::string& words) {
    const Outcome outcome = run(words);
    EXPECT_EQ(outcome.exit, 0) << words << ": " << outcome.err;
  }
  std::uint64_t await(const std::string& condition) {
    return number_in(object("wait --timeout 100s " + condition), "waited_ms");
  }
  json::value computer(std::size_t node) {
    return client().get("/v1/computers").at("computers").at(node - 1);
  }
  json::value setting(const std::string& name) {
    return object("property get cluster " + name).at("value");
  }
};

class Reboots : public RebootTest, public testing::WithParamInterface<std::string> {
 protected:
  void start(const std::string& words = "") {
    up("--on " + GetParam() + " " + words);
    succeed("vm create web --modelled --memory 16MiB --owner node-2 --start");
    succeed("vm create local --modelled --memory 16MiB --owner node-2 --unclustered --start");
  }
};

TEST_P(Reboots, ARestartDrainsTheNodeAndSavesItsOwnVm) {
  start("--set RebootTime=500");
  for (const std::string options : {"", " --no-wait"}) {
    const json::value booted = computer(2).at("booted");
    succeed("migrate web --to node-2");
    succeed("node restart node-2" + options);
    await(
        "node(node-2).computer == On and node(node-2).service == Running and vm(local).executing");
    EXPECT_NE(computer(2).at("booted"), booted);
    await("vm(web).boot == 1 and vm(local).boot == 1 and node(node-2).state == Up");
  }
}

TEST_P(Reboots, TheComputerAndItsOwnVmOutliveTheService) {
  start();
  const json::value booted = computer(2).at("booted");
  const std::uint64_t guest = boot_id("local");
  succeed("fault inject service-crash node-2 --for 1h");
  await("vm(web).owner != node-2 and vm(web).state == Running");
  EXPECT_EQ(computer(2).at("state"), "On");
  EXPECT_EQ(client().ask(2, "/v1/nodes", std::chrono::seconds(30)).status, 503U);
  succeed("fault heal --all");
  await("node(node-2).state == Up");
  succeed("node stop node-2 --service");
  EXPECT_NE(run_text("node list").out.find("Down, service stopped"), std::string::npos);
  succeed("node start node-2");
  succeed("migrate web --to node-2");
  EXPECT_EQ(computer(2).at("booted"), booted);
  EXPECT_EQ(boot_id("local"), guest);
}

TEST_P(Reboots, EachFaultHoldsUpItsOwnStep) {
  start();
  std::vector<std::string> heals;
  for (const std::string kind : {"shutdown-hang", "reboot-hang", "service-no-start"}) {
    heals.push_back("fault heal " +
                    cli::plain(object("fault inject " + kind + " node-2 --for 1h").at("id")));
  }
  succeed("node restart node-2 --no-wait");
  await("node(node-2).computer == ShuttingDown and node(node-2).state == Down");
  expect_refused("node restart node-2", 1, Code::kShutdownInProgress);
  succeed(heals[0]);
  await("node(node-2).computer == Booting and not node(node-2).pings");
  expect_refused("--time-limit 1s node start node-2", 124, Code::kTimeout);
  succeed(heals[1]);
  await("node(node-2).computer == On and node(node-2).service == Stopped");
  expect_refused("node start node-2", 1, Code::kServiceRequestTimeout);
  succeed(heals[2]);
  await("node(node-2).state == Up");
}

TEST_P(Reboots, AResetEndsEveryTimer) {
  start();
  succeed("node restart node-1 --delay 1h");
  expect_refused("node stop node-1 --delay 2h", 1, Code::kShutdownIsScheduled);
  succeed("fault inject reboot-slow node-2 by=1h --for 1h");
  succeed("node restart node-2 --no-wait --force");
  await("node(node-2).computer == Booting");
  expect_refused("node restart node-3", 1, Code::kInvalidState);
  succeed("node stop node-3 --service --force");
  succeed("reset");
  for (const json::value& node : array("node list")) EXPECT_EQ(node.at("service"), "Running");
  expect_refused("node cancel-shutdown node-1", 1, Code::kNoShutdownInProgress);
}

TEST_P(Reboots, AScheduledShutdownDoesNotEndTheQuorum) {
  up("--on " + GetParam());
  succeed("node restart node-1 --delay 1h");
  for (const std::string dynamic : {"1", "0"}) {
    succeed("property set cluster DynamicQuorum " + dynamic);
    expect_refused("node restart node-2 --delay 1h", 1, Code::kInvalidState);
    EXPECT_NE(run("node stop node-2").err.find("cancel-shutdown node-1"), std::string::npos);
  }
  succeed("node cancel-shutdown node-1");

  // The frozen node cannot drain, so it is still shutting down when the other node dies.
  const std::string freeze = cli::plain(object("fault inject freeze node-2 --for 1h").at("id"));
  succeed("node stop node-2 --no-wait");
  succeed("node kill node-3");
  succeed("fault heal " + freeze);
  EXPECT_TRUE(poll_until_true([this] {
    return run_text("node list").out.find("shutdown postponed") != std::string::npos;
  }));
  await("cluster.quorum");
  EXPECT_EQ(computer(2).at("is_shutdown_postponed"), true);
  succeed("node start node-3");
  await("node(node-2).computer == Off and cluster.quorum");
}

TEST_P(Reboots, QuorumIsForcedWithoutARestartOfTheComputer) {
  start();
  const json::value booted = computer(1).at("booted");
  succeed("cluster stop --service");
  succeed("node kill node-2");
  succeed("node kill node-3");
  expect_refused("node start node-2 --service", exit_code(Code::kNodeDown), Code::kNodeDown);
  succeed("node start node-1 --service --force-quorum");
  await("cluster.quorum");
  EXPECT_EQ(computer(1).at("booted"), booted);
}

TEST_P(Reboots, AProfileHasItsTimesOnBothBackends) {
  up("--on " + GetParam() + " --realistic");
  EXPECT_EQ(setting("RebootTime"), 180'000);
  const std::string file = base_ / "cluster.yaml";
  cli::replace_file(file, run_text("export").out);
  succeed("down --purge");
  succeed("up --detach --import " + file + " --on " +
          (GetParam() == "virtual" ? "processes" : "virtual"));
  EXPECT_EQ(setting("RebootTime"), 180'000);
  EXPECT_EQ(setting("Profile"), "2025");
}

INSTANTIATE_TEST_SUITE_P(On, Reboots, testing::Values("processes", "virtual"),
                         [](const auto& backend) { return backend.param; });

TEST_F(RebootTest, ARecordingOfServiceRestartsPassesTheCheck) {
  up("--record");
  succeed("vm create web --memory 16MiB --owner node-2 --start");
  succeed("vm create local --memory 16MiB --owner node-2 --unclustered --start");
  succeed("fault inject service-crash node-2 --for 1h");
  await("vm(web).owner != node-2 and vm(web).state == Running");
  succeed("node start node-2");
  succeed("migrate web --to node-2");
  succeed("down");
  succeed("check " + directory_.string());
}

}  // namespace
}  // namespace failsim::test
