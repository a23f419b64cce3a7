// A shutdown that nobody waits for does not end the quorum, unless it is forced.
#include <gtest/gtest.h>

#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario {
namespace {

void expect_steps_pass(int nodes, const std::string& steps) {
  const Loaded loaded = read_scenario("s.yaml",
                                      "failsim: 2\nnodes: " + std::to_string(nodes) +
                                          "\nleader: node-1\nsteps:\n"
                                          "  - do: property set cluster RebootTime 20000\n" +
                                          steps,
                                      "");
  ASSERT_EQ(loaded.problems, std::vector<std::string>());
  for (const auto& violation : run_virtual(loaded.scenario.value_or(Scenario())).violations)
    ADD_FAILURE() << violation.label << ": " << violation.text;
}

TEST(DelayedShutdown, CountsAsGoneUntilItIsCanceled) {
  expect_steps_pass(3, R"(
  - do: node restart node-2 --delay 1h
  - {do: node restart node-3 --delay 1h, refused: ERROR_INVALID_STATE}
  - {do: node stop node-3 --no-wait, refused: ERROR_INVALID_STATE}
  - {do: node stop node-3 --service, refused: ERROR_INVALID_STATE}
  - do: node cancel-shutdown node-2
  - do: node stop node-3
)");
}

TEST(DelayedShutdown, IsNotAwaitedByAStopUnderDynamicQuorum) {
  expect_steps_pass(3, R"(
  - do: property set cluster DynamicQuorum 1
  - do: node stop node-2 --delay 10s
  - {do: node stop node-3, refused: ERROR_INVALID_STATE}
  - expect: node(node-2).computer == On
)");
}

TEST(DelayedShutdown, IsPostponedUntilAFailedNodeIsBack) {
  expect_steps_pass(3, R"(
  - do: node restart node-2 --delay 5s
  - do: node kill node-3
  - {hold: cluster.quorum and node(node-2).computer == On, for: 30s}
  - do: node start node-3
  - {expect: node(node-2).computer == Booting, within: 5s}
  - {hold: cluster.quorum, for: 15s}
)");
}

TEST(DelayedShutdown, CanBeCanceledWhileItIsPostponed) {
  expect_steps_pass(3, R"(
  - do: node stop node-2 --delay 5s
  - do: node evict node-3
  - {hold: cluster.quorum and node(node-2).computer == On, for: 10s}
  - do: node cancel-shutdown node-2
)");
}

TEST(DelayedShutdown, WaitsAfterItsDrainIfANodeHasFailedMeanwhile) {
  expect_steps_pass(3, R"(
  - do: node restart node-2 --no-wait
  - do: node kill node-3
  - {hold: cluster.quorum and node(node-2).computer == ShuttingDown, for: 30s}
  - do: node start node-3 --no-wait
  - {expect: node(node-2).computer == Booting, within: 25s}
)");
}

TEST(DelayedShutdown, LetsOneOfTwoGoIfTheQuorumCanSpareOnlyOne) {
  expect_steps_pass(5, R"(
  - do: node restart node-2 --no-wait
  - do: node restart node-3 --no-wait
  - do: node kill node-4
  - {hold: cluster.quorum, for: 15s}
  - expect: count(node(*).computer == ShuttingDown) == 1
  - {hold: cluster.quorum, for: 35s}
  - expect: count(node(*).computer == On) == 4
)");
}

TEST(DelayedShutdown, PassesTheLastVoteOnUnderDynamicQuorum) {
  expect_steps_pass(2, R"(
  - do: property set cluster DynamicQuorum 1
  - do: node stop node-1 --delay 5s
  - {expect: node(node-1).computer == Off and cluster.quorum, within: 15s}
)");
}

TEST(DelayedShutdown, EndsTheQuorumIfItIsForced) {
  expect_steps_pass(3, R"(
  - do: node restart node-2 --delay 5s --force
  - do: node kill node-3
  - {expect: node(node-2).computer == Booting, within: 10s}
)");
}

}  // namespace
}  // namespace failsim::scenario
