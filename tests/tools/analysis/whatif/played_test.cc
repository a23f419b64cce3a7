// What is foretold is what a cluster does, with heartbeats, elections and guests.
#include "tools/analysis/whatif/trial/played.h"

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
      const Outcome outcome = look_ahead(file.state, file.names, {one}).outcomes.front();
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

}  // namespace
}  // namespace failsim::whatif
