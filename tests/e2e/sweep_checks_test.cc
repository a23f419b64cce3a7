// Tests that the checks of a sweep find the common bugs of scripts, and pass their correct twins.
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

constexpr const char* kCheckedCluster = R"(failsim-cluster: 1
profile: fast
nodes: {A: {memory: 4GiB}, B: {memory: 4GiB}, C: {memory: 4GiB}}
vms: {web: {owner: B, memory: 32MiB}, sql: {owner: C, memory: 32MiB}}
)";

constexpr const char* kShellFunctions = R"sh(f() { failsim "$@"; }
is() { f wait "$1" --timeout ${2:-0}; }
healthy() { is 'count(node(*).state == Down) == 0'; }
cycle() { f node kill $1 && f node start $1; }
set -e
)sh";

struct ScriptBug {
  std::string name;
  std::string fault;
  std::string script;  // In "[a#b]", the faulty script has a, and the correct one has b.
  // These are the outcomes of the two, each with its first failed check.
  std::string faulty;
  std::string correct;
  std::vector<std::string> options = {};
};

std::string script_version(const ScriptBug& bug, bool is_faulty) {
  std::string script;
  bool is_kept = true;
  for (const char letter : bug.script) {
    if (letter == '[' || letter == '#' || letter == ']') {
      is_kept = letter == ']' || (letter == '[') == is_faulty;
    } else if (is_kept) {
      script += letter;
    }
  }
  return script;
}

class SweepChecks : public ClusterTest {
 protected:
  // Returns the outcome of the case, and its first failed check.
  std::string outcome(const std::string& fault, const std::string& script,
                      const std::vector<std::string>& options = {}) {
    cli::replace_file(base_ / "c.yaml", cluster_file_);
    std::vector<std::string> words = split("fault sweep -o json --on virtual --only " + fault);
    words.insert(words.begin(), FAILSIM_PROGRAM);
    words.insert(words.end(), options.begin(), options.end());
    words.insert(words.end(),
                 {"--import", (base_ / "c.yaml").string(), "--report", (base_ / "runs").string(),
                  "--", "sh", "-c", kShellFunctions + script});
    const Outcome ended = run_program(words);
    result_ = cli::parse_object(ended.out).value_or(json::object());
    if (cli::array_in(result_, "runs").empty()) return ended.err;
    const json::value& check = swept().at("check");
    return cli::plain(swept().at("outcome")) + (check.is_null() ? "" : " " + cli::plain(check));
  }

  void expect_found(const std::vector<ScriptBug>& bugs) {
    for (const ScriptBug& bug : bugs) {
      SCOPED_TRACE(bug.name);
      EXPECT_EQ(outcome(bug.fault, script_version(bug, true), bug.options), bug.faulty) << result_;
      EXPECT_EQ(outcome(bug.fault, script_version(bug, false), bug.options), bug.correct)
          << result_;
      EXPECT_EQ(result_.at("warnings"), json::array());
    }
  }

  const json::value& swept() const { return result_.at("runs").at(0); }

  std::string cluster_file_ = kCheckedCluster;
  json::object result_;
};
using DeepSweepChecks = SweepChecks;

TEST_F(SweepChecks, FailABaselineThatDoesHarmUnlessItIsAllowed) {
  const std::string script = "f node pause B; cycle B; f node resume B";
  const std::string error = outcome("1:answer-slow", script);
  EXPECT_NE(error.find("Even without a fault, VM web was restarted."), error.npos) << error;
  EXPECT_NE(error.find("--allow restarted:killNode/B"), error.npos) << error;
  EXPECT_EQ(outcome("1:answer-slow", script, {"--allow", "restarted:killNode/B"}), "done");
  EXPECT_EQ(result_.at("allowed"), json::array{"VM web was restarted"});
  EXPECT_EQ(result_.at("warnings"), json::array());
}

