#include <gtest/gtest.h>

#include "tools/base/errors.h"
#include "tools/dev/benchmark/compare.h"
#include "tools/dev/benchmark/statistics.h"

namespace failsim::bench {
namespace {

using Verdict = Difference::Verdict;

// As it comes back from a file.
std::vector<Row> result_of(const std::vector<double>& runs, const std::vector<double>& peer = {}) {
  Report report;
  report.begin("writes");
  report.add("1 writer", "rate", runs, "writes/s",
             peer.empty() ? std::nullopt : std::optional(peer_of("etcd", peer)));
  return rows_in(to_json(report.rows()), "result.json");
}

Verdict verdict_between(const std::vector<Row>& before, const std::vector<Row>& after) {
  return compare(before, after).at(0).verdict;
}

TEST(BenchCompare, RunsThatLieApartDifferAndThoseThatOverlapDoNot) {
  const auto before = result_of({100, 104, 110});
  EXPECT_EQ(verdict_between(before, result_of({120, 125, 111})), Verdict::kHigher);
  EXPECT_EQ(verdict_between(before, result_of({80, 99, 90})), Verdict::kLower);
  EXPECT_EQ(verdict_between(before, result_of({109, 150, 160})), Verdict::kWithinNoise);
}

TEST(BenchCompare, AFewPerCentAreNoiseHoweverSteady) {
  EXPECT_EQ(verdict_between(result_of({100, 100, 100}), result_of({103, 103, 103})),
            Verdict::kWithinNoise);
}

TEST(BenchCompare, TwoRunsProveNothing) {
  EXPECT_EQ(verdict_between(result_of({100, 101}), result_of({300, 301, 302})),
            Verdict::kTooFewRuns);
}

TEST(BenchCompare, AMachineThatIsSlowerForThePeerTooIsNoDifference) {
  const auto differences =
      compare(result_of({100, 104, 110}, {50, 52, 55}), result_of({50, 52, 56}, {25, 26, 28}));
  EXPECT_EQ(differences.at(0).verdict, Verdict::kWithinNoise);
  EXPECT_EQ(differences.at(0).value_after, 2);
}

TEST(BenchCompare, ReadsResultsWithoutRunsAndRefusesWhatIsNone) {
  EXPECT_EQ(
      rows_in(R"([{"bench": "a", "case": "b", "metric": "c", "value": 3, "peer": null}])", "old")
          .at(0)
          .value,
      3);
  for (const char* text :
       {"", "{}", "[1]", R"([{"value": "3"}])", R"([{"value": 3, "runs": [null]}])"}) {
    EXPECT_THROW(rows_in(text, "file"), cli::Failure) << text;
  }
}

TEST(BenchStatistics, TheExponentOfAPowerIsFound) {
  EXPECT_NEAR(fitted_exponent({3, 8, 64}, {5 * 9, 5 * 64, 5 * 4096}), 2, 1e-9);
  EXPECT_NEAR(fitted_exponent({10, 100}, {7, 7}), 0, 1e-9);
}

TEST(BenchStatistics, TheSpreadIsAShareOfTheMedian) {
  EXPECT_NEAR(spread({90, 100, 120}), 0.3, 1e-9);
}

}  // namespace
}  // namespace failsim::bench
