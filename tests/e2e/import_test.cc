// A cluster from its file, and what `whatif` says of it while it runs.
#include <fstream>
#include <set>

#include "tests/e2e/running_cluster.h"
#include "tests/file_content.h"

namespace failsim::test {
namespace {

constexpr const char* kEveryKey =
    FAILSIM_SOURCE_DIR "/tests/fuzz/seeds/cluster_file_fuzz/everything.yaml";

TEST_F(ClusterTest, AClusterThatIsImportedIsExportedAsItsFileAndFailsOverAsForetold) {
  const Outcome imported = run({"up", "--detach", "--import", kEveryKey});
  ASSERT_EQ(imported.exit, 0) << imported.err;
  EXPECT_EQ(run_text("export").out, content_of(kEveryKey));
  EXPECT_EQ(number_in(object("node show node-3"), "memory_bytes"), std::uint64_t{96} << 30);

  const json::value web = object("whatif --lose hv02").at("cases").at(0).at("groups").at(1);
  EXPECT_EQ(web.at("name"), "web");
  EXPECT_EQ(web.at("owner_node"), "HV01");
  ASSERT_EQ(run("node kill node-3").exit, 0);
  EXPECT_EQ(wait_for_restart_elsewhere("web", "node-3"), "node-1");
  EXPECT_NE(run_text("whatif --only node").out.find("HV02 is Down"), std::string::npos);
  EXPECT_EQ(run({"up", "--detach", "--import", kEveryKey}).exit, kExitExists);
}

// The nodes start from a state that no Raft log has produced, so each of these has to work on it.
TEST_F(ClusterTest, AnImportedClusterBehavesLikeOneThatWasBuiltByRequests) {
  const std::string file = (base_ / "lab.yaml").string();
  std::ofstream(file) << R"(failsim-cluster: 1
witness: disk
nodes:
  A: {memory: 1GiB}
  B: {memory: 1GiB}
vms:
  web: {owner: A, memory: 16MiB, modelled: false}
  idle: {owner: A, memory: 16MiB, state: paused}
  old: {owner: B, memory: 16MiB, modelled: false, state: saved}
  left: {owner: A, memory: 16MiB}
  right: {owner: B, memory: 16MiB}
configuration:
  "affinity_rule/together": {Groups: [left, right], RuleType: 2}
)";
  const Outcome imported = run({"up", "--detach", "--record", "--import", file});
  ASSERT_EQ(imported.exit, 0) << imported.err;
  const std::uint64_t since = last_event();
  EXPECT_EQ(run("migrate web --to B --wait").exit, 0) << "the guest exists when `up` returns";
  EXPECT_EQ(object("quorum show").at("witness").at("votes"), 1);

  EXPECT_EQ(owner("left"), owner("right")) << "one of them has moved during the import";
  for (const char* name : {"left", "right"}) wait_for_counter_above(name, 0);
  EXPECT_EQ(counter("idle"), 0u);
  object("vm resume idle");
  wait_for_counter_above("idle", 0);
  object("vm start old");
  EXPECT_EQ(states_after(since, "old"),
            (std::vector<std::string>{"TurningOn", "Restoring", "Running"}));
  for (const json::object& event : events(since)) {
    EXPECT_TRUE(text_in(event, "kind") != "owner" || text_in(event, "vm") == "web") << event;
  }

  object("node add");  // The node needs a snapshot, because no Raft log has the imported rows.
  EXPECT_EQ(run("migrate web --to node-3 --wait").exit, 0);
  ASSERT_EQ(run("down").exit, 0);
  const Outcome checked = run("check " + directory_.string());
  EXPECT_EQ(checked.exit, 0) << checked.out << checked.err;