TEST_F(DeepSweepChecks, DoubtAForgottenCleanUp) {
  const std::string setting = "f property set cluster AutoBalancerLevel 3;";
  const std::string pause = "f node pause A; f node resume A;";
  const std::string stop = "f vm shutdown web;";
  const std::string checkpoint = "f checkpoint create web --name cold;";
  EXPECT_EQ(outcome("1:refused", setting + pause + stop + checkpoint), "gave-up");
  EXPECT_EQ(result_.at("warnings").at(0).at("check"), "changed property");
  EXPECT_EQ(result_.at("warnings").at(1).at("check"), "off");
  EXPECT_EQ(outcome("1:refused", pause + setting + checkpoint + stop), "gave-up");
  EXPECT_EQ(result_.at("warnings"), json::array());
}

TEST_F(SweepChecks, FindACleanUpThatARetryWouldFinish) {
  expect_found(
      {{"StartsOnce", "2:refused", "f vm shutdown web; f vm start web [#|| f vm start web]",
        "harm not retried", "done"}});
}

TEST_F(SweepChecks, DoNotBlameTheProgramForAConditionThatTheFaultBreaks) {
  EXPECT_EQ(outcome("1:quorum-lost", "f node pause A || { sleep 2; exit 1; }",
                    {"--always", "cluster.quorum", "--for", "10m"}),
            "gave-up");
  EXPECT_EQ(outcome("start/B:node-dead", "f group create g",
                    {"--expect", "vm(web).owner == B", "--always", "node(B).state == Up"}),
            "done");
}

TEST_F(SweepChecks, FindDestructionOnAnErrorPath) {
  expect_found({{"a VM without its replacement", "1:refused",
                 "f vm create new [|| true#]; f vm turn-off web; f vm delete web; f vm start new",
                 "harm missing VM", "gave-up"},
                {"a node that is fenced", "1:refused",
                 "f migrate web --to A || { [f node kill A;#] exit 1; }", "harm node", "gave-up"}});
}

TEST_F(SweepChecks, FindThatTheClusterWasStoppedOnAnErrorPath) {
  const std::string script = "f node pause A || { f cluster stop; f cluster start; exit 1; }";
  EXPECT_TRUE(outcome("1:refused", script).starts_with("harm ")) << result_;
}

TEST_F(SweepChecks, ShowAFailedCheckThatTheFaultExcuses) {
  EXPECT_EQ(outcome("start/A:node-dead", "f group create g", {"--expect", "node(A).state == Up"}),
            "done");
  EXPECT_EQ(swept().at("unfinished").at(0).at("check"), "expect node(A).state == Up");
}

TEST_F(SweepChecks, QuoteTheErrorBeforeAFalseSuccess) {
  EXPECT_EQ(outcome("1:refused",
                    "f node drain B || { echo 'The drain failed.'; exit 0; }; f node resume B"),
            "false-success never drained");
  EXPECT_EQ(
      swept().at("problems").at(0),
      "B was never drained, and the command exited with 0 after it printed \"The drain failed.\"");
}

TEST_F(DeepSweepChecks, ExcuseWhatTheProgramCouldNotKnowOrUndo) {
  EXPECT_EQ(outcome("1:node-dies-silently", "f migrate web --to C --no-wait; healthy; cycle A",
                    {"--profile", "2022", "--for", "30s"})
                .find("harm"),
            std::string::npos)
      << result_;
  EXPECT_EQ(outcome("1:answer-lost", "f vm shutdown web; f vm start web"), "harm off");
  EXPECT_EQ(outcome("1:quorum-lost", "f vm shutdown web; f vm start web", {"--for", "10m"}),
            "gave-up");
  EXPECT_EQ(outcome("start/B:node-paused", "is 'vm(web).owner == A' || f migrate web --to A"),
            "done");
}

