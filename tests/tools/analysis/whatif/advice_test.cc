// Advice is checked as a user would check it: by asking again with its changes.
#include <algorithm>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "tests/file_content.h"
#include "tests/tools/analysis/whatif/read_cluster.h"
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
    return std::ranges::all_of(
        cases_of(cluster.state(), cluster.names(), kind),
        [&](const Case& one) { return cluster.outcome_of(one).is_survived(); });
  });
}

// Returns the changes, after checking that they suffice and that none can be dropped.
std::vector<std::string> checked_advice(const std::string& text,
                                        const std::vector<std::string>& kinds = {"single"}) {
  const ClusterFile file = cluster_of(text);
  const auto [scope, advice] =
      answer_to({.only = kinds, .advise = true}, {file.state, file.names}).take().advice.value();
  std::vector<std::string> changes;
  changes.reserve(advice.remedies.size());
  for (const Remedy& remedy : advice.remedies) changes.push_back(remedy.change);
  EXPECT_TRUE(advice.is_minimal && advice.unsolved.empty()) << text;
  EXPECT_TRUE(passes_with(file, changes, scope.kinds)) << text;
  for (const std::string& change : changes) {
    std::vector<std::string> others = changes;
    std::erase(others, change);
    EXPECT_FALSE(passes_with(file, others, scope.kinds)) << change << " is not needed:\n" << text;
  }
  return changes;
}

TEST(Advice, IsSufficientAndMinimalForTheExamples) {
  int advised = 0;
  for (const auto& entry :
       std::filesystem::directory_iterator(FAILSIM_SOURCE_DIR "/tools/analysis/whatif/clusters")) {
    if (entry.path().extension() != ".yaml") continue;
    const std::string text = content_of(entry.path().string());
    advised += checked_advice(text).empty() ? 0 : 1;
    checked_advice(text, {"single", "drain"});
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
  std::vector<std::string> changes;
  changes.reserve(advice.remedies.size());
  for (const Remedy& remedy : advice.remedies) changes.push_back(remedy.change);
  EXPECT_FALSE(advice.is_minimal);
  EXPECT_TRUE(passes_with(file, changes, {CaseKind::kNode}));
}

}  // namespace
}  // namespace failsim::whatif
