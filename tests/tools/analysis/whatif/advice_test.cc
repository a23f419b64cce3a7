// Advice is checked as a user would check it: by asking again with its changes.
#include <algorithm>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "tests/file_content.h"
#include "tests/tools/analysis/whatif/read_cluster.h"
#include "tools/analysis/whatif/phrases.h"
#include "tools/analysis/whatif/trial/drawn_cluster.h"

namespace failsim::whatif {
namespace {

bool passes_with(const ClusterFile& file, const std::vector<std::string>& changes,
                 const std::vector<CaseKind>& kinds) {
  Forecast cluster(file.state, file.names);
  for (const std::string& change : changes) {
    if (cluster.change(change)) return false;
  }
  return std::ranges::all_of(kinds, [&cluster](CaseKind kind) {
    return cluster.survives(cases_of(cluster.state(), cluster.names(), kind));
  });
}

std::vector<std::string> changes_in(const Choice& choice) {
  std::vector<std::string> changes;
  changes.reserve(choice.remedies.size());
  for (const Remedy& remedy : choice.remedies) changes.push_back(remedy.change);
  return changes;
}

// Checks that each choice suffices and that none of its changes can be dropped. Returns the first.
std::vector<std::string> checked_advice(const std::string& text,
                                        const std::vector<std::string>& kinds = {"single"}) {
  const ClusterFile file = cluster_of(text);
  const auto [scope, advice] =
      answer_to({.only = kinds, .advise = true}, {file.state, file.names}).take().advice.value();
  EXPECT_TRUE(advice.unsolved.empty()) << text;
  EXPECT_EQ(advice.choices.empty(), passes_with(file, {}, scope.kinds)) << text;
  for (const Choice& choice : advice.choices) {
    const std::vector<std::string> changes = changes_in(choice);
    EXPECT_TRUE(choice.is_minimal && passes_with(file, changes, scope.kinds)) << text;
    for (const std::string& change : changes) {
      std::vector<std::string> others = changes;
      std::erase(others, change);
      EXPECT_FALSE(passes_with(file, others, scope.kinds)) << change << " is not needed:\n" << text;
    }
  }
  return advice.choices.empty() ? std::vector<std::string>() : changes_in(advice.choices.front());
}

// Returns the entries of `count` VMs of 1 GiB.
std::string small_vms(const std::string& owner, int count) {
  std::string text;
  for (int i = 1; i <= count; ++i) {
    text.append("\n  ")
        .append(owner)
        .append(std::to_string(i))
        .append(": {memory: 1GiB, owner: ")
        .append(owner)
        .append("}");
  }
  return text;
}

TEST(Advice, IsSufficientAndMinimalForTheExamples) {
  int advised = 0;
  for (const auto& entry :
       std::filesystem::directory_iterator(FAILSIM_SOURCE_DIR "/tools/analysis/whatif/clusters")) {
    if (entry.path().extension() != ".yaml") continue;
    const std::string text = content_of(entry.path().string());
    // No change helps the VMs on a switch if its network is lost.
    const std::string kinds =
        text.find("VirtualSwitch") == std::string::npos ? "single" : "node,witness";
    advised += checked_advice(text, {kinds}).empty() ? 0 : 1;
    checked_advice(text, {kinds, "drain"});
  }
  EXPECT_EQ(advised, 5);
}

TEST(Advice, IsSufficientAndMinimalForRandomClusters) {
  int advised = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    RandomClusterShape shape = small_shape(seed);
    shape.has_equal_nodes = seed % 2 == 0;
    advised += checked_advice(drawn_cluster(seed, shape)).empty() ? 0 : 1;
  }
  EXPECT_GT(advised, 50);
}

TEST(Advice, AddressesEachCause) {
  const std::vector<std::pair<std::string, std::string>> causes = {
      {"Priority: 0", "group/v Priority 1000"},
      {"FailoverThreshold: 0", "group/v FailoverThreshold 2"},
      {"clustered: false", "vm/v clustered true"},
      {R"(disks: ['D:\a.vhdx'], images: ['D:\b.iso'])", "vm/v local-files Volume1"},
      {"LockedFromMoving: 1", "group/v LockedFromMoving 0"},
      {"PossibleOwners: [A]", "group/v PossibleOwners +B"},
      {"resources: {my disk: {PossibleOwners: [A]}}", "\"resource/my disk\" PossibleOwners +B"},
      {"volume: Local", "volume/Local UnreachableFrom \"\""}};
  for (const auto& [setting, change] : causes) {
    const std::string text = three_nodes(
        "volumes: {Local: {UnreachableFrom: [B, C]}}\nvms: {v: {owner: A, memory: 1GiB, " +
        setting + "}}");
    EXPECT_EQ(checked_advice(text, {"node", "drain"}), std::vector{change});
  }
}

TEST(Advice, MovesAVmRatherThanAskingForMemory) {
  const std::string text = three_nodes(
      "vms: {big: {owner: A, memory: 8GiB}, b: {owner: B, memory: 3GiB}, c: {owner: C, memory: "
      "3GiB}}");
  EXPECT_EQ(checked_advice(text, {"node"}), std::vector<std::string>{"vm/b owner C"});
}

TEST(Advice, GivesASingleNodeASecondOneAndAWitness) {
  const std::string text =
      "failsim-cluster: 1\nnodes: {A: {memory: 8GiB}}\nvms: {v: {owner: A, memory: 1GiB}}";
  EXPECT_EQ(checked_advice(text, {"node"}),
            (std::vector<std::string>{"cluster witness share", "add node/NEW1"}));
}

TEST(Advice, SaysWhatItCannotSolve) {
  const std::string text = three_nodes(
      "groups: {g: {owner: A, resources: {r: {FailingNodes: [B, C], RestartAction: 0}}}}");
  const std::string told = as_text(answer_for(text, {.only = {"node"}, .advise = true}));
  EXPECT_NE(told.find("No change was found that helps if A is lost."), std::string::npos) << told;
}

TEST(Advice, StillWorksWhenItsEffortRunsOut) {
  const ClusterFile file = cluster_of(
      content_of(FAILSIM_SOURCE_DIR "/tools/analysis/whatif/clusters/no-spare-node.yaml"));
  const Goal goal = [](const Forecast& one) {
    return cases_of(one.state(), one.names(), CaseKind::kNode);
  };
  const Advice advice = advise(Forecast(file.state, file.names), goal, 1);
  ASSERT_FALSE(advice.choices.empty());
  for (const Choice& choice : advice.choices) {
    EXPECT_FALSE(choice.is_minimal);
    EXPECT_TRUE(passes_with(file, changes_in(choice), {CaseKind::kNode}));
  }
}

TEST(Advice, OffersMovesThenMemoryThenAHost) {
  const std::string text = three_nodes(
      "settings: {AutoBalancerMode: 0}\nvms:\n  x: {owner: A, memory: 5GiB}\n  y: {owner: B, "
      "memory: 5GiB}" +
      small_vms("A", 1) + small_vms("B", 1) + small_vms("C", 7));
  EXPECT_EQ(checked_advice(text, {"node"}),
            (std::vector<std::string>{"vm/A1 owner C", "vm/B1 owner C"}));
  const Answer answer = answer_for(text, {.require = {"node"}});
  const std::vector<Choice>& choices = answer.advice.value().second.choices;
  ASSERT_EQ(choices.size(), 3U);
  EXPECT_EQ(choices[1].means(), Means::kMemory);
  EXPECT_EQ(changes_in(choices[2]), std::vector<std::string>{"add node/NEW1"});
  const std::string printed = as_text(answer);
  EXPECT_NE(printed.find("  'add node/NEW1'"), std::string::npos) << printed;
  EXPECT_LT(printed.rfind("--change '"), printed.find("Or instead")) << printed;
}

TEST(Advice, AndVerdictsAllowForLoadBalancing) {
  const std::string text =
      three_nodes("vms:\n  x: {owner: A, memory: 8GiB}" + small_vms("B", 2) + small_vms("C", 9));
  const Answer answer = answer_for(text, {.require = {"node"}});
  EXPECT_EQ(result_of(answer.as_it_is.outcomes.at(0)),
            "survived now; after load balancing, 1 down: memory");
  EXPECT_EQ(sentence_of(answer.requirement.value()),
            "FAIL: the cluster has to survive the loss of any node, but after VM load balancing it "
            "will not if A is lost.");
  EXPECT_EQ(checked_advice(text, {"node"}), std::vector<std::string>{"cluster AutoBalancerMode 0"});
  EXPECT_FALSE(
      answer_for(text, {.headroom_bytes = kGibibyte}).headroom.value().second.is_survived_now);
}

TEST(Advice, StillHelpsTheOtherGroupsOfACaseThatItCannotSolve) {
  const std::string text = three_nodes(
      "vms: {v: {owner: A, memory: 1GiB, Priority: 0}}\n"
      "groups: {g: {owner: A, resources: {r: {FailingNodes: [B, C], RestartAction: 0}}}}");
  const Advice advice = answer_for(text, {.require = {"node"}}).advice.value().second;
  EXPECT_EQ(advice.unsolved.size(), 1U);
  EXPECT_EQ(changes_in(advice.choices.at(0)), std::vector<std::string>{"group/v Priority 1000"});
}

TEST(Advice, TurnsOnCompatibilityModeForOlderProcessors) {
  const std::string text =
      replaced(replaced(three_nodes("vms: {v: {owner: A, memory: 1GiB, ProcessorProfile: 2}}"),
                        "B: {", "B: {ProcessorProfile: 1, "),
               "C: {", "C: {ProcessorProfile: 1, ");
  EXPECT_EQ(checked_advice(text, {"drain"}),
            std::vector<std::string>{"vm/v processor-compatibility true"});
}

TEST(Advice, MirrorsAVolumeThatHasOneCopy) {
  const std::string text = three_nodes(
      "settings: {S2DEnabled: 1}\nvolumes: {V: {Resiliency: Simple}}\nvms: {v: {owner: A, memory: "
      "1GiB, volume: V}}");
  EXPECT_EQ(checked_advice(text, {"node"}),
            std::vector<std::string>{"volume/V Resiliency TwoWayMirror"});
}

}  // namespace
}  // namespace failsim::whatif