TEST_F(SweepChecks, FindTheGravestBugs) {
  expect_found({
      {"StopsASecondNode",
       "1:leader-dies-before",
       "f migrate web --to C; [#healthy;] cycle B",
       "harm quorum",
       "gave-up",
       {"--for", "2m"}},
      {"LeavesAVmOff", "2:refused",
       "f vm shutdown web; [#trap 'f vm start web' EXIT;] f checkpoint create web --name cold; [f "
       "vm start web#]",
       "harm off", "gave-up"},
      {"RollsBackTheWrongVm", "2:refused",
       "f vm create new; f vm start new || { [f vm turn-off web; f vm delete web#f vm delete new]; "
       "exit 1; }",
       "harm missing VM", "gave-up"},
      {"MonitorsTheWrongThing", "start/A:node-dead",
       "date +%T; echo $$; f vm list --select name,state; f node list --select name[#,state]",
       "false-success unnoticed", "done"},
  });
}

TEST_F(DeepSweepChecks, FindAMonitorThatMissesAFaultOfWhatItReads) {
  cluster_file_ += "networks: [LAN, Cluster]\n";
  const auto monitor = [](const std::string& type) { return "f " + type + " list [>/dev/null#]"; };
  const std::string missed = "false-success unnoticed";
  expect_found({{"VMs", "start:all-roles-failed", monitor("vm"), missed, "done"},
                {"volumes", "start:all-volumes-offline", monitor("volume"), missed, "done"},
                {"networks", "start:network-down", monitor("network"), missed, "done"}});
}

TEST_F(SweepChecks, KnowWhatAMonitorReadsThroughWmi) {
  EXPECT_EQ(outcome("start:all-volumes-offline",
                    "f object query 'SELECT Name FROM MSCluster_ClusterSharedVolume'"),
            "false-success unnoticed");
}

TEST_F(SweepChecks, DoNotRequireWhatAMonitorNeedNotWatch) {
  const std::string web = "f vm list --select name,state | grep web";
  EXPECT_EQ(outcome("start/B:node-dead", web), "done");
  EXPECT_EQ(outcome("start/C:role-failed", web), "done");
  EXPECT_EQ(outcome("start/B:role-failed", web), "done");
  EXPECT_EQ(outcome("start/B:node-dead", "f status >/dev/null 2>&1 || true; " + web),
            "false-success unnoticed");
}

TEST_F(SweepChecks, RequireEveryMonitorToShowThatItCannotRead) {
  const std::string silent = "f vm list 2>/dev/null | grep Failed || echo OK";
  EXPECT_EQ(outcome("start:quorum-lost", silent), "false-success unnoticed");
  EXPECT_EQ(outcome("failsim-vm-list:read-fails", silent), "false-success unnoticed");
  EXPECT_EQ(outcome("failsim-vm-list:read-fails", "f vm list | grep Failed || echo OK"),
            "false-success still healthy");
}

TEST_F(SweepChecks, LetAProgramWorkBesideSomebodyElsesPause) {
  EXPECT_EQ(outcome("start/A:node-paused", "f node drain B; f node resume B"), "done");
  EXPECT_EQ(outcome("start/B:node-paused", "f node drain B"), "done");
}

TEST_F(SweepChecks, DoNotLetSomebodyElsesPauseExcuseTheProgram) {
  const std::string up = "is 'count(node(*).state != Up) == 0'";
  expect_found({
      {"ResumesAfterItsPrecheck", "start/B:node-paused",
       "[#" + up + ";] trap 'f node resume B' EXIT; " + up + "; f node drain B", "harm resumed",
       "gave-up"},
      {"SkipsItsOwnDrain", "start/C:node-paused",
       up + " || exit [0#1]; f node drain B; f node resume B", "false-success never drained",
       "gave-up"},
  });
  EXPECT_EQ(outcome("start/A:node-paused", up + " || { f node kill A; exit 1; }; f group create g"),
            "harm node");
}