  ASSERT_EQ(run("up --detach").exit, 0);
  EXPECT_EQ(run("wait vm(web).state==Running").exit, 0);
}

TEST_F(ClusterTest, AnImportKeepsValidNamesAndInventsNoEvents) {
  const std::string file = (base_ / "lab.yaml").string();
  std::ofstream(file) << R"(failsim-cluster: 1
sites: [East, West]
networks: [LAN, Cluster, "a;b"]
first-volume: First
nodes:
  A: {memory: 1GiB, site: West}
  B: {memory: 1GiB, site: West}
  node-5: {memory: 1GiB, site: West}
volumes: [Data]
vms:
  web: {owner: A, memory: 16MiB, volume: Data}
)";
  const Outcome imported = run_text("up --detach --record --import " + file);
  ASSERT_EQ(imported.exit, 0) << imported.err;
  EXPECT_NE(imported.err.find("A network cannot be called 'a;b'"), std::string::npos);
  EXPECT_EQ(object("node show node-5").at("site"), "West");
  std::set<std::string> kinds;
  for (const json::object& event : events()) {
    kinds.insert(text_in(event, "kind"));
    EXPECT_NE(event.at("object"), "node/node-1") << event;
  }
  EXPECT_EQ(kinds, (std::set<std::string>{"node-state", "task", "vm-created", "vm-state",
                                          "volume-added"}));
  object("network rename network-3 --to Backup");
  EXPECT_NE(run_text("export").out.find("[LAN, Cluster, Backup]"), std::string::npos);
  object("node kill A");
  EXPECT_NE(wait_for_restart_elsewhere("web", "A"), "A");
  object("node add node-3");
  EXPECT_EQ(object("node show node-3").at("memory_bytes"), 1 << 30);

  object("reset");
  EXPECT_EQ(array("volume list").at(0).at("name"), "First");
  EXPECT_EQ(array("network list").at(1).at("name"), "Cluster");
  object("down");
  const Outcome checked = run("check " + directory_.string());
  EXPECT_EQ(checked.exit, 0) << checked.out << checked.err;
}

TEST_F(ClusterTest, AnExportWarnsIfItCannotBeImported) {
  up();
  object("vm create web --modelled --start");
  object("property set cluster RootMemoryReserved 100000000");
  EXPECT_NE(run_text("export").err.find("cannot be imported"), std::string::npos);
}

TEST_F(ClusterTest, ALargeImportKeepsOnlyItsLastEvents) {
  constexpr int kVms = 3'000;
  const std::string file = (base_ / "large.yaml").string();
  std::ofstream text(file);
  text << "failsim-cluster: 1\nnodes:\n  A: {memory: 4096GiB}\nvms:\n";
  for (int vm = 1; vm <= kVms; ++vm) text << "  vm" << vm << ": {owner: A, memory: 1GiB}\n";
  text.close();
  const Outcome imported = run({"up", "--detach", "--record", "--import", file});
  ASSERT_EQ(imported.exit, 0) << imported.err;
  EXPECT_EQ(object("status").at("nodes").at(0).at("guests"), kVms);
  const std::uint64_t since = last_event();
  // On a busy machine, the node also reports that its volumes were slow to answer.
  std::vector<json::object> kept = events();
  std::erase_if(kept, [](const auto& one) { return text_in(one, "kind").starts_with("storage-"); });
  EXPECT_EQ(kept.size(), 100u);
  object("vm turn-off vm1");
  EXPECT_EQ(number_in(events(since).at(0), "number"), since + 1);
  ASSERT_EQ(run("down").exit, 0);
  EXPECT_NE(run("check " + directory_.string()).err.find("history is incomplete"),
            std::string::npos);
}

TEST_F(ClusterTest, AnImportFailsIfAGuestCannotStart) {
  const std::string file = (base_ / "huge.yaml").string();
  std::ofstream(file) << "failsim-cluster: 1\nnodes:\n  A: {memory: 4096GiB}\nvms:\n"
                      << "  huge: {owner: A, memory: 1024GiB, modelled: false}\n";
  const Outcome refused = run({"up", "--detach", "--import", file});
  EXPECT_EQ(refused.exit, kExitFailed);
  EXPECT_NE(refused.err.find("vm/huge did not start"), std::string::npos) << refused.err;
  EXPECT_FALSE(cluster().supervised().has_value());
}

