// Tests how the fault sweep names requests, and which cases it plans for them.
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "cluster/base/unicode.h"
#include "tools/analysis/sweep/driver/time_limit.h"
#include "tools/analysis/sweep/faults/case_queue.h"
#include "tools/analysis/sweep/faults/cases.h"
#include "tools/analysis/sweep/faults/recorder.h"
#include "tools/analysis/sweep/faults/stall_detector.h"
#include "tools/backend/client/http.h"

namespace failsim::cli::sweep::planning {
namespace {

using Names = std::vector<std::string>;

// Records a run on the nodes A, B and C, of which C leads. Each request takes one second.
class Recorded {
 public:
  Recorded() { run.start.nodes = {{"A", "Up"}, {"B", "Up"}, {"C", "Up"}}; }

  void sends(const char* operation, const char* method, const std::string& target,
             json::object message = {}, const std::function<void()>& meanwhile = nullptr) {
    message.insert({{"operation", operation},
                    {"method", method},
                    {"target", target},
                    {"is_change", method != std::string("GET")},
                    {"body", ""},
                    {"id", ""},
                    {"node", ""},
                    {"leader", "C"},
                    {"last_event", run.events.size()}});
    Request request = describe_request(message, {});
    request.time_ns = std::exchange(run.ended_ns, run.ended_ns + kSecond);
    request.stopped_before = request.stopped_after = stopped;
    request.boots = request.operation == "restartNode";
    const RequestRecorder::Ticket ticket = recorder_.arrived(request);
    if (meanwhile) meanwhile();
    request.status = 200;
    recorder_.ended(ticket, request);
  }
  void reads(const std::string& origin) {
    sends("listComputers", "GET", "/v1/computers", {{"origin", origin}});
    sends("listVms", "GET", "/v1/vms", {{"origin", origin}});
  }
  void pauses(const std::string& node, json::object message = {}) {
    sends("pauseNode", "POST", "/v1/nodes/" + node + "/pause", std::move(message));
    event("node-paused", {{"node", node}});
  }
  void drains(const std::string& node, const std::string& to) {
    pauses(node);
    event("migration-state", {{"node", node}, {"vm", "{node}"}, {"to", {{"name", "Setup"}}}});
    event("owner", {{"vm", "{node}"},
                    {"from", node},
                    {"to", to},
                    {"state_change_reason", {{"name", "Move"}}}});
  }
  // These are the requests of Restart-Computer behind the gateway.
  void restarts(const std::string& node) {
    const char* const agent = "failsim/1 (node restart; 7)";
    sends("runCommand", "POST", "/v1/commands", {{"origin", "9 Restart-Computer a.ps1"}}, [&] {
      sends("restartNode", "POST", "/v1/nodes/" + node + "/restart",
            {{"is_machine_command", true}, {"node", node}, {"agent", agent}}, [&] {
              sends("getQuorum", "GET", "/v1/quorum", {{"agent", agent}});
              sends("announceShutdown", "POST", "/v1/computers/" + node + "/announce-shutdown",
                    {{"agent", agent}, {"body", R"({"restarts": true})"}});
            });
    });
  }
  void event(const char* kind, json::object fields) {
    fields.insert({{"kind", kind}, {"number", run.events.size() + 1}, {"node", nullptr}});
    run.events.push_back(std::move(fields));
  }

  std::vector<Case> cases() const { return cases_of(run, run); }
  Case named(const std::string& name) const {
    for (const Case& one : cases()) {
      if (is_named(one[0], name)) return one;
    }
    throw std::out_of_range(name);
  }

  sweep::Run run;
  std::set<std::string> stopped;

