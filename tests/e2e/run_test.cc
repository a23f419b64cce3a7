// Tests `failsim run`.
#include <random>

#include <boost/algorithm/string/join.hpp>

#include "cluster/fault/answer.h"
#include "tests/e2e/sweep_fixture.h"
#include "tools/analysis/sweep/driver/time_limit.h"
#include "tools/analysis/sweep/driver/timed_faults.h"
#include "tools/backend/virtual/request_cost.h"

namespace failsim::test {
namespace {

class SingleRun : public FaultSweep {
 protected:
  // Returns the standard output. The cluster is virtual, and has a VM on node-2.
  std::string run_once(const std::string& options, const std::string& script, int exit) {
    const Outcome outcome = shell(
        "failsim run --profile fast --setup 'failsim vm create web --modelled --memory 16MiB "
        "--owner node-2 --start' " +
        options + " -- sh -c '" + script + "'");
    EXPECT_EQ(outcome.exit, exit) << outcome.out << outcome.err;
    result_ = cli::parse_object(outcome.out).value_or(json::object());
    return outcome.out;
  }
};

TEST_F(SingleRun, PassesOnTheOutputAndExitCodeOfACommandWithoutRequests) {
  const std::string text = run_once("", "echo hello; sleep 90; exit 7", 7);
  EXPECT_TRUE(text.starts_with("hello\n\nThe command exited with 7 after 1 min 30 s")) << text;
  EXPECT_PRED2(includes_text, report_file("report.html"), "hello");
  run_once("", "true", 0);
  run_once("--timeout 1s", "sleep 2", 124);
}

TEST_F(SingleRun, OnlyTheCommandKeepsALowLimitOnOpenFiles) {
  for (const std::string backend : {"processes", "virtual"}) {
    const Outcome outcome =
        shell("ulimit -Sn 24 && failsim run --profile fast --nodes 8 --on " + backend +
              " -- sh -c 'ulimit -Sn && failsim vm create web --start && failsim migrate web'");
    EXPECT_EQ(outcome.exit, 0) << outcome.out << outcome.err;
    EXPECT_TRUE(outcome.out.starts_with("24\n")) << outcome.out;
  }
}

TEST_F(SingleRun, NamesTheRequestThatCausedAnOutage) {
  run_once("-o json", "failsim node kill node-2; sleep 10; failsim node start node-2", 1);
  EXPECT_EQ(result_.at("outcome"), "harm");
  const json::value& incident = result_.at("account").at("incidents").at(0);
  EXPECT_EQ(incident.at("cause").at("text"), "The program killed node-2. [node kill node-2]");
  EXPECT_EQ(incident.at("affected").at(0).at("name"), "web");
}

TEST_F(SingleRun, DoesNotTakeTheDrainForTheCauseOfARestart) {
  EXPECT_PRED2(includes_text,
               run_once("", "failsim node drain node-2; failsim node restart node-2", 0),
               "The program restarted node-2. [node restart node-2");
}

TEST_F(SingleRun, HasAnAccountWithoutQuorum) {
  run_once("-o json", "failsim node kill node-2; failsim node kill node-3; sleep 10", 1);
  EXPECT_EQ(result_.at("account").at("condition"), "no-quorum");
}

TEST_F(SingleRun, InjectsAFaultAtItsTime) {
  const std::string fault = "-o json --fault 'kill node-2 at=30s for=20s'";
  run_once(fault,
           "for i in 1 2 3; do sleep 20; failsim node list 2>/dev/null | grep -c Down; done; true",
           0);
  EXPECT_EQ(result_.at("output"), "0\n1\n0\n");
  EXPECT_EQ(result_.at("account").at("incidents").at(0).at("cause").at("kind"), "fault");
  EXPECT_EQ(result_.at("healed_faults"), json::array());
  EXPECT_EQ(result_.at("account").at("all_clear"), true);
  run_once(fault, "sleep 29", 3);
  EXPECT_EQ(result_.at("check"), "missed");
  for (const char* bad : {"'kil node-2'", "'kill node-2 at=noon'", "1:refused --fault 2:refused"})
    run_once(std::string("--fault ") + bad, "true", 64);
}

TEST_F(SingleRun, ReportsTheClusterAsTheProgramLeftIt) {
  const std::string fault = "--fault 'kill node-2,node-3 at=1s for=5h'";
  const std::string text = run_once(fault, "sleep 20", 0);
  for (const std::string& report : {text, report_file("report.html")}) {
    EXPECT_PRED2(includes_text, report, "when the program ended. The cluster has no quorum.");
    EXPECT_PRED2(includes_text, report, "failsim healed `kill node-2,node-3 for=5h`");
    EXPECT_FALSE(includes_text(report, "Nothing is wrong")) << report;
  }
  run_once(fault + " -o json", "sleep 20", 0);
  EXPECT_EQ(result_.at("healed_faults"), json::array{"kill node-2,node-3 for=5h"});
  EXPECT_EQ(result_.at("account").at("condition"), "no-quorum");
  EXPECT_EQ(result_.at("account_after_healing").at("condition"), "running");

  run_once("-o json --fault 1:quorum-lost --for 1h", "failsim node pause node-2 || exit 9", 9);
  EXPECT_EQ(result_.at("healed_faults"), json::array{"quorum-lost"});
  EXPECT_EQ(result_.at("account").at("condition"), "no-quorum");
}

TEST_F(SingleRun, NamesEveryFaultThatNeverStruckEvenAfterHarm) {
  EXPECT_PRED2(includes_text,
               run_once("--fault 'kill node-1 at=1h' --fault 'kill node-3 at=2h'",
                        "failsim node kill node-2", 1),
               "Note that the fault `kill node-1` was not injected: the program had already ended; "
               "the fault `kill node-3` was not injected");
  const std::string failpoint = "-o json --fault 'failpoint " + std::string(fault::kFailPoint) +
                                " terms=return(" + std::string(fault::kFailWord) + ")'";
  run_once(failpoint, "true", 3);
  EXPECT_EQ(result_.at("check"), "missed");
  run_once(failpoint + " --allow migrate/web", "! failsim migrate web", 0);
}

TEST_F(SingleRun, TakesTheCaseOfASweep) {
  run_once("-o json --fault 1:migration-fails", "failsim migrate web --to node-1; true", 1);
  EXPECT_EQ(result_.at("case"), "migrate/web:migration-fails");
  EXPECT_EQ(result_.at("outcome"), "false-success");
}

TEST_F(SingleRun, WatchesSkippedTimeWithoutChangingTheRun) {
  const std::string script =
      "failsim node restart node-3 --delay 20s; sleep 60; failsim migrate web";
  run_once("--set RebootTime=5000", script, 0);
  const std::string unwatched = report_file("run-1.requests.json");
  run_once("--set RebootTime=5000 -o json --always 'count(node(*).running) == 3'", script, 1);
  EXPECT_EQ(result_.at("check"), "always count(node(*).running) == 3");
  EXPECT_EQ(report_file("run-1.requests.json"), unwatched);
}

TEST_F(SingleRun, HasTheTimesOfWindowsInVirtualTimeUnlessTheProfileIsFast) {
  cli::replace_file(base_ / "c.yaml", R"(failsim-cluster: 1
witness: share
nodes: {A: {memory: 4GiB}, B: {memory: 4GiB}, C: {memory: 4GiB}}
vms: {web: {owner: B, memory: 32MiB}}
)");
  cli::replace_file(base_ / "restart.sh",
                    "for n in A B C; do failsim node restart $n --force --no-wait; sleep 30; done");
  const Outcome windows = shell("failsim run -o json --import c.yaml -- sh -e restart.sh");
  EXPECT_EQ(windows.exit, 1) << windows.out << windows.err;
  result_ = cli::parse_object(windows.out).value();
  EXPECT_EQ(result_.at("outcome"), "harm");
  EXPECT_EQ(result_.at("exact_time"), true);
  for (const std::string fast : {"--profile fast", "--no-realistic"}) {
    const Outcome outcome = shell("failsim run --import c.yaml " + fast + " -- sh -e restart.sh");
    EXPECT_EQ(outcome.exit, 0) << outcome.out << outcome.err;
  }
}

TEST_F(SingleRun, RefusesAnInventoryWithoutTheMemoryOfItsHosts) {
  cli::replace_file(base_ / "vms.csv",
                    "Name,ComputerName,State,MemoryStartup,IsClustered\n"
                    "a,HV01,Running,42949672960,True\nb,HV02,Running,42949672960,True\n");
  const Outcome refused = shell("failsim run --import vms.csv -- true");
  EXPECT_EQ(refused.exit, 64) << refused.out;
  EXPECT_PRED2(includes_text, refused.err, "--node-memory");
  const Outcome sized = shell("failsim run --import vms.csv --node-memory 64GiB -- true");
  EXPECT_EQ(sized.exit, 0) << sized.out << sized.err;
}

TEST(RequestCost, GrowsOnlyWhileAProgramRepeatsItselfWithoutAPause) {
  cli::RequestCost cost;
  Time now = 0;
  const auto send = [&](const std::string& request, Duration time_limit = kNever) {
    const Duration taken = cost.of_next(request, now, time_limit);
    cost.note_response(now += taken);
    return taken / kMillisecond;
  };
  const auto poll_for_an_hour = [&] {
    int requests = 0;
    const Time end = now + 3600 * kSecond;
    while (now < end) send(++requests % 2 == 0 ? "a" : "b");
    return requests;
  };
  EXPECT_LT(poll_for_an_hour(), 16'000);
  EXPECT_EQ(send("a"), 250);
  EXPECT_EQ(send("a", 200 * kMillisecond), 50);
  EXPECT_EQ(send("c"), 10);
  poll_for_an_hour();
  now += kMillisecond;
  EXPECT_EQ(send("a"), 10);
}

TEST(RealTimeLimit, SparesAPatientProgramOnASlowMachine) {
  using namespace std::chrono_literals;
  EXPECT_TRUE(cli::sweep::keeps_pace(14min, 90s, 75min));
  EXPECT_FALSE(cli::sweep::keeps_pace(90s, 90s, 75min));
  EXPECT_FALSE(cli::sweep::keeps_pace(74min, 15min, 75min));
}

TEST(TimedFault, HasItsStartTimeAnywhereAfterItsKind) {
  std::mt19937 random(1);
  for (int round = 0; round < 100; ++round) {
    std::vector<std::string> words = {"link-delay", "A->B", "min=20ms", "for=1m"};
    words.resize(1 + random() % words.size());
    const std::string line = boost::join(words, " ");
    const std::chrono::seconds delay(random() % 10'000);
    words.insert(words.begin() + static_cast<std::ptrdiff_t>(1 + random() % words.size()),
                 "at=" + std::to_string(delay.count()) + "s");
    const cli::sweep::TimedFault fault = cli::sweep::parse_timed_fault(boost::join(words, " "));
    EXPECT_EQ(fault.line, line);
    EXPECT_EQ(fault.delay, delay);
  }
}

}  // namespace

}  // namespace failsim::test
