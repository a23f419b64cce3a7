// Three hundred seeds and more, each run twice: no invariant broken, and both runs alike.

#include <optional>
#include <set>
#include <sstream>

#include <gtest/gtest.h>

#include "tools/analysis/explore/draw.h"
#include "tools/analysis/explore/explore.h"

namespace failsim::explore {
namespace {

constexpr std::uint64_t kSeedsEach = 25;

Report run_twice(std::uint64_t first_seed, std::uint64_t seeds,
                 std::optional<std::uint32_t> nodes = std::nullopt) {
  CampaignOptions options;
  options.first_seed = first_seed;
  options.seeds = seeds;
  options.twice_every = 1;
  options.jobs = 1;  // the tests themselves run side by side
  const Worlds worlds =
      drawn_worlds(nodes ? "failsim simulate" : "failsim explore", nodes, /*plant=*/"");
  std::ostringstream err;
  Report report = run_campaign(options, {}, worlds, err);
  print_failures(report, err);
  EXPECT_TRUE(report.failures.empty()) << err.str();
  EXPECT_EQ(report.twice, seeds);
  return report;
}

class Chaos : public testing::TestWithParam<std::uint64_t> {};

// A rule that was never put to the test, and an end of a migration that was never seen, prove
// nothing.
void expect_coverage(const Report& report, const std::set<std::string>& rare = {}) {
  for (const std::string& label : gaps(report.coverage, report.evaluations).never_evaluated)
    EXPECT_TRUE(rare.contains(label)) << label << " was never evaluated.";
  for (const char* end :
       {"migration Setup -> Data Transfer", "migration Data Transfer -> Move",
        "migration Move -> No Migration", "migration Data Transfer -> Canceled",
        "migration Data Transfer -> Failure", "event owner", "acknowledged write"}) {
    EXPECT_TRUE(report.coverage.contains(end)) << end;
  }
}

TEST_P(Chaos, BreaksNoInvariantAndReplays) {
  // These invariants need more seeds. DeepChaos has no exception.
  const std::set<std::string> rare = {"S43", "S44", "S45", "S18", "S21", "S26", "S27", "S28",
                                      "S29", "S30", "S31", "S32", "S35", "S37", "S39", "L5"};
  expect_coverage(run_twice(GetParam() * kSeedsEach + 1, kSeedsEach), rare);
}

INSTANTIATE_TEST_SUITE_P(Seeds, Chaos, testing::Range<std::uint64_t>(0, 2));

// These seeds form one campaign, because not every 25 of them cancel a Data Transfer phase.
TEST(DeepChaos, BreaksNoInvariantAndReplays) {
  expect_coverage(run_twice(2 * kSeedsEach + 1, 10 * kSeedsEach));
}

// With every third of those above, three hundred in which members and votes change.
class ChaosOfMembers : public testing::TestWithParam<std::uint64_t> {};

TEST_P(ChaosOfMembers, BreaksNoInvariant) {
  std::map<std::string, std::uint64_t> coverage;
  for (std::uint64_t i = 0; i < kSeedsEach; ++i) {
    const std::uint64_t seed = kFirstSeedOfMembers + GetParam() * kSeedsEach + i;
    scenario::Outcome outcome = run_drawn(draw(seed, std::nullopt), nullptr, nullptr);
    for (const auto& found : outcome.violations) ADD_FAILURE() << seed << ": " << found.text;
    coverage.merge(outcome.coverage);
  }
  for (const char* seen :
       {"event node-added", "event node-evicted", "event vote", "event witness"}) {
    EXPECT_TRUE(coverage.contains(seen)) << seen;
  }
}

INSTANTIATE_TEST_SUITE_P(Seeds, ChaosOfMembers, testing::Range<std::uint64_t>(0, 2));
INSTANTIATE_TEST_SUITE_P(Deep, ChaosOfMembers, testing::Range<std::uint64_t>(2, 8));

void expect_no_violation(std::uint64_t seed, const std::string& seen) {
  const scenario::Outcome outcome = run_drawn(draw(seed, std::nullopt), nullptr, nullptr);
  for (const auto& found : outcome.violations) ADD_FAILURE() << seed << ": " << found.text;
  EXPECT_TRUE(outcome.coverage.contains(seen)) << seed;
}

// The node takes no notice of it, so the judge must not take it for heard.
TEST(ChaosOfOneSeed, AHeartbeatFromBeforeAForcedQuorumDoesNotCount) {
  expect_no_violation(1000000033391, "event quorum-not-forced");
}

TEST(ChaosOfOneSeed, AWitnessIsNeverTheOnlyVoter) {
  expect_no_violation(1000000079396, "event witness");
}

TEST(ChaosOfOneSeed, ADrainMayWaitForASuspendedMigration) {
  expect_no_violation(1000000072167, "event node-paused");
}

TEST(ChaosOfOneSeed, AQueuedMigrationMayKeepARivalFromItsTarget) {
  expect_no_violation(101306, "event vm-waits-for-room");
}

class ChaosOfSizes : public testing::TestWithParam<std::uint32_t> {};

TEST_P(ChaosOfSizes, BreaksNoInvariantAndReplays) {
  run_twice(1001, 4, GetParam());
}

INSTANTIATE_TEST_SUITE_P(Nodes, ChaosOfSizes, testing::Values(1u, 2u, 4u, 5u, 7u),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace failsim::explore
