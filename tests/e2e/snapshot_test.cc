// `snapshot save` and `reset --to` on real processes.
#include <boost/json/serialize.hpp>
#include <sys/stat.h>

#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

using Snapshot = ClusterTest;

TEST_F(Snapshot, RestoresMembersWitnessClockAndEvents) {
  up();
  object("vm create web --modelled --owner node-2 --start");
  object("time advance 1h");
  const std::string token = cluster().token();
  EXPECT_EQ(number_in(object("snapshot save start"), "vms"), 1U);
  EXPECT_EQ(boot_id("web"), 1U) << "saving restarts nothing";

  object("node add");
  object("quorum set --witness share");
  object("node pause node-2 --drain");
  object("node kill node-2");
  object("node evict node-2");
  object("time advance 2h");
  object("fault inject answer createVm error=5");
  object("reset --to start");

  EXPECT_EQ(cluster().members(), (std::vector<NodeId>{1, 2, 3}));
  EXPECT_EQ(array("node list").size(), 3U);
  EXPECT_EQ(leader(), "node-1");
  EXPECT_EQ(owner("web"), "node-2");
  EXPECT_EQ(enum_name_in(vm("web"), "state"), "Running");
  EXPECT_EQ(number_in(client().get("/v1/time").as_object(), "advanced_ms"), 3'600'000U);
  for (const json::object& event : events()) EXPECT_NE(text_in(event, "kind"), "node-evicted");
  EXPECT_EQ(cluster().token(), token);
  object("vm create db --modelled");
  object("node add");
}

TEST_F(Snapshot, RestoresTheStatesThatAColdStartChanges) {
  up();
  object("vm create manual --modelled --owner node-1 --start");
  object("property set group/manual Priority 0");
  object("vm create paused --modelled --owner node-1 --start");
  object("vm pause paused");
  object("vm create saved --memory 4MiB --owner node-1 --start");
  const std::uint64_t boot = boot_id("saved");
  object("vm save saved");
  object("node pause node-2 --until-start");
  object("node stop node-3");
  object("snapshot save start");
  object("node start node-3");
  object("vm discard-saved-state saved");

  object("reset --to start");
  EXPECT_EQ(enum_name_in(vm("manual"), "state"), "Running");
  EXPECT_EQ(enum_name_in(vm("paused"), "state"), "Paused");
  EXPECT_EQ(enum_name_in(object("node show node-2"), "state"), "Paused");
  EXPECT_EQ(enum_name_in(object("node show node-3"), "state"), "Down");
  object("vm start saved");
  EXPECT_EQ(boot_id("saved"), boot) << "it continues from its saved state";
}

TEST_F(Snapshot, KeepsTheOwnersThatAColdStartWouldChange) {
  up("--set ClusterGroupWaitDelay=0");
  object("vm create web --modelled --owner node-2 --start");
  object("vm create away --memory 4MiB --owner node-1 --start");
  object("migrate away --to node-3 --wait");
  object("property set group/away PreferredOwners node-1");
  object("node pause node-2");
  object("snapshot save start");
  object("reset --to start");
  EXPECT_EQ(owner("web"), "node-2");
  EXPECT_EQ(owner("away"), "node-3");
  for (const char* name : {"web", "away"}) wait_for_counter_above(name, counter(name));

  object("snapshot save again");
  object("down");
  object("up --detach");
  EXPECT_NE(wait_for_restart_elsewhere("web", "node-2"), "node-2") << "No mark is left behind.";
}

TEST_F(Snapshot, ForgetsTheFailuresThatCountTowardsQuarantine) {
  up("--set QuarantineThreshold=2");
  object("snapshot save start");
  for (int round = 0; round < 3; ++round) {
    object("node kill node-3");
    wait_for_node("node-3", "Down");
    object("node start node-3");
    object("reset --to start");
  }
  object("node kill node-3");
  wait_for_node("node-3", "Down");
  object("node start node-3");
  object("node kill node-3");
  wait_for_event(
      0, [](const json::object& event) { return text_in(event, "kind") == "node-quarantined"; });
}

TEST_F(Snapshot, AndOtherRestartsOfAllNodesAreNotFailures) {
  up("--set QuarantineThreshold=1");
  object("vm create web --modelled --owner node-2 --start");
  object("property set group/web FailoverThreshold 0");
  object("down");
  object("up --detach");
  object("snapshot save start");
  object("reset --to start");
  for (const json::value& node : array("node list"))
    EXPECT_EQ(enum_name_in(node.as_object(), "state"), "Up");
  for (const json::object& event : events()) EXPECT_NE(text_in(event, "kind"), "vm-left-failed");
  EXPECT_EQ(owner("web"), "node-2");
}

TEST_F(Snapshot, IsFinishedByUpAfterAnInterruptedReset) {
  up();
  object("vm create web --modelled");
  object("snapshot save start");
  object("vm delete web");
  object("down");
  cli::replace_file(directory_ / "snapshots/.restoring", "start");
  cli::fs::remove_all(cluster().node(2) / "db");
  expect_refused("snapshot delete start", 1, Code::kInvalidState);
  object("up --detach");
  EXPECT_EQ(array("vm list").size(), 1U);
}

