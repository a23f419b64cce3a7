// `up --on virtual`. Several tests let more time pass than their time limit, so they pass only if
// it is skipped.
#include <csignal>

#include "tests/e2e/running_cluster.h"
#include "tools/backend/operations/supervised_cluster.h"

namespace failsim::test {
namespace {

class VirtualCluster : public ClusterTest {
 protected:
  void start(const std::string& words = "") { object("up --on virtual --detach " + words); }
  void succeed(const std::string& words) {
    const Outcome outcome = run(words);
    EXPECT_EQ(outcome.exit, 0) << words << ": " << outcome.err;
  }
  void create_web() { succeed("vm create web --modelled --memory 1GiB --owner node-1 --start"); }
  std::string time() { return text_in(object("time show"), "time"); }
};

TEST_F(VirtualCluster, SkipsTheResiliencyPeriodButNotATimeout) {
  // Dynamic quorum could take the leader's vote, and a new leader waits for a whole lease again.
  start("--profile 2022 --set DynamicQuorum=0");
  create_web();
  succeed("time pause");
  succeed("fault inject isolate node-1 --for 1h");
  EXPECT_EQ(run("wait vm(web).owner != node-1 --timeout 200s").exit, 124);
  const std::uint64_t waited_ms =
      number_in(object("wait vm(web).owner != node-1 --timeout 10m"), "waited_ms");
  // The node is isolated after 20 s, and its VMs fail over 240 s later.
  EXPECT_GT(waited_ms, 55'000U);
  EXPECT_LT(waited_ms, 65'000U);
}

TEST_F(VirtualCluster, ARequestSkipsNoMoreThanItsTimeLimit) {
  using std::chrono::seconds;
  start("--profile 2022");
  succeed("time pause");
  succeed("fault inject isolate node-1 --for 1h");
  const cli::ClusterClock& clock = client().clock();
  const auto virtual_start = clock.wall_time();
  const auto client_start = clock.now();
  EXPECT_EQ(client().ask(1, "/v1/vms", seconds(2)).transport, cli::Transport::kTimeout);
  EXPECT_GE(clock.now() - client_start, seconds(2));
  const auto virtual_end = clock.wall_time();
  EXPECT_LT(virtual_end - virtual_start, clock.now() - client_start + seconds(1));
}

TEST_F(VirtualCluster, MeasuresTheAgeOfEventsInVirtualTime) {
  start();
  create_web();
  succeed("time run 2m");
  EXPECT_EQ(run("events --since 1m --kind vm-state").out.find("web"), std::string::npos);
  EXPECT_NE(run("events --since 10m --kind vm-state").out.find("web"), std::string::npos);
}

TEST_F(VirtualCluster, SkipsALongMigration) {
  start();
  succeed("vm create web --modelled --memory 1GiB --dirty-rate 4KiB/s --owner node-1 --start");
  EXPECT_GT(number_in(object("migrate web --to node-2 --bandwidth 4MiB/s"), "total_ms"), 250'000U);
  EXPECT_EQ(owner("web"), "node-2");
}

TEST_F(VirtualCluster, SkipsTheDrainOfManyLargeVms) {
  start("--profile 2022 --node-memory 2048GiB");
  std::string names;
  for (int vm = 1; vm <= 25; ++vm) names += " vm" + std::to_string(vm);
  succeed("vm create --modelled --memory 64GiB --owner node-1 --start" + names);
  succeed("node drain node-1");
  const json::array migrations = array("migrate list");
  EXPECT_EQ(migrations.size(), 25U);
  for (const json::value& one : migrations)
    EXPECT_EQ(one.at("total_ms").to_number<int>() / 1000, 64);
}

TEST_F(VirtualCluster, APausedClockAdvancesOnlyForClientsThatWait) {
  start();
  succeed("time pause");
  succeed("fault inject freeze node-3 --for 10m");
  const std::string before = time();
  succeed("node list");
  EXPECT_EQ(array("fault list").size(), 1U);
  const std::string after_read = time();
  EXPECT_EQ(time(), after_read);
  // Following the events is no wait for the cluster.
  succeed("time run 1m");
  EXPECT_GT(time(), before);
  client().poll("/v1/events?since=" + std::to_string(last_event()),
                std::chrono::milliseconds(1500));
  EXPECT_GT(number_in(array("fault list").at(0).as_object(), "remaining_ms"), 539'000U);
  succeed("time run 10m");
  EXPECT_EQ(array("fault list"), json::array());
  EXPECT_EQ(enum_name_in(object("node show node-3"), "state"), "Up");
  succeed("time resume");
  EXPECT_TRUE(poll_until_true([this, resumed = time()] { return time() != resumed; }));
}

// On a busy machine, real time passes while a paused cluster gets none.
TEST_F(VirtualCluster, RealTimeDoesNotCountAgainstAnOperationWhileTheClockIsPaused) {
  start("--realistic");
  create_web();
  succeed("time pause");
  cli::SupervisedCluster cluster(client());
  const control::Deadline deadline(cluster, kSecond);
  client().poll("/v1/events?since=" + std::to_string(last_event()),
                std::chrono::milliseconds(1500));
  EXPECT_FALSE(deadline.has_passed());
  EXPECT_FALSE(deadline.until([] { return false; }).get());
  succeed("node restart node-1");
  EXPECT_EQ(enum_name_in(object("node show node-1"), "state"), "Up");
}

TEST_F(VirtualCluster, ServesOtherClientsDuringALongRunThatCanBeInterrupted) {
  start();
  succeed("time pause");
  const std::string before = time();
  const std::unique_ptr<Program> running = begin("time run 2000h");
  ASSERT_TRUE(poll_until_true([&] { return time() != before; }));
  create_web();
  ASSERT_EQ(::kill(running->pid(), SIGINT), 0);
  EXPECT_EQ(running->wait().exit, cli::kExitInterrupted);
  const std::string reached = time();
  EXPECT_EQ(time(), reached);
}

TEST_F(VirtualCluster, ChangesItsMembersAndReturnsToThem) {
  start();
  create_web();
  succeed("quorum set --witness share");
  succeed("node add HV04");
  succeed("migrate web --to HV04");
  succeed("snapshot save four");
  succeed("node stop HV04");
  succeed("node evict HV04");
  succeed("node add HV05");
  succeed("migrate web --to HV05");
  for (int reset = 0; reset < 2; ++reset) {
    succeed("reset --to four");
    EXPECT_EQ(owner("web"), "HV04");
    EXPECT_EQ(array("node list").size(), 4U);
    EXPECT_EQ(object("quorum show").at("witness").at("is_present"), true);
    succeed("snapshot save four");
  }
}

TEST_F(VirtualCluster, RestoresABackupAndImportsItsExport) {
  start();
  create_web();
  succeed("vm create saved --modelled --start");
  succeed("vm save saved");
  const std::string backup = base_ / "backup";
  succeed("backup " + backup);
  succeed("vm create later --modelled");
  succeed("restore " + backup);
  succeed("wait vm(web).state == Running");
  EXPECT_EQ(array("vm list").size(), 2U);

  const std::string file = base_ / "cluster.yaml";
  cli::replace_file(file, run_text("export").out);
  succeed("down");
  start("--import " + file);
  EXPECT_FALSE(vm("web").at("guest").is_null());
  succeed("vm start saved");
}

TEST_F(VirtualCluster, RecordsTheLastPeriodBetweenResetsAsAScenario) {
  start();
  for (const std::string node : {"node-2", "node-3"}) {
    create_web();
    succeed("migrate web --to " + node);
    succeed("reset");
  }
  const cli::fs::path folder = base_ / "recorded";
  EXPECT_EQ(object("scenario record " + folder.string()).at("in_virtual_time"), "pass");
  const std::string text = cli::read_file(folder / "scenario.yaml").value();
  EXPECT_EQ(text.find("--to node-2"), std::string::npos) << text;
  EXPECT_NE(text.find("--to node-3"), std::string::npos) << text;
}

TEST_F(VirtualCluster, KeepsNothingAndSaysSo) {
  EXPECT_NE(run_text("up --on virtual --detach").err.find("keeps nothing"), std::string::npos);
  create_web();
  succeed("snapshot save start");
  EXPECT_NE(run("up --on virtual --detach").exit, 0);
  EXPECT_EQ(array("vm list").size(), 1U);
  EXPECT_NE(run_text("down").err.find("keeps nothing"), std::string::npos);
  EXPECT_NE(run_text("export").err.find("has kept nothing"), std::string::npos);
  EXPECT_EQ(object("up --detach -n 1").at("backend"), "processes");
  EXPECT_EQ(array("vm list"), json::array());
  EXPECT_EQ(array("snapshot list"), json::array());
}

TEST_F(VirtualCluster, RefusesWhatItCannotDoBeforeAnythingStarts) {
  for (const std::string words : {"virtual --netns", "virtual --record", "paper"}) {
    EXPECT_EQ(run("up --detach --on " + words).exit, 64) << words;
    EXPECT_FALSE(cluster().description().has_value());
  }
  up("-n 1");
  create_web();
  EXPECT_NE(run("time pause").err.find("--on virtual"), std::string::npos);
  succeed("down");
  EXPECT_EQ(run("up --detach --on virtual").exit, 64);
  object("up --detach");
  EXPECT_EQ(array("vm list").size(), 1U);
}

TEST_F(VirtualCluster, IsFoundByARelativeDirectoryInTheEnvironment) {
  start();
  const std::string relative = "./" + cli::fs::relative(directory_).string();
  const Outcome outcome = run_program({FAILSIM_PROGRAM, "status"}, {{"FAILSIM_CLUSTER", relative}});
  EXPECT_EQ(outcome.exit, 0) << outcome.err;
}

}  // namespace
}  // namespace failsim::test
