// The options and the bad input of `fault sweep`. tests/examples/sweeps.py sweeps whole programs.
#include <csignal>

#include "tests/e2e/sweep_fixture.h"

namespace failsim::test {
namespace {

TEST_F(FaultSweep, SaysWhyACommandCannotBeSwept) {
  const Outcome missing = run_program({FAILSIM_PROGRAM, "fault", "sweep", "--", "no-such-program"});
  EXPECT_EQ(missing.exit, 64);
  EXPECT_NE(missing.err.find("is not on the PATH"), std::string::npos) << missing.err;
  expect_bad_input({"--on", "virtual"}, "[ a,b = b ] || [ \"$(echo broken >&2)\" ]", 1,
                   "the command exits with 1: broken");
  expect_bad_input({"--on", "virtual"}, "true", 1, "never sent a request");
  expect_bad_input(split("--on processes -n 1 --timeout 100ms"), "tail -f /dev/null", 124,
                   "did not end within 100 ms");
  expect_bad_input({"--on", "virtual"}, "failsim vm create vm$$ --modelled", 1,
                   "asks for something else each time");
  expect_bad_input(split("--on processes -n 1"), "failsim down", 1,
                   "has stopped the sweep's cluster");
  expect_bad_input({"--on", "virtual", "--setup", "exit 3"}, "true", 1, "--setup exited with 3");
  expect_bad_input({"--dir", (base_ / "runs").string()}, "true", 64, "cannot be inside --dir");
  expect_bad_input({"--on", "virtual", "--only", "pauseNod/node-2:refused"}, kPauseAndResume, 64,
                   "Did you mean");
}

TEST_F(FaultSweep, RefusesBadOptionsBeforeAnythingRuns) {
  expect_bad_input({"--only", "1:refuse"}, "true", 64, "Did you mean");
  expect_bad_input({"--only", "refused"}, "true", 64, "is not a case");
  expect_bad_input({"--kinds", "refused,read-fail"}, "true", 64, "read-fails");
  expect_bad_input({"--on", "paper"}, "true", 64, "--on cannot be");
  expect_bad_input({"--run-on", "node-1"}, "true", 64, "--run-on needs --script");
  expect_bad_input({"--script", "a.ps1", "--run-on", "node-4"}, "true", 64, "has no node");
  expect_bad_input({"--realistic", "--no-realistic"}, "true", 64, "contradicts");
  EXPECT_FALSE(cli::fs::exists(base_ / "runs"));
}

TEST_F(FaultSweep, KeepsTheWholeOutputOfAFailedBaseline) {
  const Outcome outcome = shell("failsim fault sweep --on virtual -- sh -c 'seq 100000; exit 1'");
  EXPECT_EQ(outcome.exit, 1);
  EXPECT_PRED2(includes_text, outcome.out, "99990");
  EXPECT_PRED2(includes_text, outcome.err, "report.html");
  EXPECT_TRUE(report_file("baseline.txt") == shell("seq 100000").out);
}

TEST_F(FaultSweep, ReportsTheFinishedRunsAfterControlC) {
  const std::string count = (base_ / "count").string();
  Program sweep(sweep_words({"--on", "virtual", "--kinds", "refused"},
                            "printf . >> " + count + "; [ $(cat " + count +
                                ") != .... ] || kill -STOP $$; " + kPauseAndResume));
  ASSERT_TRUE(poll_until_true([&] { return cli::read_file(count) == "...."; }));
  ::kill(sweep.pid(), SIGINT);
  EXPECT_EQ(sweep.wait().exit, 130);
  result_ = cli::parse_object(report_file("sweep.json")).value();
  EXPECT_EQ(result_.at("ended"), "interrupted");
  EXPECT_EQ(result_.at("passed"), 1);
  EXPECT_EQ(result_.at("not_run"), 1);
}

TEST_F(FaultSweep, FailsAPatientCommandOnlyUnderItsOwnTimeout) {
  const std::string retry = "failsim node pause node-1 || { sleep 1h; failsim node pause node-1; }";
  const std::string options = "-n 1 --on virtual --only 1:refused";
  EXPECT_EQ(verdicts(split(options), retry, 0), Verdicts{"pauseNode/node-1:refused pass -"});
  verdicts(split(options), "failsim node pause node-1 || sleep 2h", 3);
  EXPECT_EQ(first_run().at("outcome"), "hang");
  verdicts(split(options + " --timeout 1m"), retry, 1);
  EXPECT_EQ(first_run().at("outcome"), "hang");
}

TEST_F(FaultSweep, StopsAtTheFirstFailureIfAsked) {
  EXPECT_EQ(verdicts(split("--on virtual --kinds refused --fail-fast"),
                     "failsim group create a; failsim group create b; true", 1)
                .size(),
            1U);
  EXPECT_EQ(result_.at("ended"), "fail-fast");
  EXPECT_EQ(result_.at("not_run"), 1);
}

TEST_F(FaultSweep, DoesNotTakeAMonitorsTimeStampForAnAlarm) {
  const std::vector<std::string> options = split("--on virtual --kinds node-dead --fail-fast");
  verdicts(options, "date; failsim node list --select name", 1);
  verdicts(options, "date; failsim node list --select name,state", 0);
}

TEST_F(FaultSweep, LeavesOnlyItsReportBehindAfterControlC) {
  const std::string noted = (base_ / "pids").string();
  Program sweep(sweep_words({"--on", "processes"},
                            "echo begun; setsid tail -f /dev/null & (echo $!; failsim ps -o csv "
                            "--select pid | tail -1) > " +
                                noted + ".new; mv " + noted + ".new " + noted + "; wait"));
  ASSERT_TRUE(poll_until_true([&] { return cli::fs::exists(noted); }));
  ::kill(sweep.pid(), SIGINT);
  EXPECT_EQ(sweep.wait().exit, 130);
  const std::string pids = cli::read_file(noted).value();
  EXPECT_EQ(::kill(std::stoi(pids), 0), -1);
  EXPECT_EQ(::kill(std::stoi(pids.substr(pids.find('\n'))), 0), -1);
  EXPECT_TRUE(cli::fs::is_empty(base_ / "tmp"));
  EXPECT_EQ(report_file("baseline.txt"), "begun\n");
}

TEST_F(FaultSweep, SparesInheritedChildrenAndIgnoresAHangupUnderNohup) {
  const std::string noted = (base_ / "pids").string();
  std::vector<std::string> words = {
      "/bin/sh", "-c",
      "tail -f /dev/null >/dev/null 2>&1 & echo $! $$ > " + noted + "; exec nohup \"$@\"", "sh"};
  for (const std::string& word :
       sweep_words({"--on", "virtual", "--only", "1:refused"},
                   "kill -HUP $(cut -d ' ' -f 2 " + noted + "); failsim node pause node-1")) {
    words.push_back(word);
  }
  const Outcome outcome = run_program(words);
  EXPECT_EQ(outcome.exit, 0) << outcome.err;
  EXPECT_EQ(::kill(std::stoi(cli::read_file(noted).value()), SIGKILL), 0);
}

TEST_F(FaultSweep, RecognisesARequestHoweverOftenTheCommandPolls) {
  const std::string script =
      "for i in $(seq $(($$ % 4))); do failsim vm list; done; failsim node pause node-2; failsim "
      "node resume node-2; true";
  EXPECT_EQ(
      verdicts(split("--on processes --only 2:refused --only pauseNode/node-2:answer-lost"), script,
               1),
      (Verdicts{"resumeNode/node-2:refused fail paused", "pauseNode/node-2:answer-lost pass -"}));
}

TEST_F(FaultSweep, IsInconclusiveIfTheFaultIsNeverTriggered) {
  const std::string count = (base_ / "count").string();
  const std::string script =
      "echo >> " + count + "; [ $(wc -l < " + count + ") = 3 ] || failsim node pause node-2";
  EXPECT_EQ(verdicts({"--on", "virtual", "--only", "1:refused"}, script, 3),
            Verdicts{"pauseNode/node-2:refused inconclusive missed"});
}

TEST_F(FaultSweep, KillsASourceWithASlowDiskBeforeItsMigrationEnds) {
  const std::string script =
      "failsim fault inject disk-stall node-2 for=2s && failsim migrate web --to node-1";
  EXPECT_EQ(
      verdicts({"--setup", "failsim vm create web --modelled --memory 16MiB --owner node-2 --start",
                "--on", "processes", "--only", "migrate/web:source-dies-during"},
               script, 0),
      Verdicts{"migrate/web:source-dies-during pass -"});
  EXPECT_NE(number_in(cli::array_in(result_, "runs").at(0).as_object(), "exit"), 0U);
}

TEST_F(FaultSweep, AppliesTheUsersChecks) {
  const std::string paused = "node(node-2).state == Paused";
  EXPECT_EQ(verdicts({"--on", "virtual", "--only", "2:refused", "--expect", "not " + paused},
                     kPauseAndResume, 1),
            Verdicts{"resumeNode/node-2:refused fail expect not " + paused});
  const std::string check = "test $FAILSIM_SWEEP_EXIT = 0";
  // Real processes are sampled, so the violation has to last.
  const std::string always = "node(node-3).state != Paused";
  EXPECT_EQ(verdicts({"--on=processes", "--kinds", "refused", "--always", always, "--check", check},
                     "if failsim node pause node-2; then failsim node resume node-2; "
                     "else failsim node pause node-3; fi",
                     1),
            (Verdicts{"resumeNode/node-2:refused fail check " + check,
                      "pauseNode/node-2:refused fail always " + always}));
}

TEST_F(FaultSweep, WatchesARestartThatTheCommandDidNotWaitFor) {
  expect_bad_input(
      {"--on", "processes", "--set", "RebootTime=3000", "--always", "node(node-2).state != Down"},
      "failsim node restart node-2 --delay 1s", 1, "was not always true");
}

TEST_F(FaultSweep, ChecksThatASecondRunRepairsTheCluster) {
  EXPECT_EQ(
      verdicts({"--on", "virtual", "--rerun", "--only", "1:refused", "--only", "1:answer-lost"},
               "failsim vm create web --modelled", 1),
      (Verdicts{"createVm/web:refused pass -", "createVm/web:answer-lost fail rerun exit"}));
}

TEST_F(FaultSweep, FindsWithAPairOfFaultsWhatOneCannot) {
  const std::string script =
      "failsim vm create web --modelled || failsim vm create web --modelled; true";
  const std::string pair = "createVm/web:refused+createVm/web@2:refused";
  EXPECT_TRUE(
      verdicts({"--on", "virtual", "--pairs", "--only", "1:refused", "--jobs", "2"}, script, 1)
          .contains(pair + " fail missing VM"));
  EXPECT_EQ(text_in(cli::array_in(result_, "runs").at(0).as_object(), "verdict"), "pass")
      << "the first fault alone";
  EXPECT_EQ(verdicts({"--on", "virtual", "--only", pair}, script, 1),
            Verdicts{pair + " fail missing VM"});
}

TEST_F(FaultSweep, StopsAtItsBudget) {
  // The baseline takes longer than the budget, and does not count.
  EXPECT_EQ(verdicts(split("--on processes --kinds refused --budget 200ms"),
                     std::string("sleep 0.3; ") + kPauseAndResume, 0),
            Verdicts{"pauseNode/node-2:refused pass -"});
  EXPECT_EQ(number_in(result_, "not_run"), 1U);
}

TEST_F(FaultSweep, RunsInTheShardsOfACampaign) {
  const std::string scripts = FAILSIM_SOURCE_DIR "/tools/analysis/explore/campaign/";
  const std::string out = (base_ / "campaign").string();
  for (const char* index : {"0", "1"}) {
    const Outcome shard = run_program(
        {scripts + "shard", out, "sweep", "--profile", "fast", "--kinds",
         "refused,answer-lost,answer-slow,source-dies-before,source-dies-during,quorum-lost", "--",
         "sh", "-c", "failsim node pause node-1 || true"},
        {{"FAILSIM", FAILSIM_PROGRAM}, {"JOB_COMPLETION_INDEX", index}, {"CAMPAIGN_SHARDS", "2"}});
    ASSERT_EQ(shard.exit, 0) << shard.err;
  }
  const Outcome merged =
      run_program({scripts + "collect", out, "2"}, {{"FAILSIM", FAILSIM_PROGRAM}});
  EXPECT_EQ(merged.exit, 1) << merged.err;
  EXPECT_NE(merged.out.find("\n6 runs: "), std::string::npos) << merged.out;
  EXPECT_NE(merged.out.find("FAIL  node-1 is Up instead of Paused"), std::string::npos)
      << merged.out;
  EXPECT_NE(cli::read_file(out + "/runs/latest/report.html").value().find("href=\"../"),
            std::string::npos);
}

TEST_F(FaultSweep, ReachesTheRequestsOfAnSshClient) {
  const std::string script = "SSH_ORIGINAL_COMMAND='Suspend-ClusterNode node-2' failsim --dir " +
                             directory_.string() + " ssh-command --role operate";
  EXPECT_EQ(verdicts({"--on", "processes", "--dir", directory_.string(), "--only", "1:refused"},
                     script + " || true", 1),
            Verdicts{"pauseNode/node-2:refused fail node"});
  EXPECT_FALSE(cli::fs::exists(directory_));
}

}  // namespace
}  // namespace failsim::test
