// Each row of the table of needs acts in `whatif` and in `explain group`.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/tools/analysis/whatif/read_cluster.h"
#include "tools/analysis/whatif/group_risks.h"
#include "tools/analysis/whatif/phrases.h"

namespace failsim::whatif {
namespace {

constexpr const char* kConnected = R"(networks: [Client, Cluster]
network-settings: {Cluster: {Role: 1}}
switches: {LAN: {network: Client}}
volumes: {Data: {}}
vms:
  bare: {owner: C, memory: 1GiB}
  loose: {owner: A, memory: 1GiB, adapters: [{switch: LAN, protected: false}]}
  sql: {owner: A, memory: 1GiB, adapters: [LAN], disks: ['C:\ClusterStorage\Data\log.vhdx']}
groups:
  files: {owner: A, resources: {ip: {type: IP Address, Network: Client}}}
)";

constexpr const char* kMirrored = R"(failsim-cluster: 1
witness: share
settings: {S2DEnabled: 1}
nodes: {A: {memory: 8GiB}, B: {memory: 8GiB}, C: {memory: 8GiB}, D: {memory: 8GiB}}
volumes: {Two: {Resiliency: TwoWayMirror}}
vms: {three: {owner: A, memory: 1GiB}, two: {owner: A, memory: 1GiB, volume: Two}}
)";

// Lists the fate and the rule of each group that the first case affects.
std::string fates_in(const std::string& text, const Question& question) {
  const Answer answer = answer_for(text, question);
  std::string fates;
  for (const GroupOutcome& one : answer.latest().outcomes.at(0).groups) {
    fates += (fates.empty() ? "" : ", ") + one.group + " " + std::string(name(one.kind));
    if (!one.rule.empty()) fates += " (" + one.rule + ")";
  }
  return fates;
}

TEST(Dependencies, ALossReachesEveryGroupThatNeedsTheObject) {
  const auto without = [](const std::string& lost) {
    return fates_in(three_nodes(kConnected), {.lose = {lost}});
  };
  EXPECT_EQ(without("Data"), "sql down (volume)");
  EXPECT_EQ(without("Cluster"), "");
  EXPECT_EQ(without("Client"),
            "bare down (network), files down (network), loose down (network), sql down (network)");
  EXPECT_EQ(without("A/Client"), "files restarts, loose down (network), sql moves");
  EXPECT_EQ(without("A/Client,interface/A/Cluster"),
            "files restarts, loose restarts, sql restarts");
  EXPECT_EQ(without("switch/A/LAN"), "loose down (network), sql moves");
  EXPECT_EQ(without("LAN"), "loose down (network), sql down (network)");
}

TEST(Dependencies, AProtectedVmNeedsAMigrationNetworkToEscape) {
  EXPECT_EQ(
      fates_in(three_nodes(kConnected),
               {.lose = {"A/Client"}, .changes = {"cluster MigrationExcludeNetworks Cluster"}}),
      "files restarts, loose down (network), sql down (network)");
}

TEST(Dependencies, AVmWithALocalDiskStaysOnItsNode) {
  const std::string text =
      three_nodes(R"(vms: {v: {owner: A, memory: 1GiB, disks: ['D:\a.vhdx']}})");
  EXPECT_EQ(fates_in(text, {.lose = {"A"}}), "v down (local file)");
  EXPECT_EQ(fates_in(text, {.drain = "A"}), "v stuck (local file)");
}

TEST(Dependencies, AVolumeFailsBeyondItsResiliency) {
  EXPECT_EQ(fates_in(kMirrored, {.lose = {"C"}}), "");
  EXPECT_EQ(fates_in(kMirrored, {.lose = {"C,D"}}), "two down (volume)");
  EXPECT_EQ(fates_in(kMirrored, {.lose = {"C"}, .drain = "D"}), "two down (volume)");
  EXPECT_EQ(fates_in(replaced(kMirrored, "D: {", "D: {state: paused, "), {.lose = {"C"}}),
            "two down (volume)");
  const std::string degraded = replaced(kMirrored, "D: {", "D: {state: down, ");
  const Answer drain = answer_for(degraded, {.drain = "C"});
  EXPECT_EQ(verdict_of(drain.as_it_is.outcomes.at(0)), Verdict::kStuck);
  EXPECT_NE(as_text(drain).find("Already impaired: The volume Two is degraded"), std::string::npos);
}

