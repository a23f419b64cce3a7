// The conditions on a VM's outages, which must never report less downtime than the guest had.
#include <gtest/gtest.h>

#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::scenario {
namespace {

// Returns an empty text if the steps pass, and otherwise the reason.
std::string objection_to(const std::string& steps, const std::string& profile = "fast") {
  const Loaded loaded =
      read_scenario("s.yaml",
                    "failsim: 2\nnodes: 3\nleader: node-1\nrecovery: 0s\nprofile: " + profile +
                        "\nvms:\n  web: {memory: 4MiB, modelled: true, owner: node-2}\n"
                        "  db: {memory: 4MiB, modelled: true, owner: node-1}\nsteps:\n" +
                        steps,
                    "");
  if (!loaded.problems.empty()) return loaded.problems.front();
  const Outcome outcome = run_virtual(*loaded.scenario);
  return outcome.violations.empty() ? "" : outcome.violations.front().text;
}

TEST(DowntimeCondition, IsTheBlackoutOfALiveMigration) {
  EXPECT_EQ(objection_to(R"(
  - expect: vm(web).downtime == 0s
  - do: migrate web --to node-3
  - hold: vm(web).downtime < 500ms and vm(web).restarts == 0
    for: 5s
  - expect: vm(web).owner == node-3 and vm(web).downtime > vm(db).downtime
)"),
            "");
}

TEST(DowntimeCondition, CoversAFailoverFromTheLossOfPower) {
  EXPECT_EQ(objection_to(R"(
  - fault: power-off node-2 for=10min
  - hold: not vm(web).downtime < 15s
    for: 5min
  - expect: vm(web).downtime > 260s and vm(web).downtime < 275s and vm(web).restarts == 1
  - expect: count(vm(*).downtime == 0s and vm(*).restarts == 0) == 1
)",
                         "2022"),
            "");
}

TEST(DowntimeCondition, HasNoGapBeforeAPauseIsReported) {
  for (const std::string fault : {"freeze node-2", "freeze node-1,node-3", "freeze all"}) {
    EXPECT_EQ(objection_to("  - fault: " + fault + R"( for=20s
  - pause: 19s
  - hold: not vm(web).downtime < 500ms
    for: 10s
  - expect: vm(web).executing and vm(web).downtime > 8s and vm(web).downtime < 25s
)"),
              "")
        << fault;
  }
}

TEST(DowntimeCondition, KeepsTheOutagesThatWereDiscarded) {
  std::string steps;
  for (int i = 0; i < 20; ++i) {
    steps += "  - fault: freeze node-2 for=1s\n  - hold: not vm(web).downtime < " +
             std::to_string(i + 1) + "s\n    for: 3s\n";
  }
  EXPECT_EQ(objection_to(steps + "  - expect: vm(web).downtime < 20.1s\n", "2022"), "");
}

TEST(DowntimeCondition, IgnoresAVmThatWasStoppedOnPurpose) {
  EXPECT_EQ(objection_to(R"(
  - do: vm turn-off web
  - pause: 5s
  - do: vm start web
  - pause: 5s
  - expect: vm(web).executing and vm(web).downtime == 0s and vm(web).restarts == 0
  - do: vm reset web
  - expect: vm(web).restarts == 1
    within: 5s
)"),
            "");
}

TEST(DowntimeCondition, NeedsAUnit) {
  EXPECT_NE(objection_to("  - expect: vm(web).downtime < 500\n").find("with its unit"),
            std::string::npos);
  EXPECT_NE(objection_to("  - expect: vm(web).downtime < vm(web).boot\n").find("different types"),
            std::string::npos);
}

}  // namespace
}  // namespace failsim::scenario
