// How a sweep compares the output of a monitor, and how it saves a baseline.
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "tools/analysis/sweep/judge/judgement.h"
#include "tools/analysis/sweep/replay/saved_baseline.h"

namespace failsim::cli::sweep::checks {
namespace {

TEST(SweptOutput, LosesItsTimesButKeepsOtherNumbers) {
  for (const std::string time :
       {"2027-01-02T03:04:05.678", "1/2/2027 3:04:05 PM", "20270102-0304", "1.02:03:04",
        "4 min 21.5 s", "35ms", "1798858800", "9a5bc420-87f6-4830-9efc-ddab7d44b9df"})
    EXPECT_EQ(without_times("at " + time + "."), "at <time>.") << time;
  for (const char* text :
       {"HV02 has 3 VMs", "KB5034127", "2147483648", "17179869184", "10.0.0.1", "512M", "2/3 up"})
    EXPECT_EQ(without_times(text), text);
}

TEST(SweptOutput, DiffersOnlyWhereHealthyRunsAgree) {
  const OutputPattern healthy =
      output_pattern("A Up\nB Up\npid 17: OK in 3 ms\n", "A Up\nB Up\npid 18: OK in 3 ms\n");
  EXPECT_TRUE(is_like(healthy, "B   Up\nA Up\npid 99: OK in 2 s\n"));
  for (const char* output : {"A Up\nB Down\npid 17: OK in 3 ms\n", "A Up\npid 17: OK in 3 ms\n",
                             "A Up\nB Up\npid 17: BAD in 3 ms\n", "A Up\nB Up\n",
                             "A Up\nB Up\npid 17: OK in 3 ms\nWARNING\n"})
    EXPECT_FALSE(is_like(healthy, output)) << output;
}

TEST(SweptOutput, IsLikeBothHealthyRunsWhateverItsBytes) {
  Random random(71);
  const auto generate = [&random] {
    constexpr std::string_view kBytes = "0122:-. \n\n,*smT\xff\x1b";
    std::string text(random.below(40), ' ');
    for (char& byte : text) byte = kBytes[random.below(kBytes.size())];
    return text;
  };
  for (int round = 0; round < 500; ++round) {
    const std::string first = generate();
    const std::string second = generate();
    const OutputPattern pattern = output_pattern(first, second);
    EXPECT_TRUE(is_like(pattern, first) && is_like(pattern, second)) << first << "|" << second;
  }
}

TEST(SavedBaseline, IsReadBackOrRefused) {
  Baseline baseline;
  baseline.warnings = {{"restarted",
                        "VM web was restarted",
                        "killNode/A",
                        "node kill A",
                        {"p.ps1", 7, "Stop-Computer"}}};
  baseline.changes = {{"pauseNode/A", node::Verb::kPause, {"node"}, {"a"}}};
  baseline.milestones["drain"].topic.object = "A";
  baseline.differences["key"].after = "1";
  json::object saved = baseline_to_json(baseline);
  const Baseline loaded = baseline_from_json(json::parse(json::serialize(saved)));
  EXPECT_EQ(loaded.warnings.at(0).origin.line, 7U);
  EXPECT_EQ(baseline_to_json(loaded), saved);
  saved["milestones"] = 1;
  EXPECT_THROW(baseline_from_json(saved), Failure);
  saved.erase("milestones");
  EXPECT_THROW(baseline_from_json(saved), Failure);
}

}  // namespace
}  // namespace failsim::cli::sweep::checks