TEST(Dependencies, ARunningRepairDoesNotCountAsFinished) {
  const ClusterFile file = cluster_of(replaced(kMirrored, "D: {", "D: {state: down, "));
  DryRun cluster(file.state);
  cluster.join(file.names.node_called("D").value());
  pb::Request resume;
  resume.mutable_resume_node()->set_node(file.names.node_called("D").value());
  ASSERT_FALSE(cluster.ask(resume));
  const auto survives = [&] {
    return Forecast(cluster.state(), file.names)
        .survives(cases_of(cluster.state(), file.names, CaseKind::kNode));
  };
  EXPECT_FALSE(survives());
  cluster.settle();
  EXPECT_TRUE(survives());
}

TEST(Dependencies, AGroupWaitsForTheSetThatItStartsAfter) {
  const std::string text = three_nodes(
      "vms: {db: {owner: A, memory: 1GiB, PossibleOwners: [A]}, web: {owner: A, memory: 1GiB}}\n"
      "configuration: {group_set/back: {Groups: [db]}, group_set/front: {Groups: [web], Providers: "
      "[back]}}");
  EXPECT_EQ(about(answer_for(text, {.lose = {"A"}}).as_it_is.outcomes.at(0).recovery),
            "10 min 10 s");
}

TEST(Dependencies, AnImpairedClusterNeverReadsAsIfEverythingRuns) {
  const ClusterFile file =
      cluster_of(replaced(three_nodes(kConnected), "Data: {}", "Data: {state: offline}"));
  Subject subject{file.state, file.names};
  const std::string printed = as_text(answer_to({.require = {"node"}}, subject).value());
  EXPECT_EQ(printed.find("everything runs"), std::string::npos) << printed;
  EXPECT_NE(printed.find("Already impaired: sql is down"), std::string::npos) << printed;
  EXPECT_NE(printed.find("but has 1 group down already"), std::string::npos) << printed;
  subject.has_quorum = false;
  EXPECT_EQ(answer_to({.require = {"node"}}, subject).value().requirement.value().failed.size(),
            3U);
}

TEST(Dependencies, ThePageOfAnImpairedClusterHasOneBannerAndNothingGreen) {
  const std::string page = as_page(answer_for(three_nodes(R"(volumes: {Data: {state: offline}}
vms:
  a: {owner: A, memory: 1GiB, volume: Data}
  b: {owner: B, memory: 1GiB, volume: Data}
  c: {owner: C, memory: 1GiB}
)"),
                                              {.only = {"node"}}));
  EXPECT_NE(page.find("2 already down; the rest runs"), std::string::npos) << page;
  EXPECT_EQ(page.find("fine\""), std::string::npos) << page;
  EXPECT_NE(page.find("note stuck"), std::string::npos);
  EXPECT_EQ(page.find("note stuck"), page.rfind("note stuck"));
}

TEST(Dependencies, TheRisksOfAGroupTellARestartFromAnOutage) {
  const ClusterFile file = cluster_of(three_nodes(kConnected));
  const std::vector<Risk> risks = risks_of(Forecast(file.state, file.names), "sql").value();
  std::string all;
  for (const Risk& risk : risks)
    all += risk.loss.of.front() + " " + std::string(name(risk.outcome.kind)) + "; ";
  EXPECT_EQ(all, "Client down; Volume1 down; Data down; A restarts; A/Client moves; A/LAN moves; ");
}

}  // namespace
}  // namespace failsim::whatif
