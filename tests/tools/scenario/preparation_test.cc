// What a scenario finds when its first step begins.
#include <gtest/gtest.h>

#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::scenario {
namespace {

TEST(Preparation, ElectsAnyLeaderWithoutDegradingTheVolumes) {
  for (const std::string leader : {"node-1", "node-2", "node-3"}) {
    const Loaded loaded = read_scenario("s.yaml", "failsim: 2\nleader: " + leader + R"(
seed: 4
settings: {S2DEnabled: 1, S2DRepairTime: 600}
steps:
  - expect: volume(Volume1).health == Healthy and property(cluster/S2DRepairTime).value == 600
)",
                                        "");
    ASSERT_TRUE(loaded.problems.empty()) << loaded.problems.front();
    const Outcome outcome = run_virtual(*loaded.scenario);
    EXPECT_TRUE(outcome.violations.empty()) << outcome.violations.front().text;
  }
}

}  // namespace
}  // namespace failsim::scenario