TEST_F(ClusterTest, ASavedVmThatThisMachineCouldNeverRunIsNotImported) {
  const std::string file = (base_ / "huge.yaml").string();
  std::ofstream(file) << "failsim-cluster: 1\nnodes:\n  A: {memory: 8192GiB}\nvms:\n"
                      << "  huge: {owner: A, memory: 4096GiB, modelled: false, state: saved}\n";
  const Outcome refused = run({"up", "--detach", "--import", file});
  EXPECT_NE(refused.err.find("more memory than this machine"), std::string::npos) << refused.err;
  EXPECT_EQ(run("up --detach").exit, 0) << "the unfinished cluster is replaced";
  EXPECT_TRUE(array("vm list").empty());
}

// The first cannot be online before all others are.
TEST_F(ClusterTest, ResourcesThatWaitForEachOtherAreImported) {
  constexpr int kResources = 30;
  const std::string file = (base_ / "chain.yaml").string();
  std::ofstream text(file);
  text << "failsim-cluster: 1\nnodes:\n  A: {memory: 1GiB}\n  B: {memory: 1GiB}\n"
       << "groups:\n  shop:\n    owner: B\n    resources:\n";
  for (int link = 1; link < kResources; ++link) {
    text << "      r" << link << ": {depends-on: [r" << link + 1 << "]}\n";
  }
  text << "      r" << kResources << ": {}\n";
  text.close();
  const Outcome imported = run({"up", "--detach", "--import", file});
  ASSERT_EQ(imported.exit, 0) << imported.err;
  EXPECT_EQ(object("resource show r1").at("state").at("name"), "Online");
}

TEST_F(ClusterTest, ACsvInventoryIsAnalyzedAndImported) {
  const std::string vms = FAILSIM_SOURCE_DIR "/tests/fuzz/seeds/cluster_file_fuzz/vms.csv";
  const std::string nodes = (base_ / "nodes.csv").string();
  std::ofstream(nodes) << "Name;State\r\nHV01;Up\r\nHV02;Up\r\nHV03;Up\r\n";
  std::vector<std::string> check = {"whatif", vms,         nodes, "--node-memory",
                                    "256GB",  "--require", "node"};
  EXPECT_EQ(run(check).exit, kExitFailed);
  check.insert(check.end(), {"--change", "vm/dc clustered true"});
  EXPECT_EQ(run(check).exit, 0);

  const Outcome imported =
      run({"up", "--detach", "--import", vms, "--import", nodes, "--node-memory", "256GB"});
  ASSERT_EQ(imported.exit, 0) << imported.err;
  EXPECT_EQ(number_in(object("node show HV03"), "memory_bytes"), std::uint64_t{256} << 30);
  EXPECT_EQ(object("vm show sql").at("owner_node"), "HV02");
}

TEST_F(ClusterTest, WhatIfReportsAnUnwritablePageBeforeItReadsTheFile) {
  const std::string page = (base_ / "missing" / "whatif.html").string();
  const Outcome refused = run({"whatif", (base_ / "absent.yaml").string(), "--page", page});
  EXPECT_NE(refused.err.find("Writing " + page + " failed"), std::string::npos) << refused.err;
}

TEST_F(ClusterTest, AFileWithAMistakeStartsNothing) {
  const std::string file = (base_ / "wrong.yaml").string();
  std::ofstream(file) << "failsim-cluster: 1\nnodes:\n  A: {memory: lots}\n";
  const Outcome refused = run({"up", "--detach", "--import", file});
  EXPECT_EQ(refused.exit, kExitUsage);
  EXPECT_NE(refused.err.find("wrong.yaml:3:7: memory: "), std::string::npos) << refused.err;
  EXPECT_FALSE(cluster().description().has_value());
}

}  // namespace
}  // namespace failsim::test