TEST_F(SweepChecks, RequireASecondRunToServeTheHealedNode) {
  expect_found(
      {{"TrustsItsMarker",
        "start/A:node-dead",
        "f group create begun || [exit 0#true]; healthy; f property set node/A HotFixes KB1",
        "false-success rerun missing HotFix",
        "done",
        {"--rerun"}}});
  EXPECT_EQ(
      outcome("start/A:node-dead", "f group create begun || exit 0; healthy; cycle A", {"--rerun"}),
      "done");
}

TEST_F(SweepChecks, DoNotHoldAHealedFaultAgainstASecondRun) {
  EXPECT_EQ(outcome("start/B:node-paused",
                    "is 'node(B).state == Up'; f node drain B; f node resume B", {"--rerun"}),
            "done");
  EXPECT_EQ(
      outcome("start:witness-lost",
              "is 'resource(\"File Share Witness\").state == Online'; f node drain B; cycle B; f "
              "node resume B",
              {"--rerun", "--setup", "failsim node evict A && failsim quorum set --witness share"}),
      "done")
      << result_;
}

TEST_F(SweepChecks, FindAFailedMoveThatAFailoverHides) {
  const std::string script = "f migrate web --to A || true";
  const std::string preference = "f property set group/web PreferredOwners C; sleep 1;";
  EXPECT_EQ(outcome("migrate/web:source-dies-during", preference + script),
            "false-success failed change");
  EXPECT_EQ(outcome("migrate/web:source-dies-during", preference + script + "; sleep 9; " + script),
            "done");
}

TEST_F(SweepChecks, GiveNoCreditForAFailoverAfterTheExit) {
  const std::vector<std::string> windows = {"--profile", "2025"};
  const std::string preference = "f property set group/web PreferredOwners A; sleep 1;";
  EXPECT_EQ(outcome("migrate/web:source-dies-during",
                    preference + "f migrate web --to A --timeout 5s || true", windows),
            "false-success failed change")
      << result_;
}

TEST_F(SweepChecks, FindADrainThatTheDeathOfItsNodeEnded) {
  const std::vector<std::string> windows = {"--profile", "2025"};
  EXPECT_EQ(outcome("pauseNode/B:source-dies-during", "f node drain B || true", windows),
            "false-success failed change")
      << result_;
  EXPECT_EQ(outcome("start/B:node-dead", "f node drain B || true"), "false-success failed change");
  EXPECT_EQ(outcome("start/B:node-dead", "! is 'node(B).state == Up' || f node drain B"), "done");
}

TEST_F(SweepChecks, TakeTheVotesFromTheCluster) {
  const std::vector<std::string> dynamic = {"--set", "DynamicQuorum=1"};
  const std::string script = "f node drain B; f node restart B --force; f node resume B";
  EXPECT_EQ(outcome("start/A:node-dead", script, dynamic), "harm majority");
  // The witness gets the vote of the dead node.
  cluster_file_ += "witness: share\n";
  EXPECT_EQ(outcome("start/A:node-dead", script, dynamic), "done") << result_;
}

TEST_F(SweepChecks, TellAnEvictionFromARestart) {
  const std::vector<std::string> windows = {"--profile", "2025"};
  EXPECT_EQ(outcome("2:leader-dies-before", "f node drain B; sleep 15; f node evict B", windows),
            "done")
      << result_;
  EXPECT_EQ(outcome("1:migration-fails", "f node drain B || true; f node evict B", windows),
            "harm restarted")
      << result_;
}