 private:
  RequestRecorder recorder_{run};
};

Names names_with(const std::string& part, const std::vector<Case>& cases) {
  Names names;
  for (const Case& one : cases) {
    const std::string name = name_of({one.back()});
    if (name.find(part) != std::string::npos) names.push_back(name);
  }
  return names;
}

TEST(SweepPlan, KeepsTheNamesAndNumbersOfChanges) {
  Recorded program;
  program.reads("1 Get-VM a.ps1");
  program.restarts("B");
  program.drains("A", "B");
  for (const std::string kind : {"refused", "answer-lost", "answer-slow", "migration-fails",
                                 "migration-canceled", "quorum-lost"})
    EXPECT_EQ(name_of(program.named("2:" + kind)), "pauseNode/A:" + kind);
  for (const std::string when : {"before", "during"}) {
    EXPECT_EQ(program.named("2:source-dies-" + when)[0].node, "A");
    EXPECT_EQ(program.named("2:target-dies-" + when)[0].node, "B");
    EXPECT_EQ(program.named("2:leader-dies-" + when)[0].node, "C");
  }
  EXPECT_THROW(program.named("0:read-fails"), std::out_of_range);
  EXPECT_EQ(sentence_of(program.named("2:migration-slow")),
            "when the live migration of {node} is slow during request 2 (node pause A)");
}

TEST(SweepPlan, FailsEachKindOfReadOnceBetweenTwoActions) {
  Recorded program;
  program.reads("1 Get-VM a.ps1");
  program.reads("2 Suspend-ClusterNode a.ps1");
  program.pauses("A", {{"origin", "2 Suspend-ClusterNode a.ps1"}});
  for (int poll = 0; poll < 3; ++poll) {
    program.reads("1 Get-VM a.ps1");
    program.sends("getVm", "GET", "/v1/vms/a", {{"agent", "failsim/1 (vm show; 5)"}});
    program.sends("getObject", "GET", "/v1/objects/node/" + std::to_string(poll));
  }
  const sweep::Run other = program.run;
  program.reads("5 Get-OnlyOnce a.ps1");
  EXPECT_EQ(names_with(":read-fails", cases_of(program.run, other)),
            (Names{"Get-VM/line-1:read-fails", "Get-VM/line-1@2:read-fails",
                   "failsim-vm-show@2:read-fails", "getObject/node@2:read-fails"}));
}

TEST(SweepPlan, TreatsARestartAsOneStep) {
  Recorded program;
  program.restarts("A");
  program.event("volume-repairing", {});
  program.run.ended_ns += 300 * kSecond;
  EXPECT_EQ(names_with("restartNode", program.cases()),
            (Names{"restartNode/A:node-returns-late", "restartNode/A:repair-slow",
                   "restartNode/A:node-never-returns", "restartNode/A:node-joins-late"}));
  EXPECT_EQ(names_with(":refused", program.cases()), Names{"announceShutdown/A:refused"});
  EXPECT_EQ(names_with(":read-fails", program.cases()), Names());
  EXPECT_EQ(program.run.changes.at(0).origin.cmdlet, "Restart-Computer");
  EXPECT_EQ(program.run.changes.at(0).title, "restart computer A");
  EXPECT_EQ(program.named("restartNode/A:node-returns-late")[0].usual_wait.count(), 303);
}

TEST(SweepPlan, RecognizesTheStartOfAVmThroughWmi) {
  Recorded program;
  for (const std::string state : {"2", "3"}) {
    program.sends("vmMethod", "POST", "/v1/wmi/Msvm_ComputerSystem/RequestStateChange",
                  {{"body", R"({"arguments": {"RequestedState": )" + state + "}}"}});
  }
  EXPECT_TRUE(program.run.changes.at(0).words.contains("start"));
  EXPECT_FALSE(program.run.changes.at(1).words.contains("start"));
}

TEST(SweepPlan, LeavesOutFaultsThatCannotHit) {
  Recorded program;
  program.run.start.nodes["A"] = "Down";
  program.stopped = {"A"};
  program.pauses("A");
  program.restarts("B");
  for (const char* kind :
       {"never", "source-", "target-", "migration-", "node-dead", "witness", "memory"})
    EXPECT_EQ(names_with(kind, program.cases()), Names()) << kind;
}

TEST(SweepPlan, GivesAMonitorOnlyLastingFaults) {
  Recorded program;
  program.run.start.nodes.erase("C");
  program.sends("listNodes", "GET", "/v1/nodes");
  EXPECT_EQ(names_with("", program.cases()),
            (Names{"start:quorum-lost", "start/B:node-dead", "start/B:node-paused",
                   "start/A:node-dead", "start/A:node-paused", "listNodes:read-fails"}));
}

TEST(SweepPlan, RunsTheSameStepOnAnotherNodeLast) {
  Recorded program;
  program.drains("A", "B");
  program.drains("B", "A");
  program.restarts("B");
  std::vector<Case> cases = program.cases();
  sort_most_different_first(cases);
  EXPECT_EQ(name_of(cases.at(0)), "pauseNode/A:migration-fails");
  EXPECT_TRUE(std::ranges::is_partitioned(cases, [](const Case& one) {
    const std::string& name = one[0].request.name;
    return name != "pauseNode/B" && name != "start/A" && name != "start/B";
  }));
}

TEST(SweepPlan, RunsLikelyHangsLast) {
  Recorded program;
  program.drains("A", "B");
  program.drains("B", "A");
  program.restarts("B");
  std::vector<Case> cases;
  for (const char* name :
       {"restartNode/B:node-never-returns", "pauseNode/A:migration-stuck", "pauseNode/A:refused",
        "pauseNode/B:refused", "start/A:node-dead", "pauseNode/B:answer-lost"})
    cases.push_back(program.named(name));
  const auto order_with_hang_at = [&cases](std::optional<std::size_t> hang) {
    CaseQueue queue(cases);
    std::vector<std::size_t> order;
    while (const auto index = queue.take()) {
      order.push_back(*index);
      if (index == hang) queue.note_hang(cases[*index]);
    }
    return order;
  };
  EXPECT_EQ(order_with_hang_at({}), (std::vector<std::size_t>{2, 3, 4, 5, 0, 1}));
  EXPECT_EQ(order_with_hang_at(2), (std::vector<std::size_t>{2, 4, 5, 0, 1, 3}));
}

// A loop of a program that sends the same request several times in each poll.
struct PollingLoop {
  Duration pause = 5 * kSecond;
  Duration response_time = 0;
  int requests = 4;

