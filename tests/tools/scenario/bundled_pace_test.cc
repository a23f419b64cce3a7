// A bundled scenario with `pace: plain` must also pass with the pace of real processes. Its pinned
// events apply only to its own pace.
#include <gtest/gtest.h>

#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::scenario {
namespace {

constexpr std::size_t kPaceShards = 8;

class PlainScenarios : public testing::TestWithParam<std::size_t> {};

TEST_P(PlainScenarios, PassWithThePaceOfRealProcesses) {
  const std::vector<std::string> files =
      find_scenarios({FAILSIM_SOURCE_DIR "/tests/scenarios"}).take();
  std::size_t runs = 0;
  for (std::size_t i = GetParam(); i < files.size(); i += kPaceShards) {
    Scenario scenario = load(files[i]).scenario.value();
    if (scenario.topology.pace == Pace::kQuick || Ring::of(scenario.topology.nodes)) continue;
    scenario.topology.pace = Pace::kQuick;
    const Outcome outcome = run_virtual(scenario);
    EXPECT_EQ(outcome.verdict, Verdict::kPass)
        << scenario.name << ": " << outcome.violations.front().text;
    ++runs;
  }
  EXPECT_GT(runs, 0u);
}

INSTANTIATE_TEST_SUITE_P(Shards, PlainScenarios, testing::Range<std::size_t>(0, kPaceShards));

}  // namespace
}  // namespace failsim::scenario