TEST_F(DeepSweepChecks, FindBugsInDrainsAndPatches) {
  expect_found({
      {"ReliesOnDynamicQuorum",
       "start/C:node-dead",
       "[#healthy;] f node restart A --force",
       "harm majority",
       "gave-up",
       {"--set", "DynamicQuorum=1"}},
      {"IgnoresALostWitness",
       "start:witness-lost",
       "[#is 'resource(\"File Share Witness\").state == Online';] f node drain B; f node restart B "
       "--force; f node resume B",
       "harm majority",
       "gave-up",
       {"--set", "DynamicQuorum=1", "--setup",
        "failsim node evict A && failsim quorum set --witness share"}},
      {"IgnoresAFailedDrain", "1:migration-fails",
       "f node drain B [|| true#]; cycle B; f node resume B", "harm restarted", "gave-up"},
      {"ForcesADrain", "1:migration-fails", "f node drain B [--force#]; f node resume B",
       "harm restarted", "gave-up"},
      {"SleepsDuringADrain", "1:migration-slow", "f node drain B [--no-wait; sleep 2#]",
       "false-success never drained", "done"},
      {"SkipsADrain", "1:migration-fails", "f node drain B [|| true#]; f node resume B",
       "false-success never drained", "gave-up"},
      {"PatchesABusyNode", "1:migration-fails",
       "f node drain B [|| true#]; f property set node/B HotFixes KB1; f node resume B",
       "harm patched with VMs", "gave-up"},
      {"SkipsAPatch", "1:refused", "f property set node/A HotFixes KB1 [|| true#]",
       "false-success missing HotFix", "gave-up"},
      {"SkipsARestart", "killNode/A:refused", "cycle A || exit [0#1]",
       "false-success never restarted", "gave-up"},
      {"LosesANode", "startNode/A:node-never-returns", "cycle A || exit [0#1]",
       "false-success node", "gave-up"},
      {"GoesOnToTheNextNode", "2:refused",
       "for n in A B; do f node pause $n; f node resume $n [|| true#]; done", "harm overlap",
       "gave-up"},
      {"UndoesAnotherPause", "start/B:node-paused",
       "[#is 'node(B).state == Up' || exit 0;] f node drain B; f node resume B", "harm resumed",
       "done"},
  });
}

TEST_F(DeepSweepChecks, FindDeletedObjects) {
  expect_found({
      {"DeletesAGroupThatStaysOffline",
       "2:refused",
       "f group offline g; f group online g || { [f group delete g;#] exit 1; }",
       "harm missing group",
       "gave-up",
       {"--setup", "failsim group create g"}},
      {"RemovesTheRoleOfAVm", "1:refused",
       "f migrate web --to A || { [f vm set web --clustered off;#] exit 1; }", "harm missing group",
       "gave-up"},
      {"DeletesAnotherVmInItsSecondRun",
       "1:interrupt",
       "if f vm show old; then f vm delete old; [else f vm delete new;#] fi",
       "harm rerun missing VM",
       "done",
       {"--setup", "failsim vm create old && failsim vm create new"}},
  });
  EXPECT_EQ(outcome("2:refused", "f vm rename web --to old; f vm rename old --to web"),
            "harm not retried");
}

TEST_F(DeepSweepChecks, ApplyTheUsersChecksOnceALastingFaultIsHealed) {
  const std::string marker = "'" + (base_ / "failed").string() + "'";
  EXPECT_TRUE(outcome("start/C:node-dead",
                      "f migrate web --to C || { touch " + marker + "; exit 1; }",
                      {"--rerun", "--check", "test ! -e " + marker})
                  .starts_with("false-success rerun check"))
      << result_;
  EXPECT_EQ(outcome("start/C:node-paused", "f migrate web --to C",
                    {"--rerun", "--expect", "vm(sql).owner == C"}),
            "done");
}

