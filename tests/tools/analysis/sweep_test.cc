// The parts of the fault sweep that need no cluster.
#include <csignal>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "cluster/base/unicode.h"
#include "tests/temporary_directory.h"
#include "tools/analysis/sweep/cases.h"
#include "tools/analysis/sweep/checks.h"
#include "tools/analysis/sweep/report.h"

namespace failsim::cli::sweep {
namespace {

using Texts = std::vector<std::string>;

Request described(const char* operation, const char* method, const std::string& target,
                  const std::string& body = "") {
  ClusterNames names;
  names.name_node(2, "HV02");
  return describe_request({{"operation", operation},
                           {"is_change", true},
                           {"method", method},
                           {"target", target},
                           {"body", body},
                           {"leader", "C"}},
                          names);
}

// Builds a run on the nodes A, B and C, with the VM web running on A.
class Story {
 public:
  Story() {
    run_.start.nodes = {{"A", "Up"}, {"B", "Up"}, {"C", "Up"}};
    run_.start.roles["vm/web"] = {"Running", "A", 1};
    run_.start.objects["checkpoint"] = {};
    run_.end = run_.start;
    run_.program.exit = 0;
  }

  Story& asks(const char* operation, const std::string& target, const std::string& body = "") {
    run_.changes.push_back(described(operation, "POST", target, body));
    run_.changes.back().last_event = run_.events.size();
    ++run_.requests;
    return *this;
  }
  Story& pauses(const std::string& node) {
    run_.end->nodes[node] = "Paused";
    return asks("pauseNode", "/v1/nodes/" + node + "/pause")
        .event("node-paused", "node/" + node, {{"node", node}});
  }
  Story& resumes(const std::string& node) {
    run_.end->nodes[node] = "Up";
    return asks("resumeNode", "/v1/nodes/" + node + "/resume")
        .event("node-resumed", "node/" + node, {{"node", node}});
  }
  Story& migrates(const std::string& to) {
    event("migration-state", "vm/web",
          {{"node", web().owner}, {"vm", "web"}, {"to", {{"name", "Setup"}}}});
    return changes_owner(to, "Move");
  }
  Story& loses(const std::string& node) {
    run_.deaths.push_back({node, run_.events.size()});
    return event("node-state", "node/" + node, {});
  }
  Story& restarts_on(const std::string& node) {
    ++web().boots;
    return changes_owner(node, "Failover");
  }
  Story& turns_off() {
    web().state = "TurnedOff";
    return event("vm-state", "vm/web", {{"to", {{"name", "TurnedOff"}}}});
  }
  Story& has_checkpoint(const std::string& name) {
    run_.end->objects["checkpoint"][name] = {};
    return *this;
  }
  Story& exits_with(std::optional<int> exit) {
    run_.program.exit = exit;
    return *this;
  }

  const Run& run() const { return run_; }
  Baseline baseline() const { return {run_, run_}; }

 private:
  Role& web() { return run_.end->roles["vm/web"]; }
  Story& changes_owner(const std::string& to, const char* reason) {
    const std::string from = std::exchange(web().owner, to);
    return event(
        "owner", "vm/web",
        {{"vm", "web"}, {"from", from}, {"to", to}, {"state_change_reason", {{"name", reason}}}});
  }
  Story& event(const char* kind, const std::string& object, json::object fields) {
    fields["number"] = run_.events.size() + 1;
    fields["kind"] = kind;
    fields["object"] = object;
    run_.events.push_back(std::move(fields));
    return *this;
  }

