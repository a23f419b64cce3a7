// A cluster that has reached the limits of docs/reference/limits.md can be exported and read again.
#include <gtest/gtest.h>

#include "cluster/hardware/hardware.h"
#include "cluster/request/typed.h"
#include "cluster/state/disks.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/volumes.h"
#include "tests/tools/analysis/whatif/read_cluster.h"
#include "tools/backend/cluster_file/dry_run.h"
#include "tools/backend/cluster_file/file_reader.h"

namespace failsim::whatif {
namespace {

class ExportAtLimits : public testing::Test {
 protected:
  void ask(const request::Typed& typed) {
    const auto refused =
        cluster_.ask(request::request_of(*request::find_form(typed.verb), typed, {}).take());
    ASSERT_FALSE(refused.has_value()) << refused->message;
    cluster_.settle();
  }
  ClusterState imported() {
    const std::string text = to_cluster_file(cluster_.state(), names_of(cluster_.state()));
    const ClusterFile copy = cluster_of(text);
    EXPECT_TRUE(to_cluster_file(copy.state, copy.names) == text);
    return copy.state;
  }

  DryRun cluster_{
      cluster_of("failsim-cluster: 1\nsites: [site-1, site-2]\nnodes: {node-1: {memory: 16TiB}}\n"
                 "vms: {web: {owner: node-1, memory: 12TiB, state: off}}")
          .state};
};

TEST_F(ExportAtLimits, KeepsTheHardwareOfAVm) {
  ask({"vm set", {"web"}, {{"--notes", std::string(kLongestNotes, 'n')}}});
  for (int i = 0; i < kMostCheckpoints; ++i) ask({"checkpoint create", {"web"}, {}});
  const std::string longest(kLongestSetting, '"');
  for (std::uint32_t i = 1; i < kMostAdapters; ++i)
    ask({"adapter add", {"web"}, {{"--name", longest}}});
  for (int i = 0; i < kMostDataItems; ++i)
    ask({"guest set-data", {"web"}, {{"--key", std::to_string(i)}, {"--value", longest}}});
  EXPECT_TRUE(imported().hardware().at("web")->SerializeAsString() ==
              cluster_.state().hardware().at("web")->SerializeAsString());
}

TEST_F(ExportAtLimits, KeepsTextsThatLookLikeOtherValues) {
  for (const char* notes :
       {"42", "true", "Null", "~", "a: {b}, [c] #d", "*e", "\"f\"\\\n\t\u00e9"}) {
    ask({"vm set", {"web"}, {{"--notes", notes}}});
    ask({"checkpoint create", {"web"}, {}});
  }
  EXPECT_TRUE(imported().hardware().at("web")->SerializeAsString() ==
              cluster_.state().hardware().at("web")->SerializeAsString());
}

TEST_F(ExportAtLimits, KeepsVolumesAndDisks) {
  for (std::size_t i = 1; i < kVolumesMax; ++i) ask({"volume add", {"v" + std::to_string(i)}, {}});
  std::string path = "C:";
  while (path.size() + 15 < kLongestSetting) path += "\\directory";
  ask({"disk create", {path + ".vhdx"}, {{"--size", "64TiB"}}});
  ask({"disk create", {"child.vhdx"}, {{"--parent", "web\\web.vhdx"}}});
  ask({"vm rename", {"web"}, {{"--to", std::string(100, 'w')}}});
  const ClusterState copy = imported();
  EXPECT_EQ(copy.volumes().size(), kVolumesMax);
  EXPECT_EQ(copy.disks().size(), 2U);
}

// The VMs web and db exchange their names, and a new VM takes the name that mail had.
TEST_F(ExportAtLimits, KeepsThePathsOfRenamedVms) {
  for (const char* vm : {"db", "mail"}) ask({"vm create", {vm}, {{"--memory", "1GiB"}}});
  ask({"checkpoint create", {"web"}, {}});
  for (const auto& [from, to] : {std::pair{"web", "x"}, {"db", "web"}, {"x", "db"}, {"mail", "x"}})
    ask({"vm rename", {from}, {{"--to", to}}});
  ask({"vm create", {"mail"}, {{"--memory", "1GiB"}}});
  ask({"disk create", {"child.vhdx"}, {{"--parent", own_disk_path(*cluster_.state().vm("mail"))}}});
  const auto paths = [](const ClusterState& state) {
    std::vector<std::string> all;
    for (const auto& [name, vm] : state.vms())
      for (const VmFile& file : files_of(state, *vm)) all.push_back(name + ": " + describe(file));
    for (const auto& [key, disk] : state.disks()) all.push_back(disk->parent());
    return all;
  };
  const ClusterState copy = imported();
  EXPECT_EQ(paths(copy), paths(cluster_.state()));
  EXPECT_EQ(own_disk_path(*copy.vm("db")), R"(C:\ClusterStorage\Volume1\web\web.vhdx)");
  const pb::Drive& drive = copy.hardware().at("db")->checkpoints(0).settings().drives(0);
  EXPECT_EQ(path_in(drive, *copy.vm("db")), R"(C:\ClusterStorage\Volume1\web\web.vhdx)");
}

TEST(ClusterFileNames, OfFilesAreValidAndUnique) {
  const auto problem = [](const std::string& name) {
    return read_cluster_file(
               "failsim-cluster: 1\nnodes: {HV01: {memory: 8GiB}}\nvms:\n"
               "  web: {owner: HV01, memory: 1GiB}\n"
               "  db: {owner: HV01, memory: 1GiB, file-name: '" +
               name + "'}")
        .problems.at(0)
        .text;
  };
  EXPECT_NE(problem("web").find("The files of VM 'web' are called 'web'."), std::string::npos);
  for (const char* name : {"../web", "web,a/b"})
    EXPECT_NE(problem(name).find("it has a '/'"), std::string::npos);
}

TEST_F(ExportAtLimits, KeepsAllNodesInOneSite) {
  for (NodeId id = 2; id <= kLastNode; ++id)
    ask({"node add", {"HV" + std::to_string(id)}, {{"--site", "site-1"}}});
  const ClusterFile copy =
      cluster_of(to_cluster_file(cluster_.state(), names_of(cluster_.state())));
  EXPECT_EQ(copy.state.nodes().size(), kLastNode);
  for (NodeId id = 1; id <= kLastNode; ++id) EXPECT_EQ(copy.state.layout().site_of(id), 1U);
}

TEST(ClusterFileLimits, CountOnlyVmsGroupsAndResources) {
  std::string names = "r0";
  for (std::size_t i = 1; i <= kMostObjects; ++i) names += ",r" + std::to_string(i);
  const auto problems_in = [](const std::string& more) {
    ClusterFile file;
    return read_steps(three_nodes(more), 0, {}, file);
  };
  EXPECT_TRUE(problems_in("configuration: [" + names + "]").empty());
  EXPECT_EQ(problems_in("groups: {g: {owner: A, resources: [" + names + "]}}").at(0).text,
            "A file has 20000 VMs, groups and resources at most.");
}

}  // namespace
}  // namespace failsim::whatif
