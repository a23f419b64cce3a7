// Tests that each fault of the sweep finds the bug that it is meant for, and passes a correct
// program.
#include <map>

#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class SweepFaults : public ClusterTest {
 protected:
  using Outcomes = std::map<std::string, std::string>;

  // Sweeps a shell script on a cluster whose node B runs the VM web. Returns each case's outcome.
  Outcomes outcomes(const std::string& options, const std::string& script,
                    const std::string& nodes = "A: {}, B: {}, C: {}") {
    cli::replace_file(base_ / "c.yaml", "failsim-cluster: 1\nname: LAB\nnodes: {" + nodes +
                                            "}\nvms: {web: {owner: B, memory: 32MiB}}\n");
    std::vector<std::string> words = split("fault sweep -o json " + options);
    words.insert(words.begin(), FAILSIM_PROGRAM);
    words.insert(words.end(), {"--import", (base_ / "c.yaml").string(), "--report",
                               (base_ / "runs").string(), "--", "sh", "-ec", script});
    const Outcome ended = run_program(words);
    const json::object result = cli::parse_object(ended.out).value_or(json::object());
    EXPECT_TRUE(result.contains("runs")) << ended.err;
    Outcomes found;
    for (const json::value& run : result.at("runs").as_array()) {
      EXPECT_NE(run.at("verdict"), "inconclusive") << run;
      found[cli::plain(run.at("case"))] = cli::plain(run.at("outcome"));
    }
    return found;
  }
};

TEST_F(SweepFaults, FailADrainThatTheProgramDoesNotWaitFor) {
  EXPECT_EQ(outcomes("--on virtual --kinds migration-fails,migration-stuck",
                     "failsim node drain B --no-wait"),
            (Outcomes{{"pauseNode/B:migration-fails", "false-success"},
                      {"pauseNode/B:migration-stuck", "false-success"}}));
}

TEST_F(SweepFaults, OutlastAFixedSleep) {
  EXPECT_EQ(outcomes("--on virtual --kinds migration-slow",
                     "failsim node drain B --no-wait; sleep 90; failsim node kill B; "
                     "failsim node start B"),
            (Outcomes{{"pauseNode/B:migration-slow", "harm"}}));
}

TEST_F(SweepFaults, LetAProgramEndThatWaitsForItsMigration) {
  for (const std::string backend : {"virtual", "processes"}) {
    EXPECT_EQ(outcomes("--on " + backend + " --for 100ms --kinds migration-slow,migration-stuck",
                       "failsim migrate web --to C"),
              (Outcomes{{"migrate/web:migration-slow", "done"},
                        {"migrate/web:migration-stuck", "gave-up"}}))
        << backend;
  }
}

TEST_F(SweepFaults, KeepANodeDownUntilTheRunIsChecked) {
  EXPECT_EQ(outcomes("--on virtual --kinds node-never-returns,node-returns-late,refused",
                     "failsim node kill A; failsim node start A || true"),
            (Outcomes{{"killNode/A:refused", "gave-up"},
                      {"startNode/A:refused", "false-success"},
                      {"startNode/A:node-returns-late", "done"},
                      {"startNode/A:node-never-returns", "false-success"}}));
}

TEST_F(SweepFaults, FailAReadThatIsTakenForAnEmptyList) {
  EXPECT_EQ(outcomes("--on virtual --kinds read-fails",
                     "if failsim vm list --node B | grep web; then failsim migrate web; fi; "
                     "failsim node kill B; failsim node start B"),
            (Outcomes{{"failsim-vm-list:read-fails", "harm"}}));
}

TEST_F(SweepFaults, DegradeTheStartAndAreHealedForARerun) {
  EXPECT_EQ(outcomes("--on virtual --rerun --only start/C:node-dead --only start/C:node-paused "
                     "--only start:low-memory",
                     "failsim migrate web --to C"),
            (Outcomes{{"start/C:node-dead", "gave-up"},
                      {"start/C:node-paused", "gave-up"},
                      {"start:low-memory", "gave-up"}}));
}

TEST_F(SweepFaults, ShowThatAMonitorOverlooksTheWitness) {
  EXPECT_EQ(
      outcomes("--on virtual --witness share --kinds witness-lost,quorum-lost,node-paused",
               "failsim wait 'cluster.quorum and count(node(*).state == Up) == 2' --timeout 0",
               "A: {}, B: {}"),
      (Outcomes{{"start:witness-lost", "false-success"},
                {"start:quorum-lost", "done"},
                {"start/A:node-paused", "done"},
                {"start/B:node-paused", "done"}}));
}

TEST_F(SweepFaults, WaitForTheOnlyNodeThatTheyHaveKilled) {
  EXPECT_EQ(outcomes("--for 1m --kinds source-dies-before", "failsim group create g", "B: {}"),
            (Outcomes{{"createGroup/g:source-dies-before", "gave-up"}}));
}

}  // namespace
}  // namespace failsim::test