  Run run_;
};

Texts checks_failed(const Baseline& baseline, const Story& story) {
  Texts checks;
  for (const Problem& problem : baseline.problems_of(story.run())) checks.push_back(problem.check);
  return checks;
}

Story asking_to_migrate(const std::string& body = R"({"to":"B"})") {
  return Story().asks("migrate", "/v1/vms/web/migrate", body);
}

TEST(SweptRequest, IsNamedByItsOperationAndObjects) {
  EXPECT_EQ(described("pauseNode", "POST", "/v1/nodes/node-2/pause").name, "pauseNode/HV02");
  EXPECT_EQ(described("createVm", "POST", "/v1/vms", R"({"name":"a:b+c"})").name,
            "createVm/a%3Ab%2Bc");
  EXPECT_EQ(described("setProperty", "PUT", "/v1/property?object=cluster&name=X").name,
            "setProperty/cluster/X");
  EXPECT_EQ(described("cancelTask", "POST", "/v1/tasks/17/cancel").name, "cancelTask");
  const Request by_wmi =
      described("pauseNode", "POST", "/v1/wmi/MSCluster_Node/Pause", R"({"keys":{"Name":"HV02"}})");
  EXPECT_EQ(by_wmi.title, "MSCluster_Node Pause HV02");
  EXPECT_EQ(described("migrate", "POST", "/v1/vms/web/migrate", R"({"to":"node-2","max_rounds":3})")
                .title,
            "migrate web --to HV02");
}

TEST(SweptRequest, IsNoChangeIfItInjectsAFaultOrOnlyWrapsOtherRequests) {
  EXPECT_FALSE(described("injectFault", "POST", "/v1/faults").is_change);
  EXPECT_FALSE(
      described("runCommand", "POST", "/v1/commands", R"({"words":["vm","start","a"]})").is_change);
  EXPECT_TRUE(described("runCommand", "POST", "/v1/commands", R"({"words":["node","stop","A"]})")
                  .is_change);
}

TEST(SweptRequest, HasASafeNameAndTitleWhateverItsBytes) {
  Random random(38);
  for (int round = 0; round < 2000; ++round) {
    std::string text(random.below(12), ' ');
    for (char& byte : text)
      byte = random.below(2) == 0 ? static_cast<char>(random.below(256))
                                  : "\x1b[:+/%\"\n"[random.below(8)];
    const Request request =
        described("migrate", "POST", "/v1/vms/" + percent_encoded(text) + "/migrate", text);
    EXPECT_EQ(request.name.find_first_of(":+@ \n"), std::string::npos) << request.name;
    for (const std::string& shown : {request.title, request.line, last_line_of(text)}) {
      EXPECT_EQ(as_one_line(shown), shown);
    }
  }
}

TEST(SweepCases, AreTheFaultsThatMatterAtEachRequest) {
  Texts migration;
  for (const Case& one : cases_after({}, asking_to_migrate().migrates("B").run())) {
    migration.push_back(std::string(one[0].fault->name) + one[0].node);
  }
  EXPECT_EQ(migration, (Texts{"refused", "answer-lost", "answer-slow", "migration-fails",
                              "migration-canceled", "source-dies-beforeA", "source-dies-duringA",
                              "target-dies-beforeB", "target-dies-duringB", "leader-dies-beforeC",
                              "leader-dies-duringC", "quorum-lost"}));
  const std::vector<Case> of_leader = cases_after({}, Story().pauses("C").run());
  ASSERT_EQ(of_leader.size(), 6U) << "no migration, no target, and the source is the leader";
  EXPECT_TRUE(is_named(of_leader[0][0], "1:refused"));
  EXPECT_TRUE(is_named(of_leader[0][0], "pauseNode/C:refused"));
  EXPECT_FALSE(is_named(of_leader[0][0], "2:refused"));
}

TEST(SweepCases, TryEachOperationAndFaultBeforeRepeatingOne) {
  std::vector<Case> cases =
      cases_after({}, Story().pauses("A").resumes("A").pauses("B").resumes("B").run());
  sort_most_different_first(cases);
  ASSERT_EQ(cases.size(), 32U);
  EXPECT_EQ(name_of(cases[0]), "pauseNode/A:refused");
  EXPECT_EQ(name_of(cases[1]), "resumeNode/A:answer-lost");
  for (std::size_t i = 0; i < cases.size(); ++i)
    EXPECT_EQ(cases[i][0].number <= 2, i < 16) << name_of(cases[i]);
}

TEST(SweepChecks, AllowAPausedNodeOnlyAfterAnError) {
  const Baseline baseline = Story().pauses("B").resumes("B").baseline();
  EXPECT_EQ(baseline.problems_of(Story().pauses("B").run()).at(0).text,
            "B is left paused, and the command exited with 0");
  EXPECT_EQ(checks_failed(baseline, Story().pauses("B").exits_with(1)), Texts());
  EXPECT_EQ(checks_failed(baseline, Story().pauses("B").exits_with(std::nullopt)),
            Texts{"timeout"});
  EXPECT_EQ(checks_failed(baseline, Story().pauses("B").pauses("C").exits_with(1)),
            Texts{"overlap"});
}

TEST(SweepChecks, CompareOwnersOnlyAsFarAsTheFaultAllows) {
  const Baseline placed = asking_to_migrate().migrates("B").baseline();
  EXPECT_EQ(checks_failed(placed, asking_to_migrate()), Texts{"owner"});
  EXPECT_EQ(checks_failed(placed, asking_to_migrate().migrates("C")), Texts{"owner"});
  EXPECT_EQ(checks_failed(placed, asking_to_migrate().loses("B").migrates("C")), Texts());
  EXPECT_EQ(checks_failed(placed, asking_to_migrate().loses("A").restarts_on("C")), Texts());
  EXPECT_EQ(checks_failed(placed, asking_to_migrate()
                                      .asks("migrate", "/v1/vms/web/migrate", R"({"to":"C"})")
                                      .migrates("C")),
            Texts());
  const Baseline anywhere = asking_to_migrate("").migrates("B").baseline();
  EXPECT_EQ(checks_failed(anywhere, asking_to_migrate("").migrates("C")), Texts());
  EXPECT_EQ(checks_failed(anywhere, asking_to_migrate("")), Texts{"owner"});
  const Baseline drained = Story().pauses("A").migrates("B").baseline();
  EXPECT_EQ(checks_failed(drained, Story().pauses("A").migrates("C")), Texts());
  EXPECT_EQ(checks_failed(drained, Story().pauses("A")), (Texts{"undrained", "never drained"}));
}

TEST(SweepChecks, NoticeAFailedDrainAfterItsNodeIsResumed) {
  const Baseline baseline = Story().pauses("A").migrates("B").resumes("A").baseline();
  EXPECT_EQ(checks_failed(baseline, Story().pauses("A").resumes("A")), Texts{"never drained"});
  EXPECT_EQ(checks_failed(baseline, Story().pauses("A").resumes("A").exits_with(1)), Texts());
  EXPECT_EQ(checks_failed(baseline,
                          Story().pauses("A").resumes("A").pauses("A").migrates("C").resumes("A")),
            Texts());
}

TEST(SweepChecks, ExplainOneRestartOfTheVmsOnAKilledNode) {
  const Baseline baseline = Story().pauses("B").resumes("B").baseline();
  EXPECT_EQ(checks_failed(baseline, Story().loses("A").restarts_on("C")), Texts());
  EXPECT_EQ(
      checks_failed(baseline, Story().loses("A").restarts_on("C").restarts_on("B").exits_with(1)),
      Texts{"restarted"});
  EXPECT_EQ(checks_failed(baseline, Story().loses("B").restarts_on("C")), Texts{"restarted"});
  EXPECT_EQ(checks_failed(baseline, Story().turns_off().exits_with(1)), Texts{"off"});
}

TEST(SweepChecks, CountObjectsWhoseNamesDifferBetweenBaselines) {
  const auto with = [](const char* name) { return Story().pauses("B").has_checkpoint(name); };
  EXPECT_EQ(checks_failed(with("a").baseline(), with("b")),
            (Texts{"missing checkpoint", "extra checkpoint"}));
  const Baseline dated(with("12:00").run(), with("12:01").run());
  EXPECT_EQ(checks_failed(dated, with("12:02")), Texts());
  EXPECT_EQ(checks_failed(dated, with("12:02").has_checkpoint("12:03")),
            Texts{"number of checkpoint"});
}

TEST(SweepChecks, AcceptBaselinesInAnotherOrderButNotWithOtherRequests) {
  EXPECT_NO_THROW(
      Baseline(Story().pauses("A").pauses("B").run(), Story().pauses("B").pauses("A").run()));
  EXPECT_THROW(Baseline(Story().pauses("A").run(), Story().pauses("B").run()), Failure);
}

json::object result_with(const Texts& verdicts) {
  json::array runs;
  for (const std::string& verdict : verdicts) {
    runs.push_back({{"case", "a:refused"},
                    {"verdict", verdict},
                    {"when", "when <b>"},
                    {"replay", "x <b>"},
                    {"problems", json::array{"<b> & \""}}});
  }
  json::object result =
      json::parse(
          R"({"sweep":1,"shard":1,"shards":2,"command":"<b>x","baseline":{"changes":[{"name":"a","title":"<b>t"}]}})")
          .as_object();
  result["runs"] = std::move(runs);
  return result;
}

TEST(SweepReport, NeverCountsAnInconclusiveRunAsAPass) {
  EXPECT_EQ(exit_code_of(result_with({"pass"})), 0);
  EXPECT_EQ(exit_code_of(result_with({"pass", "inconclusive"})), 3);
  const json::object mixed = result_with({"inconclusive", "fail", "pass", "fail"});
  EXPECT_EQ(exit_code_of(mixed), 1);
  EXPECT_EQ(runs_sentence(mixed), "4 runs: 1 passed, 2 failed, 1 inconclusive.");
  ASSERT_EQ(groups_of(mixed).size(), 2U);
  EXPECT_EQ(groups_of(mixed).front().size(), 2U);
  EXPECT_NE(junit_of(mixed).find(R"(tests="4" failures="2" errors="1")"), std::string::npos);
}

TEST(SweepReport, KeepsTextAsText) {
  const json::object result = result_with({"fail"});
  sweep::Run run;
  run.program.output = "\x1b[31m<b> red\xff";
  run.timeline.push_back({0, 0, "read", "<b> request"});
  json::object row = result.at("runs").at(0).as_object();
  row["problems"] = json::array{"<b>x"};
  const std::string page = run_page(row, {&run});
  EXPECT_NE(page.find("<pre>&lt;b&gt; red?</pre>"), std::string::npos);
  for (const std::string& markup : {page, matrix_page(result, "/"), junit_of(result)}) {
    for (const char* raw : {"<b> ", "<b>x", "<b>t", "<b>\""})
      EXPECT_EQ(markup.find(raw), std::string::npos) << markup;
  }
}

TEST(SweepReport, MergesOnlyDifferentShardsOfOneSweep) {
  const TemporaryDirectory folder;
  const auto saved = [&](const char* name, const char* key, const json::value& value) {
    json::object result = result_with({"pass"});
    result[key] = value;
    replace_file(fs::path(folder.path()) / name, json::serialize(result));
    return (fs::path(folder.path()) / name).string();
  };
  const std::string first = saved("1", "shard", 1);
  EXPECT_EQ(exit_code_of(merge_results({first, saved("2", "shard", 2)})), 0);
  EXPECT_EQ(exit_code_of(merge_results({first})), 3);
  EXPECT_THROW(merge_results({first, first}), Failure);
  EXPECT_THROW(merge_results({first, saved("other", "command", "y")}), Failure);
  EXPECT_THROW(merge_results({saved("damaged", "runs", json::array{1})}), Failure);
}

TEST(SweptProgram, LeavesNoProcessBehind) {
  const ProgramEnd end =
      sweep::run_program({"sh", "-c", "setsid tail -f /dev/null & echo $! $NAME; exit 7"},
                         {{"NAME", "set"}}, std::chrono::minutes(1));
  EXPECT_EQ(end.exit, 7);
  EXPECT_TRUE(end.output.ends_with(" set\n")) << end.output;
  EXPECT_EQ(::kill(std::stoi(end.output), 0), -1);
  EXPECT_EQ(sweep::run_program({"yes"}, {}, std::chrono::milliseconds(50)).exit, std::nullopt);
}

}  // namespace
}  // namespace failsim::cli::sweep
