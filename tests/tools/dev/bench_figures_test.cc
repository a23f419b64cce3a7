#include <gtest/gtest.h>

#include "tools/base/errors.h"
#include "tools/dev/benchmark/compare.h"
#include "tools/dev/benchmark/page.h"
#include "tools/dev/benchmark/page_figures.h"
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

TEST(BenchPage, ShowsTheMedianItsRangeAndTheChosenPeer) {
  Report report;
  report.begin("writes");
  for (const Peer& peer : {Peer{"limit", 1}, Peer{"etcd 3.4", 1000}, Peer{"other", 2}}) {
    report.add("1 writer, at the leader", "rate", {99.44, 1234.4, 1e6}, "writes/s", peer);
  }
  EXPECT_EQ(page_tables(rows_in(to_json(report.rows()), "result.json")).markdown,
            "\n## As a test fixture\n\n| measurement | result | benchmark |\n|---|---|---|\n"
            "| replicated writes with one client | 1,234 writes/s (99.4 to 1,000,000), "
            "1.23 times that of etcd 3.4 | `writes` |\n");
}

TEST(BenchPage, NamesTheFiguresThatAResultLacks) {
  Report report;
  report_machine(report);
  for (const PageSection& section : kPageSections) {
    for (const PageFigure& figure : section.figures) {
      report.begin(figure.bench);
      if (figure.bench != "downtime") report.add(figure.of, figure.metric, 1, "s");
    }
  }
  const PageTables tables = page_tables(report.rows());
  EXPECT_TRUE(tables.markdown.starts_with("The figures come from one run on "));
  EXPECT_EQ(tables.missing, std::vector<std::string>{"downtime: 512 MiB, uniform: downtime"});
}

TEST(BenchStatistics, TheSpreadIsAShareOfTheMedian) {
  EXPECT_NEAR(spread({90, 100, 120}), 0.3, 1e-9);
}

}  // namespace
}  // namespace failsim::bench
