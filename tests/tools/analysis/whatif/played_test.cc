// What is foretold is what a cluster does, with heartbeats, elections and guests.
#include "tools/analysis/whatif/trial/played.h"

#include <iostream>
#include <set>

#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "tests/tools/analysis/whatif/read_cluster.h"
#include "tools/analysis/whatif/phrases.h"
#include "tools/analysis/whatif/trial/drawn_cluster.h"

namespace failsim::whatif {
namespace {

TEST(Whatif, ForetellsWhatDrawnClustersDoInVirtualTime) {
  std::set<Verdict> verdicts;
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const ClusterFile file = cluster_of(drawn_cluster(seed, small_shape(seed)));
    for (const CaseKind kind :
         {CaseKind::kNode, CaseKind::kPair, CaseKind::kSite, CaseKind::kDrain}) {
      const std::vector<Case> cases = cases_of(file.state, file.names, kind);
      if (cases.empty()) continue;
      const Case& one = cases[Random(seed).below(cases.size())];
      const Outcome outcome = Forecast(file.state, file.names).prediction({one}).outcomes.front();
      verdicts.insert(verdict_of(outcome));
      EXPECT_EQ(first_misprediction(places_predicted(file.state, outcome),
                                    SimulatedCluster(file, seed).play(one).places),
                "")
          << "seed " << seed << ": " << title_of(one);
    }
  }
  EXPECT_TRUE(verdicts.contains(Verdict::kFine));
  EXPECT_TRUE(verdicts.contains(Verdict::kDown));
  EXPECT_TRUE(verdicts.contains(Verdict::kNoQuorum));
}

TEST(Whatif, FollowsVmsWhoseFilesHaveOtherNames) {
  const ClusterFile file = cluster_of(
      "failsim-cluster: 1\nnodes: {A: {memory: 8GiB}, B: {memory: 8GiB}, C: {memory: 8GiB}}\nvms:\n"
      "  db: {owner: A, memory: 1GiB, file-name: web}\n"
      "  web: {owner: A, memory: 1GiB, file-name: db}");
  const Case one = cases_of(file.state, file.names, CaseKind::kNode).front();
  const Outcome outcome = Forecast(file.state, file.names).prediction({one}).outcomes.front();
  EXPECT_EQ(first_misprediction(places_predicted(file.state, outcome),
                                SimulatedCluster(file, 1).play(one).places),
            "");
}

class LargeCluster : public testing::TestWithParam<std::uint64_t> {};

TEST_P(LargeCluster, PlacesEveryVmAsPredicted) {
  const std::uint64_t seed = GetParam();
  const ClusterFile file =
      cluster_of(drawn_cluster(seed, {.nodes = 16, .vms = 500, .percent_in_use = 80, .sites = 2}));
  const std::vector<Case> cases =
      cases_of(file.state, file.names, seed % 2 == 0 ? CaseKind::kNode : CaseKind::kPair);
  const Case& one = cases[Random(seed).below(cases.size())];
  const Outcome outcome = Forecast(file.state, file.names).prediction({one}).outcomes.front();
  EXPECT_EQ(first_misprediction(places_predicted(file.state, outcome),
                                SimulatedCluster(file, seed).play(one).places),
            "")
      << title_of(one);
}

INSTANTIATE_TEST_SUITE_P(Deep, LargeCluster, testing::Range<std::uint64_t>(1, 21),
                         testing::PrintToStringParamName());

std::set<std::string> predicted_to_serve(const ClusterState& before, const Outcome& outcome) {
  std::set<std::string> groups;
  // A node whose drain fails is not stopped.
  if (!outcome.has_quorum && outcome.count(GroupOutcome::Kind::kStuck) == 0) return groups;
  for (const auto& [group, node] : places_predicted(before, outcome)) groups.insert(group);
  for (const GroupOutcome& affected : outcome.groups) {
    if (affected.returns_later) groups.insert(affected.group);
  }
  return groups;
}

// The kinds of cases take turns. In a third of the clusters, VM load balancing runs first.
void expect_agreement_after_an_hour(std::uint64_t seed) {
  RandomClusterShape shape = small_shape(seed);
  shape.has_dependencies = true;
  const std::string text = drawn_cluster(seed, shape);
  const ClusterFile file = cluster_of(text);
  Forecast forecast(file.state, file.names);
  SimulatedCluster simulated(file, seed);
  if (seed % 3 == 0) {
    forecast = forecast.balanced().value_or(forecast);
    simulated.await_balancing();
  }
  const std::vector<CaseKind> kinds = all_case_kinds();
  std::vector<Case> cases = cases_of(file.state, file.names, kinds[seed % kinds.size()]);
  if (cases.empty()) cases = cases_of(file.state, file.names, CaseKind::kNode);
  const Case& one = cases[Random(seed).below(cases.size())];
  const Outcome outcome = forecast.prediction({one}).outcomes.front();
  std::set<std::string> serving;
  for (const auto& [group, node] : simulated.play_for_an_hour(one)) serving.insert(group);
  std::cout << "seed " << seed << ", " << name(one.kind) << ": " << result_of(outcome) << "\n";
  EXPECT_EQ(predicted_to_serve(forecast.state(), outcome), serving) << title_of(one) << "\n"
                                                                    << text;
}

class OneHourLater : public testing::TestWithParam<std::uint64_t> {};

TEST_P(OneHourLater, ThePredictedGroupsServeTheirClients) {
  expect_agreement_after_an_hour(GetParam());
}

INSTANTIATE_TEST_SUITE_P(Quick, OneHourLater, testing::Values(3, 6, 11, 172),
                         testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Deep, OneHourLater, testing::Range<std::uint64_t>(1, 201),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace failsim::whatif