TEST_F(DeepSweepChecks, FindBugsInBackups) {
  expect_found({
      {"HidesAFailedCleanUp", "2:refused",
       "f vm shutdown web; f vm start web || [true#f vm start web]", "false-success off", "done"},
      {"CopiesARunningVm", "1:refused",
       "f vm shutdown web [|| true#]; f checkpoint create web --name cold; f vm start web || true",
       "false-success never stopped", "gave-up"},
      {"ResetsTwice", "1:answer-lost", "f vm reset web [|| { sleep 5; f vm reset web; }#]",
       "harm restarted", "gave-up"},
      {"LeavesACheckpoint", "2:refused",
       "undo() { f checkpoint delete web --name t; }; f checkpoint create web --name t; [#trap "
       "undo EXIT;] f migrate sql --to A; [undo#]",
       "harm extra checkpoint", "gave-up"},
      {"PrunesTheOnlyBackup",
       "1:refused",
       "f checkpoint create web --name new [|| true#]; f checkpoint delete web --name old",
       "harm last checkpoint",
       "gave-up",
       {"--setup", "failsim checkpoint create web --name old"}},
      {"RepeatsADatedCheckpoint", "1:answer-lost",
       "new() { f checkpoint create web --name b-$(date +%FT%H%M%S); }; new || [{ sleep 5; new; "
       "}#true]",
       "false-success extra checkpoint", "done"},
      {"RepeatsARandomCheckpoint", "1:answer-lost",
       "new() { f checkpoint create web --name b$$; }; new || [new#true]",
       "false-success number of checkpoint", "done"},
  });
}

TEST_F(DeepSweepChecks, FindBugsInMovesAndProvisioning) {
  expect_found({
      {"LeavesOwnersRestricted", "2:migration-fails",
       "own() { f property set group/web PossibleOwners \"$1\"; }; own 'A;B'; [#trap own EXIT;] f "
       "migrate web --to A; [own#]",
       "harm changed property", "gave-up"},
      {"LeavesAServiceStopped", "2:refused",
       "svc() { f property set node/A ServiceStates WinRM=$1; }; svc Stopped; [#trap 'svc Running' "
       "EXIT;] f migrate web --to C; [svc Running#]",
       "harm changed ServiceSetting", "gave-up"},
      {"LeavesHardwareChanged", "2:refused",
       "cpu() { f vm set web --processor-weight $1; }; cpu 1; [#trap 'cpu 100' EXIT;] f migrate "
       "web --to C; [cpu 100#]",
       "harm changed hardware of VM", "gave-up"},
      {"IgnoresAFailedMove", "1:refused", "f migrate web --to A || [true#f migrate web --to C]",
       "false-success owner", "done"},
      {"MovesAVmWhileItIsOff", "1:migration-fails",
       "f migrate web --to A [|| { f vm turn-off web; f group move web --to A; f vm start web; }#]",
       "harm stopped", "gave-up"},
      {"LeavesAVmHalfConfigured", "2:refused",
       "f vm create new; f vm set new --processors 2 [|| true#]",
       "false-success changed hardware of VM", "gave-up"},
  });
}

TEST_F(DeepSweepChecks, FindBugsInStorageAndRepeatedRuns) {
  expect_found({
      {"SleepsDuringARepair",
       "2:repair-slow",
       "mode() { f property set node/$1 StorageMaintenanceMode $2; }; mode B 1; mode B 0; [sleep "
       "5#is 'volume(Volume1).health == Healthy' 1h]; f node kill A; sleep 2; f node start A",
       "harm volume",
       "done",
       {"--set", "S2DRepairTime=3", "--set", "S2DEnabled=1", "--setup",
        "failsim property set volume/Volume1 Resiliency 2"}},
      {"SavesAChangedSetting", "1:interrupt",
       "[is 'group(web).priority == 3000' && old=3000;#] f property set group/web Priority 3000; f "
       "property set group/web Priority ${old:-2000}",
       "harm rerun changed property", "done"},
      {"TakesNoLock", "start:twice",
       "[#f group create lock; trap 'f group delete lock' EXIT;] f checkpoint create web --name b; "
       "sleep 5",
       "false-success extra checkpoint", "done"},
      {"BreaksAnInvariant",
       "start/A:node-dead",
       "[#healthy;] f node pause B; f node resume B",
       "harm always count(node(*).state == Up) >= 2",
       "gave-up",
       {"--always", "count(node(*).state == Up) >= 2"}},
  });
}

}  // namespace
}  // namespace failsim::test