  // Returns the number of the poll after which the program has stalled, or 0 if it has not.
  int run(int polls) {
    Options options;
    options.is_virtual = true;
    const auto limit = time_limit_of(options, UsualDuration(), {}).stall.value();
    for (int poll = 1; poll <= polls; ++poll) {
      for (int sent = 0; sent < requests; ++sent) {
        request.time_ns = request.answered_ns + (sent == 0 ? pause : 0) + 10 * kMillisecond;
        detector.arrived(request);
        request.answered_ns = request.time_ns + response_time;
        detector.answered(request);
      }
      if (detector.has_stalled(limit)) return poll;
    }
    return 0;
  }

  Request request = {};
  StallDetector detector = {};
};

TEST(SweepStall, EndsAnEndlessLoopAfterTheLimit) {
  EXPECT_EQ(PollingLoop().run(2000), 780);  // 779 gaps of 5.01 s are just over 65 minutes.
}

TEST(SweepStall, LetsALoopCountAnHourOfPauses) {
  EXPECT_EQ(PollingLoop().run(720), 0);
  EXPECT_EQ((PollingLoop{.pause = kSecond, .requests = 30}).run(3600), 0);
  EXPECT_EQ((PollingLoop{.pause = kSecond, .response_time = kSecond}).run(3600), 0);
  // A sleep of 5 s follows a ping that times out.
  EXPECT_EQ((PollingLoop{.pause = 9 * kSecond}).run(720), 0);
}

TEST(SweepStall, AllowsForTheBaselineAndTheFaultAndYieldsToATimeout) {
  using namespace std::chrono_literals;
  Options options;
  EXPECT_FALSE(time_limit_of(options, UsualDuration{10min}, 0min).stall);
  options.is_virtual = true;
  EXPECT_FALSE(time_limit_of(options, std::nullopt, 0min).stall);
  EXPECT_EQ(time_limit_of(options, UsualDuration{10min}, 65min).stall, 130min);
  EXPECT_EQ(time_limit_of(options, UsualDuration{2h}, 1min).stall, 241min);
  options.timeout = 3h;
  EXPECT_FALSE(time_limit_of(options, UsualDuration{10min}, 0min).stall);
}

TEST(SweepStall, StartsAgainAfterAnEventOrANewRequest) {
  PollingLoop loop;
  EXPECT_EQ(loop.run(720), 0);
  ++loop.request.last_event;
  EXPECT_EQ(loop.run(720), 0);
  ++loop.request.origin.line;
  EXPECT_EQ(loop.run(720), 0);
  loop.request.line = "GET /v1/vms";
  EXPECT_EQ(loop.run(2000), 780);
}

TEST(SweepPlan, AddsASecondFaultOnlyAfterTheFirst) {
  Recorded program;
  program.reads("1 Get-VM a.ps1");
  program.pauses("A");
  program.reads("1 Get-VM a.ps1");
  program.pauses("B");
  const std::vector<Case> pairs = cases_after(program.named("1:refused"), program.run);
  EXPECT_EQ(names_with(":re", pairs), (Names{"pauseNode/B:refused", "Get-VM/line-1@2:read-fails"}));
  EXPECT_EQ(names_with("start", pairs), Names());
  EXPECT_TRUE(cases_after(program.named("start:twice"), program.run).empty());
}

TEST(SweepPlan, SelectsKindsAndSuggestsAName) {
  Recorded program;
  program.pauses("A");
  Options options;
  EXPECT_EQ(selected_cases(program.cases(), options).size(), program.cases().size() - 2);
  options.kinds = {"refused", "twice"};
  options.interrupts = true;
  EXPECT_EQ(names_with("", selected_cases(program.cases(), options)),
            (Names{"start:twice", "pauseNode/A:refused", "pauseNode/A:interrupt"}));
  options.kinds = {"read-fail"};
  try {
    check_kinds(options);
    FAIL() << "The name was accepted.";
  } catch (const Failure& failure) {
    EXPECT_TRUE(failure.error.next.starts_with("Did you mean \"read-fails\"?"));
  }
}

TEST(SweepPlan, KillsAPeerAfterTheLastStepBeforeAStop) {
  Recorded program;
  program.drains("A", "B");
  program.pauses("A");
  program.restarts("A");
  EXPECT_EQ(names_with(":peer", program.cases()), Names());
  program.run.program.is_time_exact = true;
  EXPECT_EQ(names_with(":peer", program.cases()), Names{"pauseNode/A:peer-dies-after"});
  EXPECT_EQ(program.named("1:peer-dies-after")[0].node, "C");
}

TEST(SweepPlan, WithholdsOneAnswerForEachOperationOfTheProgramsOwnClient) {
  Recorded program;
  program.run.program.is_time_exact = true;
  program.pauses("A", {{"agent", "failsim/powershell"}});
  program.pauses("B", {{"agent", "curl/8"}});
  program.pauses("C", {{"agent", "curl/8"}});
  Options options;
  EXPECT_EQ(names_with("-stuck", selected_cases(program.cases(), options)),
            Names{"pauseNode/B:answer-stuck"});
  options.timeout = std::chrono::minutes(30);
  EXPECT_EQ(names_with("-stuck", selected_cases(program.cases(), options)), Names());
}

TEST(SweepWaits, AreOnlyTheProgramsOwnLoops) {
  const auto long_waits = [](const std::string& origin, bool goes_on) {
    Recorded program;
    program.pauses("A", {{"origin", "2 Suspend-ClusterNode a.ps1"}});
    for (int minute = 0; minute < 65; ++minute) {
      program.sends("listNodes", "GET", "/v1/nodes", {{"origin", origin}, {"agent", "failsim/1"}});
      program.run.ended_ns += 60 * kSecond;
      if (goes_on && minute == 30) program.pauses("B");
    }
    return program.run.long_waits.size();
  };
  EXPECT_EQ(long_waits("3 Get-ClusterNode a.ps1", false), 1U);
  EXPECT_EQ(long_waits("3 Get-ClusterNode a.ps1", true), 0U);
  for (const char* blocking : {"2 Suspend-ClusterNode a.ps1", "3 Wait-VM a.ps1", ""})
    EXPECT_EQ(long_waits(blocking, false), 0U) << blocking;
}

TEST(SweepPlan, IsTheSameAfterItWasStored) {
  Recorded program;
  program.drains("A", "B");
  program.restarts("A");
  program.reads("1 Get-VM a.ps1");
  for (const Case& one : program.cases()) {
    const Case loaded = case_from_json(json::parse(json::serialize(case_to_json(one))));
    EXPECT_EQ(name_of(loaded), name_of(one));
    EXPECT_EQ(sentence_of(loaded), sentence_of(one));
    EXPECT_EQ(case_to_json(loaded), case_to_json(one));
  }
  EXPECT_THROW(case_from_json(json::array()), Failure);
}

TEST(SweepPlan, GivesAReadASafeNameWhateverItsBytes) {
  Random random(71);
  for (int round = 0; round < 1000; ++round) {
    std::string text(random.below(12), ' ');
    for (char& byte : text) byte = "\x1b:+@/%\n (;a"[random.below(11)];
    Recorded program;
    program.reads("3 " + percent_encoded(text) + " a.ps1");
    program.sends("listVms", "GET", "/v1/vms", {{"agent", "failsim/1 (" + text + "; 1)"}});
    program.sends("getProperty", "GET", "/v1/property?name=" + percent_encoded(text),
                  {{"agent", "failsim/" + text}});
    for (const Request& read : program.run.reads) {
      EXPECT_EQ(read.name.find_first_of(":+@ \n"), std::string::npos) << read.name;
      EXPECT_EQ(as_one_line(read.title), read.title);
    }
  }
}

}  // namespace
}  // namespace failsim::cli::sweep::planning
