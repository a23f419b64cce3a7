#include <array>
#include <string>

#include <gtest/gtest.h>

#include "cluster/state/host_fit.h"
#include "cluster/state/links.h"
#include "cluster/state/vm_files.h"
#include "tests/tools/analysis/whatif/read_cluster.h"

namespace failsim::whatif {
namespace {

constexpr const char* kFileWithNeeds = R"(networks: [Cluster, Client, Outer]
switches: {LAN: {network: Client}, DMZ: {network: [Outer]}}
volumes: [Data, Logs]
vms:
  sql:
    owner: A
    memory: 1GiB
    disks: ['C:\ClusterStorage\Data\a.vhdx', 'c:/clusterstorage/logs/b.avhdx']
    images: 'D:\iso\setup, new.iso'
    adapters: [lan, {switch: DMZ, protected: false}]
    ProcessorProfile: 3
    processor-compatibility: true
groups:
  shop: {owner: B, resources: {ip: {type: IP Address, Network: outer}}}
)";

std::string remarks_about(const std::string& text) {
  const ClusterReading reading = read_cluster_file(text);
  std::string lines;
  for (const auto& one : reading.cluster ? reading.cluster->warnings : reading.problems)
    lines += to_line("f", one);
  return lines;
}

TEST(FileDependencies, AreReadAndSurviveAnExport) {
  const ClusterFile first = cluster_of(three_nodes(kFileWithNeeds));
  for (const ClusterFile& file : {first, cluster_of(to_cluster_file(first.state, first.names))}) {
    const ClusterState& state = file.state;
    const pb::Vm& sql = *state.vm("sql");
    EXPECT_TRUE(file.warnings.empty()) << file.warnings.front().text;
    const std::vector<std::string> volumes = volumes_of(state, sql);
    EXPECT_EQ(std::set(volumes.begin(), volumes.end()),
              (std::set<std::string>{"Data", "Logs", "Volume1"}));
    EXPECT_EQ(local_file(state, sql).value().path, "D:\\iso\\setup, new.iso");
    EXPECT_EQ(needs_of(state, "sql").processor, 1U);
    const std::vector<ClientLink> links = adapter_links(state, sql, *state.node(3));
    EXPECT_EQ(links.at(0).networks, std::vector<NetworkId>{2});
    EXPECT_TRUE(links.at(0).is_protected);
    EXPECT_EQ(links.at(1).networks, std::vector<NetworkId>{3});
    EXPECT_FALSE(links.at(1).is_protected);
    EXPECT_EQ(address_links(state, *state.group("shop"), *state.node(2)).at(0).networks,
              std::vector<NetworkId>{3});
  }
}

TEST(FileDependencies, ReachTheVerdict) {
  for (const auto& [lost, down] :
       {std::pair("Logs", 1U), {"A", 1U}, {"Client", 1U}, {"Outer", 2U}, {"Cluster", 0U}}) {
    const Answer answer = answer_for(three_nodes(kFileWithNeeds), {.lose = {lost}});
    EXPECT_EQ(answer.as_it_is.outcomes.at(0).down(), down) << lost;
  }
}

TEST(FileDependencies, AMistakeIsReportedWithItsLineAndCause) {
  const std::vector<std::array<std::string, 4>> mistakes = {
      {"\\Data\\", "\\Date\\", "f:10:", "There is no volume \"Date\"."},
      {"D:\\iso\\", "", "f:11:", "is not a full path."},
      {"[lan,", "[WAN,", "f:12:", "A has no virtual switch 'WAN'."},
      {"protected:", "protectd:", "f:12:", "Did you mean \"protected\"?"},
      {"network: Client", "network: Clients", "f:4:", "There is no network \"Clients\"."},
      {"Network: outer", "Network: Inner", "f:16:", "There is no network \"Inner\""},
      {"[Data, Logs]", "{Data: {state: offline}, Logs: {}}", "f:7:", "Data"},
      {"A: {", "A: {state: down, ", "f:7:", "which is Down, and no other node can start it."}};
  for (const auto& [from, to, line, cause] : mistakes) {
    const std::string told = remarks_about(replaced(three_nodes(kFileWithNeeds), from, to));
    EXPECT_TRUE(told.starts_with(line) && told.find(cause) != std::string::npos)
        << to << ": " << told;
  }
}

TEST(FileDependencies, AVmThatItsNodeCannotRunIsReported) {
  const std::vector<std::array<std::string, 3>> misfits = {
      {"VirtualSwitches: DMZ", "VirtualSwitch: LAN", "LAN"},
      {"ProcessorProfile: 2", "ProcessorProfile: 3", "x86-64-v3 and A has x86-64-v2"},
      {"ConfigurationVersionMaximum: 9", "ConfigurationVersion: 10", "A supports 5 to 9"},
      {"StoragePaths: /b", "VmStoreRootPath: /a", "which A does not reach"},
      {"NodeWeight: 1", "PossibleOwners: B", "possible owner"}};
  for (const auto& [of_node, of_vm, cause] : misfits) {
    const std::string text = three_nodes("vms: {v: {owner: A, memory: 1GiB, " + of_vm + "}}");
    const std::string told = remarks_about(replaced(text, "A: {", "A: {" + of_node + ", "));
    EXPECT_TRUE(told.starts_with("f:3:") && told.find(cause) != std::string::npos)
        << of_vm << ": " << told;
  }
}

TEST(FileDependencies, NodesHaveTheSwitchesOfTheVmsIfNoneListsAny) {
  for (const char* adapter : {"VirtualSwitch: LAN", "switches: [LAN, DMZ]"}) {
    const std::string text =
        three_nodes(std::string("vms: {v: {owner: A, memory: 1GiB, ") + adapter + "}}");
    const Outcome outcome = answer_for(text, {.lose = {"A"}}).as_it_is.outcomes.at(0);
    EXPECT_EQ(outcome.count(GroupOutcome::Kind::kRestarts), 1U) << adapter;
  }
}

}  // namespace
}  // namespace failsim::whatif