TEST_F(Snapshot, IsListedReplacedDeletedAndRefused) {
  up();
  object("snapshot save a");
  object("vm create web --modelled");
  object("snapshot save a");
  const json::array listed = array("snapshot list");
  ASSERT_EQ(listed.size(), 1U);
  EXPECT_EQ(number_in(listed[0].as_object(), "vms"), 1U);
  expect_refused("reset --to b", 105, Code::kNotFound);
  expect_refused("snapshot save ../b", 64, Code::kInvalidParameter);
  object("fault inject timer-late node-2 by=1ms");
  expect_refused("snapshot save b", 1, Code::kInvalidState);
  object("down");
  expect_refused("reset --to a", 69, Code::kConnectionRefused);
  object("up --detach --record");
  expect_refused("reset --to a", 1, Code::kInvalidState);
  object("snapshot delete a");
  EXPECT_EQ(array("snapshot list"), json::array());
  object("down --purge");
  EXPECT_FALSE(cli::fs::exists(directory_ / "snapshots"));
}

TEST_F(Snapshot, ConcurrentCommandsTakeTurns) {
  up();
  object("vm create web --modelled");
  object("snapshot save start");
  std::vector<std::unique_ptr<Program>> commands;
  for (int round = 0; round < 3; ++round) {
    for (const char* words : {"snapshot save start", "snapshot save start", "reset --to start"}) {
      commands.push_back(begin(words));
    }
  }
  for (const auto& command : commands) {
    const Outcome outcome = command->wait();
    EXPECT_EQ(outcome.exit, 0) << outcome.err;
  }
  object("reset --to start");
  EXPECT_EQ(array("vm list").size(), 1U);
}

TEST_F(Snapshot, IsRefusedIfAnyFileIsMissingOrChanged) {
  up();
  object("snapshot save start");
  object("vm create newer --modelled");
  const cli::fs::path snapshot = directory_ / "snapshots/start";
  const std::vector<cli::fs::path> files(cli::fs::recursive_directory_iterator(snapshot), {});
  for (const cli::fs::path& file : files) {
    if (cli::fs::is_directory(file)) continue;
    SCOPED_TRACE(file);
    const std::string content = cli::read_file(file).value();
    cli::remove_file(file);
    expect_refused("reset --to start", 1, Code::kInvalidData);
    cli::replace_file(file,
                      std::string(content).replace(0, 1, content.starts_with('x') ? "y" : "x"));
    expect_refused("reset --to start", 1, Code::kInvalidData);
    EXPECT_EQ(array("snapshot list").size(), 1U);
    cli::replace_file(file, content);
  }
  EXPECT_EQ(array("vm list").size(), 1U);
  object("reset --to start");
  EXPECT_EQ(array("vm list").size(), 0U);
}

TEST_F(Snapshot, WithoutChecksumsIsRestoredOnlyIfItsDatabasesOpen) {
  up();
  object("vm create web --modelled");
  object("snapshot save old");
  const cli::fs::path snapshot = directory_ / "snapshots/old";
  json::object manifest =
      cli::parse_object(cli::read_file(snapshot / "snapshot.json").value()).value();
  ASSERT_EQ(manifest.erase("files"), 1U);
  cli::replace_file(snapshot / "snapshot.json", json::serialize(manifest));
  object("vm delete web");
  const cli::fs::path database = snapshot / "node-2/db";
  for (const cli::fs::path& lost :
       {snapshot / "node-3", snapshot / "volume", snapshot / "cluster.json", database / "CURRENT",
        cli::files_below(database, ".log").at(0), cli::files_below(database, ".sst").at(0)}) {
    SCOPED_TRACE(lost);
    cli::fs::rename(lost, base_ / "lost");
    expect_refused("reset --to old", 1, Code::kInvalidData);
    cli::fs::rename(base_ / "lost", lost);
  }
  object("reset --to old");
  EXPECT_EQ(array("vm list").size(), 1U);
}

TEST_F(Snapshot, SurvivesASaveThatIsInterruptedWhileReplacingIt) {
  up();
  object("vm create web --modelled");
  object("snapshot save start");
  cli::make_directories(directory_ / "snapshots/.replaced");
  cli::fs::rename(directory_ / "snapshots/start", directory_ / "snapshots/.replaced/start");
  EXPECT_EQ(number_in(object("reset --to start"), "vms"), 1U);
}

// A named pipe cannot be copied, so it makes a copy fail halfway.
TEST_F(Snapshot, ACopyThatFailsChangesNothingAndLeavesNoFiles) {
  up("-n 1");
  object("snapshot save start");
  object("vm create newer --modelled");
  for (const char* pipe : {"node-1/db/pipe", "snapshots/start/node-1/db/pipe"})
    ASSERT_EQ(::mkfifo((directory_ / pipe).c_str(), 0600), 0);
  expect_refused("snapshot save start", 1, Code::kWriteFault);
  EXPECT_FALSE(cli::fs::exists(directory_ / "snapshots/.draft-start"));
  expect_refused("reset --to start", 1, Code::kWriteFault);
  EXPECT_FALSE(cli::fs::exists(directory_ / "staged-snapshot"));
  EXPECT_EQ(array("vm list").size(), 1U);

  cli::make_directories(directory_ / "snapshots/.draft-killed/volume");
  EXPECT_EQ(number_in(array("snapshot list").at(0).as_object(), "vms"), 0U);
  EXPECT_FALSE(cli::fs::exists(directory_ / "snapshots/.draft-killed"));
}

}  // namespace
}  // namespace failsim::test
