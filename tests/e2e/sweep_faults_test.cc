// Tests that each fault of the sweep finds the bug that it is meant for, and passes a correct
// program.
#include <map>

#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class SweepFaults : public ClusterTest {
 protected:
  using Outcomes = std::map<std::string, std::string>;

  // Sweeps a shell script on a cluster whose node B runs the VM web. Returns each case's outcome,
  // followed by its warning about a deadline.
  Outcomes outcomes(const std::string& options, const std::string& script,
                    const std::string& members = "nodes: {A: {}, B: {}, C: {}}") {
    cli::replace_file(base_ / "c.yaml", "failsim-cluster: 1\nname: LAB\nprofile: fast\n" + members +
                                            "\nvms: {web: {owner: B, memory: 32MiB}}\n");
    std::vector<std::string> words = split("fault sweep -o json --node-memory 1GiB " + options);
    words.insert(words.begin(), FAILSIM_PROGRAM);
    words.insert(words.end(), {"--import", (base_ / "c.yaml").string(), "--report",
                               (base_ / "runs").string(), "--", "sh", "-ec", script});
    const Outcome ended = run_program(words);
    const json::object result = cli::parse_object(ended.out).value_or(json::object());
    EXPECT_TRUE(result.contains("runs")) << ended.err;
    Outcomes found;
    for (const json::value& run : result.at("runs").as_array()) {
      EXPECT_TRUE(run.at("verdict") != "inconclusive" || run.at("outcome") == "hang") << run;
      found[cli::plain(run.at("case"))] = cli::plain(run.at("outcome"));
      if (run.at("check") == "no deadline") found[cli::plain(run.at("case"))] += ", no deadline";
    }
    return found;
  }
};
using DeepSweepFaults = SweepFaults;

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

TEST_F(SweepFaults, KeepRefusingOnlyWhatTheProgramRetries) {
  EXPECT_EQ(outcomes("--on virtual --profile 2025 --kinds refused,refused-again",
                     "failsim node pause A; until failsim node resume A; do sleep 300; done"),
            (Outcomes{{"pauseNode/A:refused", "gave-up"},
                      {"resumeNode/A:refused", "done"},
                      {"resumeNode/A:refused-again", "hang, no deadline"}}));
}

TEST_F(SweepFaults, ExcuseACleanUpThatIsRefusedUntilItsDeadline) {
  EXPECT_EQ(outcomes("--on virtual --profile 2025 --only 2:refused-again",
                     "failsim group create g; "
                     "for try in 1 2 3; do failsim group delete g && exit; sleep 5; done; false"),
            (Outcomes{{"deleteGroup/g:refused-again", "gave-up"}}));
}

TEST_F(DeepSweepFaults, WarnOfAPollingLoopButNotOfABlockingCommand) {
  const std::string options = "--on virtual --kinds migration-stuck";
  EXPECT_EQ(
      outcomes(options,
               "failsim node drain B --no-wait; "
               "while failsim wait 'node(B).status has DrainInProgress' --timeout 0; "
               "do sleep 300; done; failsim wait 'node(B).status has DrainCompleted' --timeout 0"),
      (Outcomes{{"pauseNode/B:migration-stuck", "hang, no deadline"}}));
  EXPECT_EQ(outcomes(options, "failsim node drain B"),
            (Outcomes{{"pauseNode/B:migration-stuck", "gave-up"}}));
}

TEST_F(SweepFaults, StopALoopOnAClusterAtRestAsAHang) {
  // The loop would end after 75 minutes, and the limit of the whole run is 100 minutes.
  const std::string loop = R"sh(python3 -c '
import os, time, urllib.request as http
token = open(os.environ["FAILSIM_TOKEN_FILE"]).read().strip()
url = os.environ["FAILSIM_URLS"].split(",")[0] + "/v1/nodes"
direct = http.build_opener(http.ProxyHandler({}))
for _ in range(900):
    direct.open(http.Request(url, headers={"Authorization": "Bearer " + token})).read()
    time.sleep(5)
exit(1)')sh";
  EXPECT_EQ(outcomes("--on virtual --only 1:refused", "sleep 600; failsim node pause A || " + loop),
            (Outcomes{{"pauseNode/A:refused", "hang"}}));
}

TEST_F(SweepFaults, FindARequestWithoutATimeout) {
  const std::string request = R"sh(curl -f -d {} "${FAILSIM_URLS%%,*}/v1/nodes/A/pause" )sh"
                              R"sh(-H "Authorization: Bearer $(cat "$FAILSIM_TOKEN_FILE")")sh";
  for (const auto& [limit, outcome] : Outcomes{{"", "hang, no deadline"}, {" -m 30", "gave-up"}}) {
    EXPECT_EQ(outcomes("--on virtual --profile 2025 --kinds answer-stuck", request + limit),
              (Outcomes{{"pauseNode/A:answer-stuck", outcome}}));
  }
}

TEST_F(SweepFaults, KillAPeerInTimeForACheckAfterTheDrain) {
  const std::string drain = "failsim node drain B; ";
  const std::string check = "failsim wait 'count(node(*).state == Down) == 0' --timeout 0; ";
  for (const auto& [steps, outcome] :
       Outcomes{{check + drain, "harm"}, {drain + check, "gave-up"}}) {
    for (const std::string timing : {"", " --profile 2025"}) {
      EXPECT_EQ(outcomes("--on virtual --kinds peer-dies-after" + timing,
                         steps + "failsim node kill B; failsim node start B"),
                (Outcomes{{"pauseNode/B:peer-dies-after", outcome}}))
          << timing;
    }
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
  const std::string options =
      "--on virtual --only start/C:node-dead --only start/C:node-paused --only start:low-memory";
  for (const auto& [rerun, outcome] : Outcomes{{"", "gave-up"}, {" --rerun", "done"}}) {
    EXPECT_EQ(outcomes(options + rerun, "failsim migrate web --to C"),
              (Outcomes{{"start/C:node-dead", outcome},
                        {"start/C:node-paused", outcome},
                        {"start:low-memory", outcome}}));
  }
}

TEST_F(SweepFaults, ShowThatAMonitorOverlooksTheWitness) {
  EXPECT_EQ(
      outcomes("--on virtual --kinds witness-lost,quorum-lost,node-paused",
               "failsim wait 'cluster.quorum and count(node(*).state == Up) == 2' --timeout 0",
               "nodes: {A: {}, B: {}}\nwitness: share"),
      (Outcomes{{"start:witness-lost", "false-success"},
                {"start:quorum-lost", "done"},
                {"start/A:node-paused", "done"},
                {"start/B:node-paused", "done"}}));
}

TEST_F(SweepFaults, WaitForTheOnlyNodeThatTheyHaveKilled) {
  EXPECT_EQ(outcomes("--on processes --for 1m --kinds source-dies-before", "failsim group create g",
                     "nodes: {B: {}}"),
            (Outcomes{{"createGroup/g:source-dies-before", "gave-up"}}));
}

}  // namespace
}  // namespace failsim::test
