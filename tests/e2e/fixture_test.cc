// What the tests of other people need of a cluster: a file that says it is ready, identifiers of a
// seed, a reset, scripted answers, and what remote clients have missed.
#include <chrono>

#include <boost/algorithm/string/case_conv.hpp>

#include "cluster/apply/apply.h"
#include "tests/e2e/running_cluster.h"
#include "tools/backend/birth.h"

namespace failsim::test {
namespace {

using AsFixture = ClusterTest;

TEST_F(AsFixture, TheReadyFileIsThereAsLongAsTheClusterIs) {
  const cli::fs::path file = base_ / "ready.json";
  const auto foreground = begin("up --ready-file " + file.string());
  const json::object printed = cli::parse_object(foreground->next_line()).value();
  json::object ready = cli::parse_object(cli::read_file(file).value()).value();
  EXPECT_EQ(text_in(ready, "token"), cluster().token());
  ready.erase("token");
  EXPECT_EQ(ready, printed);
  EXPECT_EQ(cli::fs::status(file).permissions(),
            cli::fs::perms::owner_read | cli::fs::perms::owner_write);
  EXPECT_EQ(run("down").exit, 0);
  EXPECT_EQ(foreground->wait().exit, 0);
  EXPECT_FALSE(cli::fs::exists(file));
  expect_refused("up --detach --ready-file " + base_.string(), 64, Code::kInvalidParameter);
  EXPECT_NE(run("up --detach --ready-file " + (base_ / "no/ready.json").string()).exit, 0);
  EXPECT_FALSE(cluster().processes().has_value());
}

TEST_F(AsFixture, TheSameSeedGivesTheSameIdentifiersAndOtherSecrets) {
  const auto new_id = [this](const std::string& name = "web") {
    object("vm create --modelled " + name);
    return text_in(vm(name), "vm_id");
  };
  up("--seed 7");
  const std::string id = new_id();
  const std::string token = cluster().token();
  const pb::Bootstrap born = cli::bootstrap_in(cluster());
  EXPECT_EQ(id.size(), 36U);
  EXPECT_NE(new_id("db"), id);
  object("reset");
  EXPECT_EQ(new_id(), id);

  object("down");
  expect_refused("up --detach --seed 8", 64, Code::kInvalidParameter);
  up("--fresh --seed 7");
  object("property set cluster SameSubnetThreshold 4");  // the log is another one
  EXPECT_EQ(new_id(), id);
  EXPECT_EQ(cli::bootstrap_in(cluster()).cluster_id(), born.cluster_id());
  EXPECT_EQ(cli::bootstrap_in(cluster()).nodes(2).store_id(), born.nodes(2).store_id());
  EXPECT_NE(cluster().token(), token);

  object("down");
  up("--fresh --seed 8");
  EXPECT_NE(new_id(), id);
}

TEST_F(AsFixture, TopShowsADeadNodeBeforeTheClusterHasNoticed) {
  object("up --detach --on virtual --profile 2022");
  EXPECT_EQ(run_text("top").out.find("Down"), std::string::npos);
  object("node kill node-3");
  const std::string screen = run_text("top").out;
  EXPECT_NE(screen.find("! Node node-3 is Down."), std::string::npos) << screen;
  EXPECT_NE(screen.find("has quorum (2 of 3 votes)"), std::string::npos) << screen;
  object("node kill node-2");
  for (const char* command : {"top", "status"}) {
    const std::string text = boost::algorithm::to_lower_copy(run_text(command).out);
    EXPECT_NE(text.find("has no quorum"), std::string::npos) << text;
  }
}

TEST_F(AsFixture, OneCommandActsOnMoreVmsThanTheClusterKeepsTasks) {
  object("up --detach --on virtual -n 1");
  std::string command = "vm create --modelled";
  for (std::size_t number = 0; number < kTasksKept + 10; ++number)
    command += " vm" + std::to_string(number);
  const Outcome created = run_text(command);
  EXPECT_EQ(created.exit, 0) << created.err;
  EXPECT_EQ(array("vm list").size(), kTasksKept + 10);
}

// The faults end just before and just after the leader declares the interface Failed.
TEST_F(AsFixture, AHealedInterfaceIsUpAfterAResetAndStaysUp) {
  object("up --detach --on virtual --seed 1 --networks 2");
  object("time pause");
  for (const int length_ms : {12'000, 15'000}) {
    SCOPED_TRACE(length_ms);
    object("fault inject isolate node-2 network=2");
    object("time run " + std::to_string(length_ms) + "ms");
    object("reset");
    EXPECT_EQ(array("object list problem"), json::array());
    const std::uint64_t since = last_event();
    object("time run 10s");
    EXPECT_EQ(events(since), std::vector<json::object>());
  }
}

TEST_F(AsFixture, AResetLetsAThawedNodeRejoinAndLeavesNoRepair) {
  object("up --detach --on virtual --realistic --s2d -n 4 --sites 2 --networks 2");
  object("fault inject freeze node-2");
  object("time run 40s");
  EXPECT_EQ(object("reset").at("faults"), 1);
  EXPECT_EQ(array("object list problem"), json::array());
}

TEST_F(AsFixture, ASnapshotDoesNotKeepTheFailureOfAHealedInterface) {
  object("up --detach --on virtual --networks 2");
  object("fault inject isolate node-2 network=2");
  object("time run 20s");
  EXPECT_EQ(array("object list problem").at(0).at("reason"), "interface-failed");
  ASSERT_EQ(run("fault heal --all").exit, 0);
  object("snapshot save healed");
  object("reset --to healed");
  EXPECT_EQ(array("object list problem"), json::array());
}

TEST_F(AsFixture, AResetUndoesWhatATestHasDone) {
  up();
  const json::object nothing = {{"faults", 0}, {"nodes", 0}, {"groups", 0}, {"properties", 0}};
  EXPECT_EQ(object("reset"), nothing);
  const std::string token = cluster().token();
  const json::array born = array("property list cluster");
  for (const char* words :
       {"vm create web --owner node-1 --memory 64MiB --start", "vm create saved --modelled --start",
        "vm save saved", "vm create lost --owner node-3 --modelled --start", "group create shop",
        "resource add disk --group shop", "group online shop", "group lock shop",
        "migrate web --to node-2 --bandwidth 1MiB/s --no-wait", "node pause node-1",
        "property set cluster SameSubnetThreshold 9", "property set node/node-2 Description old",
        "fault inject disk-slow node-2 min=1ms", "fault inject answer listVms error=5",
        "node kill node-3"}) {
    const Outcome outcome = run(words);
    ASSERT_EQ(outcome.exit, 0) << words << ": " << outcome.err;
  }
  cli::replace_file(cluster().coverage_file(), "[]");

  const json::object done = object("reset");
  EXPECT_EQ(number_in(done, "faults"), 2U);
  EXPECT_EQ(number_in(done, "groups"), 4U);
  EXPECT_EQ(number_in(done, "properties"), 2U);
  for (const char* list : {"vm list", "group list", "resource list", "fault list"}) {
    EXPECT_EQ(array(list), json::array()) << list;
  }
  for (const json::value& node : array("node list")) {
    EXPECT_EQ(enum_name_in(node.as_object(), "state"), "Up");
  }
  EXPECT_EQ(array("property list cluster"), born);
  EXPECT_EQ(cluster().token(), token);
  EXPECT_FALSE(cli::fs::exists(cluster().coverage_file()));
  EXPECT_EQ(run("vm create web --owner node-3 --modelled --start").exit, 0);
}

TEST_F(AsFixture, AResetRestoresTheCoreGroups) {
  up();
  const std::vector<std::vector<std::string>> commands = {
      {"resource", "add", "extra", "--group", "Cluster Group"},
      {"resource", "online", "extra"},
      {"resource", "offline", "Cluster IP Address"},
      {"property", "set", "resource/Cluster Name", "DnsName", "other"},
      {"group", "lock", "Cluster Group"}};
  for (const auto& words : commands) ASSERT_EQ(run(words).exit, 0) << words[1];
  EXPECT_EQ(number_in(object("reset"), "properties"), 2U);
  const json::array resources = array("resource list --all");
  ASSERT_EQ(resources.size(), 4U) << "The name, the address, and two service resources.";
  for (const json::value& resource : resources) {
    EXPECT_EQ(enum_name_in(resource.as_object(), "state"), "Online");
  }
}

TEST_F(AsFixture, AResetDeletesTheConfigurationObjects) {
  up();
  for (const char* command :
       {"object create resource_type/Queue", "group create shop",
        "resource add jobs --group shop --type Queue", "object create affinity_rule/near",
        "property set affinity_rule/near Groups shop", "object create fault_domain/rack",
        "property set node/node-2 FaultDomain rack"}) {
    ASSERT_EQ(run(command).exit, 0) << command;
  }
  object("reset");
  EXPECT_TRUE(array("object list affinity_rule").empty());
  EXPECT_EQ(run("object create resource_type/Queue").exit, 0);
  EXPECT_EQ(run("object create fault_domain/rack").exit, 0);
}

TEST_F(AsFixture, AResetRestoresSwappedNamesAndAddedNodesAndPassesTheCheck) {
  up("--record --networks LAN,SAN --set MigrationNetworkOrder=SAN");
  object("node add --memory 2GiB");
  const std::string before = run_text("export").out;
  for (const char* command :
       {"network rename LAN --to other", "network rename SAN --to LAN",
        "network rename other --to SAN", "node set node-4 --memory 3GiB",
        "node set node-4 --memory 1GiB", "volume add Slow", "property set volume/Slow Speed 1",
        "vm create web db slow --modelled --owner node-1 --start",
        "vm move-storage slow --to Slow --no-wait",
        "migrate web db --to node-2 --bandwidth 1MiB/s --no-wait", "vm create late --modelled",
        "property set vm/late BootTime 3600000", "vm start late --no-wait"}) {
    const Outcome outcome = run(command);
    ASSERT_EQ(outcome.exit, 0) << command << ": " << outcome.err;
  }
  EXPECT_EQ(number_in(object("reset"), "groups"), 4U);
  EXPECT_EQ(run_text("export").out, before);
  object("down");
  const Outcome checked = run("check " + directory_.string());
  EXPECT_EQ(checked.exit, 0) << checked.out << checked.err;
}

TEST_F(AsFixture, AResetNeedsNeitherAQuorumNorFaults) {
  up("--no-faults");
  object("vm create web --owner node-2 --modelled --start");
  object("node kill node-2");
  object("node kill node-3");
  EXPECT_EQ(number_in(object("reset"), "nodes"), 2U);
  EXPECT_EQ(array("vm list"), json::array());
  object("down");
  expect_refused("reset", 69, Code::kConnectionRefused);
}

TEST_F(AsFixture, TheThirdRequestIsRefusedWhicheverNodeIsAsked) {
  up();
  object("fault inject answer listVms error=21502 skip=2 count=1");
  std::vector<unsigned> statuses;
  for (const std::uint32_t node : {1U, 2U, 3U, 1U}) {
    statuses.push_back(client().ask(node, "/v1/vms", client().limit()).status);
  }
  EXPECT_EQ(statuses, (std::vector<unsigned>{200, 200, 409, 200}));
  const json::object listed = array("fault list").at(0).as_object();
  EXPECT_EQ(number_in(listed, "hits"), 4U);
  EXPECT_EQ(number_in(listed, "performed"), 1U);
}

TEST_F(AsFixture, ARefusedRequestIsNotPerformedAndADelayedOneIs) {
  up();
  expect_refused("fault inject answer createVM error=5", 64, Code::kInvalidParameter);
  expect_refused("fault inject answer healFaults error=5", 64, Code::kInvalidParameter);
  object("fault inject answer createVm error=5");
  expect_refused("vm create web --modelled", 1, Code::kAccessDenied);
  EXPECT_EQ(array("vm list"), json::array());
  EXPECT_EQ(array("fault heal --all").size(), 1U);

  object("fault inject answer createVm delay=300ms");
  const auto begun = std::chrono::steady_clock::now();
  object("vm create web --modelled");
  EXPECT_GE(std::chrono::steady_clock::now() - begun, std::chrono::milliseconds(300));
  EXPECT_EQ(array("vm list").size(), 1U);
}

TEST_F(AsFixture, CoverageShowsWhatWasMissedFirstAndFailsAStrictCluster) {
  up("--strict");
  EXPECT_NE(run_text("coverage").err.find("No remote client"), std::string::npos);
  cli::replace_file(cluster().coverage_file(),
                    R"([{"kind":"class","name":"MSCluster_Node","count":2,"is_there":true},)"
                    R"({"kind":"cmdlet","name":"Get-\u001b[2J\nX","count":1,"is_there":false}])");
  const Outcome strict = run_text("coverage");
  EXPECT_EQ(strict.exit, 105);
  EXPECT_LT(strict.out.find("Get-?[2J?X"), strict.out.find("MSCluster_Node")) << strict.out;

  object("down");
  EXPECT_FALSE(cli::fs::exists(cluster().strict_file()));
  EXPECT_EQ(array("coverage").size(), 2U);
  EXPECT_EQ(array("coverage --missing").size(), 1U);
  cli::replace_file(cluster().coverage_file(), "[1]");
  expect_refused("coverage", 1, Code::kInvalidData);
  array("coverage --clear");
  EXPECT_EQ(array("coverage"), json::array());

  cli::make_directories(cluster().remote() / "disk");
  cli::replace_file(cluster().winrm_log(), "");
  object("down --purge");
  EXPECT_FALSE(cli::fs::exists(cluster().remote()));
  EXPECT_FALSE(cli::fs::exists(cluster().winrm_log()));
}

}  // namespace
}  // namespace failsim::test
