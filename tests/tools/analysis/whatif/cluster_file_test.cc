#include <array>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "cluster/apply/stored_hardware.h"
#include "cluster/base/random.h"
#include "cluster/property/utf16.h"
#include "tests/file_content.h"
#include "tests/fuzz/target.h"
#include "tests/tools/analysis/whatif/read_cluster.h"

namespace failsim::whatif {
namespace {

std::string everything() {
  return content_of(FAILSIM_SOURCE_DIR "/tests/fuzz/seeds/cluster_file_fuzz/everything.yaml");
}

std::string written_again(const std::string& text) {
  const ClusterFile file = cluster_of(text);
  return to_cluster_file(file.state, file.names);
}

std::string problems_of(const std::string& text) {
  std::string lines;
  for (const auto& problem : read_cluster_file(text).problems) {
    lines += scenario::to_line("f", problem);
  }
  return lines;
}

TEST(ClusterFile, IsWrittenAsItWasRead) {
  EXPECT_EQ(written_again(everything()), everything());
}

TEST(ClusterFile, NumbersNodesByTheirSitesAndLeavesTheOtherNumbersVacant) {
  const ClusterFile file = cluster_of(everything());
  const std::map<NodeId, std::string> expected = {
      {1, "HV01"}, {2, "Knoten ä"}, {3, "HV02"}, {5, "HV03"}};
  EXPECT_EQ(file.names.nodes, expected);
  EXPECT_TRUE(file.state.node(4)->evicted());
  EXPECT_EQ(file.state.cluster_dword("LowerQuorumPriorityNodeId"), 3U);
}

TEST(ClusterFile, CarriesEveryPropertyThatAClientCanSet) {
  const std::map<ObjectKind, std::pair<std::string, std::string>> places = {
      {ObjectKind::kCluster, {"", "settings: {@}"}},
      {ObjectKind::kVm, {"v", "vms: {v: {owner: node-1, memory: 1GiB, @}}"}},
      {ObjectKind::kGroup, {"v", "vms: {v: {owner: node-1, memory: 1GiB, @}}"}},
      {ObjectKind::kVolume, {"Data", "volumes: {Data: {@}}"}},
      {ObjectKind::kResource, {"r", "groups: {g: {owner: node-1, resources: {r: {@}}}}"}}};
  for (const auto& [kind, place] : places) {
    for (const PropertySpec& spec : properties_of(kind)) {
      const bool is_said_otherwise =
          spec.name == "MigrationState" || spec.name.ends_with("Count") ||
          is_hardware_json(spec.name) ||
          (spec.is_private() && spec.types[0].ends_with("Witness")) ||
          (kind == ObjectKind::kResource && spec.name == "PersistentState");
      if (spec.access == Access::kReadOnly || is_said_otherwise) continue;
      std::string field = std::string(spec.name) + ": '" + to_text(default_value(spec)) + "'";
      if (spec.is_private()) field += ", type: " + std::string(spec.types[0]);
      const std::string text = "failsim-cluster: 1\nnodes: {node-1: {memory: 8GiB}}\n" +
                               replaced(place.second, "@", field);
      EXPECT_TRUE(cluster_of(written_again(text)).state.is_set(kind, place.first, spec.name))
          << field;
    }
  }
}

TEST(ClusterFile, IsTheSameHoweverItWasSaved) {
  const std::string text = everything();
  const std::string of_windows = "\xEF\xBB\xBF" + replaced(text, "\n", "\r\n");
  const std::string little = utf16le_of_utf8(of_windows).take();
  std::string big = little;
  for (std::size_t at = 0; at < big.size(); at += 2) std::swap(big[at], big[at + 1]);
  const std::string shouted =
      replaced(replaced(replaced(text, "memory", "Memory"), "owner: HV", "OWNER: hv"),
               "state: paused", "State: Paused");
  for (const std::string& saved :
       {of_windows, little, big, shouted, replaced(text, "\n", "\r"),
        replaced(text, "\n", "  \n\n"), replaced(text, "[HV01, HV02]", "[HV01,\xC2\xA0HV02]"),
        "Ours:\n```yaml\n" + text + "```\n"}) {
    EXPECT_EQ(written_again(saved), text);
  }
}

TEST(ClusterFile, TakesTheWordsAndUnitsOfWindows) {
  EXPECT_EQ(written_again(R"(failsim-cluster: 1
profile: Windows Server 2019
witness: File Share Witness
networks: LAN, Cluster
settings: {ResiliencyDefaultPeriod: 2min, DynamicQuorum: False, RootMemoryReserved: -1}
hosts:
  - {Name: HV01, MemoryCapacity: "262.144 MB", State: Up}
  - HV02: {memory: 128Gi}
vms:
  - Name: web
    OwnerNode: hv01.corp.example
    MemoryStartup: 16,384 MB
    MemoryAssigned: 20 GB
    State: Online
    Priority: High
    AntiAffinityClassNames: sql, dc
  - {Name: db, ComputerName: HV02, memory: "1,5 GB", State: TurnedOff, IsClustered: Yes,
     AntiAffinityClassNames: [SQL]}
)"),
            R"(failsim-cluster: 1
name: failsim
profile: "2019"
witness: share
networks: [LAN, Cluster]

settings:
  DynamicQuorum: 0
  ResiliencyDefaultPeriod: 120
  RootMemoryReserved: 4294967295

nodes:
  HV01: {memory: 256GiB}
  HV02: {memory: 128GiB}

vms:
  db: {owner: HV02, memory: 1536MiB, state: off, AntiAffinityClassNames: [sql]}
  web: {owner: HV01, memory: 16GiB, grown-to: 20GiB, AntiAffinityClassNames: [sql, dc], Priority: 3000}
)");
}

TEST(ClusterFile, HasTheProfileOfTheOptionThenItsOwnThenTheNewest) {
  const auto profile_of = [](const std::string& more, const ProfileChoice& choice) {
    return read_cluster_file(three_nodes(more), 0, choice).cluster.value().state.profile().name;
  };
  EXPECT_EQ(profile_of("", {}), "fast");
  EXPECT_EQ(profile_of("", {.is_realistic = true}), "2025");
  EXPECT_EQ(profile_of("realistic: true", {}), "2025");
  EXPECT_EQ(profile_of("profile: fast", {.is_realistic = true}), "fast");
  EXPECT_EQ(profile_of("settings: {Profile: 2016}\nrealistic: true", {}), "2016");
  EXPECT_EQ(profile_of("profile: 2016", {.given = find_profile("2019")}), "2019");
  EXPECT_EQ(profile_of("settings: {Realistic: 2}", {}), "2025") << "an export of 0.5.0";
}

TEST(ClusterFile, WarnsOfWhatItCannotTakeAsItIs) {
  const std::vector<std::pair<std::string, std::string>> files = {
      {"warnings: [Something is missing.]", "f: Something is missing."},
      {"networks: [a, b, c, d, e]", "f:3:1: Only the first 4 networks are used."},
      {"vms: {v: {owner: A, memory: 1GiB, VirtualSwitch: DMZ}}",
       "f:3:35: No node lists its virtual switches, so every node is assumed to have DMZ. List "
       "them in 'switches', or in the VirtualSwitches of each node."},
      {"vms:\n v: {owner: A, memory: 1GiB, SameNodeRules: r}\n w: {owner: B, memory: 1GiB, "
       "SameNodeRules: R}",
       "f:4:2: v is on A, but its rules move it to B."},
      {"vms: {v: {owner: A, memory: 12GiB, state: off}}",
       "f:3:7: v could not start on A with its 12 GiB, so it is given 10 GiB."},
      {"vms: {v: {owner: A, memory: 12GiB, MemoryAssigned: 2GiB}}",
       "f:3:7: v needs 12 GiB to restart, but counts with the 2 GiB that it has, because A is "
       "full. A failover needs more memory than is shown."},
      {"vms: {v: {owner: A, memory: 8GiB, MemoryAssigned: 2GiB}}", ""}};
  for (const auto& [more, expected] : files) {
    std::string lines;
    for (const auto& one : cluster_of(three_nodes(more)).warnings) lines += to_line("f", one);
    EXPECT_EQ(lines, expected);
  }
}

TEST(ClusterFile, WarnsOfARunningVmThatCannotRun) {
  const auto first_warning = [](const std::string& text) {
    return cluster_of(text).warnings.at(0).text;
  };
  EXPECT_EQ(first_warning(three_nodes(
                "volumes: {V: {state: offline}}\nvms: {v: {owner: A, memory: 1GiB, volume: V}}")),
            "v is on A, but it cannot run there: the volume V is Unavailable. No case counts it as "
            "down.");
  EXPECT_EQ(first_warning(replaced(three_nodes("vms: {v: {owner: C, memory: 32GiB}}"),
                                   "C: {memory: 10GiB", "C: {state: down, memory: 64GiB")),
            "v is on C, which is Down, and no other node can start it. No case counts it as down.");
}

TEST(ClusterFile, ANodeThatIsDownKeepsItsVoteWithoutDynamicQuorum) {
  const std::string text = replaced(three_nodes(""), "C: {", "C: {state: Down, ");
  const Outcome outcome = answer_for(text, {.lose = {"A"}}).as_it_is.outcomes.front();
  EXPECT_EQ(outcome.votes, 3U);
  EXPECT_FALSE(outcome.has_quorum);
}

TEST(ClusterFile, TellsWhatIsWrongAndWhere) {
  const std::vector<std::array<std::string, 3>> mistakes = {
      {"Priority:", "Prioritty:",
       "f:37:5: The key \"Prioritty\" is unknown. Did you mean \"Priority\"?"},
      {"owner: HV01", "owner: HV1",
       "f:35:5: owner: There is no node \"HV1\". Did you mean \"HV01\"?"},
      {"    memory: 16GiB\n", "", "f:34:3: db: Its memory is missing."},
      {"16GiB", "65GiB", "f:34:3: HV01 has 65536 MiB of memory free and the VM needs 66560 MiB."},
      {"[HV01, HV02]", "[HV01]", "VM 'web' is on HV02"},
      {"  old:", "  WEB:", "f:44:3: \"web\" is given twice; keys are not case-sensitive."},
      {"  old:", "  \xC3\xA9: {}\n  e\xCC\x81:", "their Unicode form (NFC or NFD) is ignored."},
      {"ä", "\xE4", "f:17:1: This line is not valid UTF-8. Save the file as UTF-8."},
      {"16GiB", "16",
       "f:36:5: memory: \"16\" has no unit, so it would mean bytes. Did you mean 16GiB"},
      {"16GiB", "1,500 GB", "is ambiguous: the comma may separate thousands or decimals."},
      {"memory: 8GiB", "memory: 8GiB, MemoryStartup: 9GiB", "means the same as \"memory\"."},
      {"[HV01, HV02]", "HV01, HV02", "Between braces a comma ends a value"},
      {"state: saved", "state: saved, MemoryAssigned: 1GiB", "The VM is saved, so it cannot have"},
      {"settings:\n  Dyn", "settings:\n  Profile: '2016'\n  Dyn", "have another Profile"},
      {"failsim-cluster", "Our cluster\nfailsim-cluster", "If it is a title, begin it with #."},
      {"failsim-cluster", "failsim", "f:1:1: This is not a cluster file"},
      {"name: all", "name: " + std::string(kLongestClusterFile, 'a'), "8 MiB at most"}};
  for (const auto& [from, to, told] : mistakes) {
    const std::string problems = problems_of(replaced(everything(), from, to));
    EXPECT_NE(problems.find(told), std::string::npos) << problems;
  }
}

TEST(ClusterFile, DropsNoEntryOutsideACodeBlock) {
  const std::string block =
      "```\n" + three_nodes("vms:\n  a: {owner: A, memory: 1GiB}\n") + "```\n";
  EXPECT_EQ(problems_of(block + "Note: this is ours.\n"), "");
  for (const std::string& text :
       {block + "  b: {owner: A, memory: 1GiB}\n", "witness: share\n" + block}) {
    EXPECT_NE(problems_of(text).find("Remove the lines with ```."), std::string::npos) << text;
  }
}

TEST(ClusterFile, HoldsForTruncationsAndRandomChanges) {
  const std::string text = everything();
  const auto feed = [](const std::string& input) {
    const std::vector<std::uint8_t> data(input.begin(), input.end());
    EXPECT_EQ(LLVMFuzzerTestOneInput(data.data(), data.size()), 0);
  };
  for (std::size_t size = 0; size <= text.size(); size += 5) feed(text.substr(0, size));
  constexpr std::string_view kSigns = "{}[]:,#&*'\" \n0;aZ";
  Random random(1);
  for (int round = 0; round < 600; ++round) {
    const std::string piece = random.below(2) == 0
                                  ? std::string(kSigns.substr(random.below(kSigns.size()), 1))
                                  : text.substr(random.below(text.size()), random.below(30));
    feed(std::string(text).replace(random.below(text.size()), random.below(4), piece));
  }
}

}  // namespace
}  // namespace failsim::whatif
