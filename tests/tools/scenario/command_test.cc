// failsim scenario, as a person meets it: what it prints and how it exits.
#include <filesystem>

#include <gtest/gtest.h>

#include "tests/file_content.h"
#include "tests/temporary_directory.h"
#include "tests/tools/program.h"
#include "tools/base/json.h"

namespace failsim::cli {
namespace {

namespace fs = std::filesystem;
using test::Outcome;

constexpr const char* kHead =
    "failsim: 2\nvms:\n"
    "  web: {memory: 4MiB, owner: node-1, dirty-rate: 512KiB/s, working-set: 1MiB}\n"
    "recovery: 0s\nsteps:\n";

class ScenarioCommand : public testing::Test {
 protected:
  void write(const std::string& path, const std::string& text) {
    fs::create_directories((root_ / path).parent_path());
    set_content(root_ / path, text);
  }
  // A scenario of these steps.
  void write_scenario(const std::string& name, const std::string& steps) {
    write(name + "/README.md", "It shows something.\n");
    write(name + "/scenario.yaml", kHead + steps);
  }
  std::string text_of(const std::string& path) { return content_of(root_ / path); }
  Outcome run(const std::vector<std::string>& words, const std::string& path) {
    std::vector<std::string> all = {FAILSIM_PROGRAM, "scenario"};
    all.insert(all.end(), words.begin(), words.end());
    all.push_back((root_ / path).string());
    return test::run_program(all);
  }
  // Runs `failsim scenario` with the temporary directory as its working directory.
  Outcome run_in_root(const std::vector<std::string>& words) {
    std::vector<std::string> all = {"/usr/bin/env", "-C", root_.string(), FAILSIM_PROGRAM,
                                    "scenario"};
    all.insert(all.end(), words.begin(), words.end());
    return test::run_program(all);
  }
  int exit_of(const std::string& steps) {
    write_scenario("one", steps);
    run({"run", "--rewrite"}, "one");
    return run({"run"}, "one").exit;
  }

  const TemporaryDirectory directory_;
  const fs::path root_{directory_.path()};
};

TEST_F(ScenarioCommand, ExitsWithTheVerdict) {
  EXPECT_EQ(exit_of("  - do: vm pause web\n"), 0);
  EXPECT_EQ(exit_of("  - do: vm resume web\n"), 1);
  EXPECT_EQ(exit_of("  - expect: vm(web).state == Saved\n    within: 1s\n"), 2);
  EXPECT_EQ(exit_of("  - fault: kill source(web)\n"), 3);
}

TEST_F(ScenarioCommand, AFailedRunShowsItsCauseAndWhatLedToIt) {
  write_scenario("one", "  - do: vm pause web\n  - hold: vm(web).executing\n    for: 5s\n");
  const Outcome text = run_in_root({"run", "one"});
  EXPECT_EQ(text.exit, 1);
  EXPECT_TRUE(text.out.starts_with("FAIL  one: a condition that had to hold became false  ("))
      << text.out;
  const std::size_t step = text.err.find(" s  do: vm pause web\n");
  const std::size_t violation = text.err.find("  hold: ");
  EXPECT_LT(step, violation) << text.err;
  EXPECT_NE(violation, std::string::npos) << text.err;
  const Outcome json = run_in_root({"run", "one", "--output", "json"});
  EXPECT_NE(json.out.find(R"("verdict":"safety")"), std::string::npos) << json.out;
  EXPECT_NE(json.out.find(R"("lead_up":["0.000 s  do: vm pause web")"), std::string::npos)
      << json.out;
}

TEST_F(ScenarioCommand, FindsABundledScenarioByName) {
  const Outcome bundled = run_in_root({"run", "--require-events", "cancel-in-setup"});
  EXPECT_EQ(bundled.exit, 0) << bundled.err;
  EXPECT_TRUE(bundled.out.starts_with("pass  cancel-in-setup  ")) << bundled.out;
}

TEST_F(ScenarioCommand, AnExistingPathTakesPrecedenceOverABundledName) {
  write_scenario("cancel-in-setup", "  - do: vm resume web\n");
  const Outcome local = run_in_root({"run", "cancel-in-setup"});
  EXPECT_EQ(local.exit, 1) << local.out << local.err;
}

TEST_F(ScenarioCommand, AnUnknownNameGetsASuggestionAndTheWayToListTheBundledOnes) {
  const Outcome typo = run_in_root({"run", "cancel-in-setpu"});
  EXPECT_EQ(typo.exit, 64);
  EXPECT_NE(typo.err.find("Did you mean \"cancel-in-setup\"?"), std::string::npos) << typo.err;
  EXPECT_NE(typo.err.find("'failsim scenario list'"), std::string::npos) << typo.err;
  // A path is never looked up among the bundled scenarios.
  EXPECT_EQ(run_in_root({"run", "./cancel-in-setup"}).exit, 64);
}

TEST_F(ScenarioCommand, PinsTheEventsAndShowsTheFirstDifference) {
  write_scenario("one", "  - do: vm pause web\n  - pause: 1s\n");
  const Outcome without = run({"run"}, "one");
  EXPECT_EQ(without.exit, 0) << without.err;
  EXPECT_NE(without.err.find("There are no expected events"), std::string::npos) << without.err;
  EXPECT_NE(without.err.find("Pin them with --rewrite"), std::string::npos) << without.err;
  EXPECT_EQ(run({"run", "--require-events"}, "one").exit, 1);
  EXPECT_EQ(run({"run", "--rewrite"}, "one").exit, 0);
  const Outcome pinned = run({"run", "--require-events"}, "one");
  EXPECT_EQ(pinned.exit, 0);
  EXPECT_EQ(pinned.err, "");
  EXPECT_NE(text_of("one/events.expected").find("vm-state vm/web Running -> Paused @node-1\n"),
            std::string::npos);
  write("one/events.expected", "something else\n");
  const Outcome changed = run({"run"}, "one");
  EXPECT_EQ(changed.exit, 1);
  EXPECT_TRUE(changed.out.starts_with("FAIL  one: the events differ from events.expected  ("))
      << changed.out;
  EXPECT_EQ((changed.out + changed.err).find("safety"), std::string::npos);
  EXPECT_NE(changed.err.find("events.expected:1:1: Expected something else"), std::string::npos)
      << changed.err;
}

TEST_F(ScenarioCommand, NamesTheChangelogOnlyWhenAFileOfVersion1Fails) {
  for (const auto& [text, exit] : {std::pair("nodes: 2\nsteps: [do: node stop node-1]", 1),
                                   {"pace: plain", 64},
                                   {"steps: [expect: group(db).exists]", 64},
                                   {"nodes: 2\nsteps: [do: node stop node-1 --force]", 0}}) {
    for (const std::string version : {"1", "2"}) {
      write("s.yaml", "failsim: " + version + "\n" + text + "\n");
      const Outcome outcome = run_in_root({"run", "s.yaml"});
      EXPECT_EQ(outcome.exit, exit) << text;
      EXPECT_EQ(outcome.err.find("CHANGELOG.md") != std::string::npos, version == "1" && exit != 0)
          << outcome.err;
    }
  }
}

TEST_F(ScenarioCommand, ALoneFileHasItsOwnNameAndNoExpectedEvents) {
  write("box/solo.yaml", std::string(kHead) + "  - do: vm pause web\n");
  write("box/other.yaml", std::string(kHead) + "  - pause: 1s\n");
  write("box/events.expected", "of nobody\n");
  const Outcome solo = run({"run"}, "box/solo.yaml");
  EXPECT_EQ(solo.exit, 0) << solo.err;
  EXPECT_TRUE(solo.out.starts_with("pass  solo  ")) << solo.out;
  EXPECT_EQ(solo.err, "");
  const Outcome pinned = run({"run", "--rewrite"}, "box/solo.yaml");
  EXPECT_EQ(pinned.exit, 64);
  EXPECT_NE(pinned.err.find("needs a scenario.yaml in its own folder"), std::string::npos);
  EXPECT_EQ(text_of("box/events.expected"), "of nobody\n");
}

// Below a file no directory can be created, whoever asks.
TEST_F(ScenarioCommand, AReportThatCannotBeWrittenHidesNoVerdict) {
  write("file", "in the way\n");
  const std::string report = "--report=" + (root_ / "file/runs").string();
  write_scenario("late", "  - expect: vm(web).state == Saved\n    within: 1s\n");
  const Outcome late = run({"run", report}, "late");
  EXPECT_EQ(late.exit, 2) << late.err;
  EXPECT_NE(late.out.find("FAIL  late"), std::string::npos) << late.out;
  EXPECT_NE(late.err.find("failsim: "), std::string::npos) << late.err;
  write_scenario("good", "  - do: vm pause web\n");
  const Outcome good = run({"run", report}, "good");
  EXPECT_EQ(good.exit, 70) << good.err;
  EXPECT_NE(good.out.find("pass  good"), std::string::npos) << good.out;
}

TEST_F(ScenarioCommand, TheLineThatReplaysItIsOneThatAShellReads) {
  write_scenario("my dir", "  - do: vm resume web\n");
  run({"run", "--report=" + (root_ / "runs").string()}, "my dir");
  EXPECT_EQ(text_of("runs/latest/replay.txt"),
            "failsim scenario run '" + (root_ / "my dir/scenario.yaml").string() + "'\n");
}

TEST_F(ScenarioCommand, LintTellsProgramsWhatIsWrong) {
  write_scenario("good", "  - do: vm pause web\n");
  write_scenario("wrong", "  - do: vm puase web\n");
  const Outcome both = run({"lint", "--output", "json"}, "");
  EXPECT_EQ(both.exit, 64);
  const std::optional<json::object> answer = parse_object(both.out);
  ASSERT_TRUE(answer) << both.out;
  EXPECT_EQ(number_in(*answer, "scenarios"), 2u);
  EXPECT_EQ(number_in(*answer, "ready"), 1u);
  EXPECT_EQ(array_in(*answer, "problems").size(), 1u);
  const Outcome good = run({"lint", "--output", "json"}, "good");
  EXPECT_EQ(good.exit, 0);
  EXPECT_EQ(good.out, "{\"scenarios\":1,\"ready\":1,\"problems\":[]}\n");
}

TEST_F(ScenarioCommand, DoesNotRenewTheEventsOfWhatFails) {
  write_scenario("one", "  - do: vm resume web\n");
  EXPECT_EQ(run({"run", "--rewrite"}, "one").exit, 1);
  EXPECT_FALSE(fs::exists(root_ / "one/events.expected"));
}

TEST_F(ScenarioCommand, StartsNothingWhenOneOfThemIsWrong) {
  write_scenario("good", "  - do: vm pause web\n");
  write_scenario("wrong", "  - do: vm puase web\n");
  const Outcome outcome = run({"run", "--rewrite"}, "");
  EXPECT_EQ(outcome.exit, 64);
  EXPECT_EQ(outcome.out, "");
  EXPECT_NE(outcome.err.find("wrong/scenario.yaml:6:9: \"vm puase\" is not an action"),
            std::string::npos)
      << outcome.err;
  EXPECT_FALSE(fs::exists(root_ / "good/events.expected"));
  EXPECT_EQ(run({"lint"}, "").exit, 64);
  EXPECT_EQ(run({"lint"}, "good").exit, 0);
}

TEST_F(ScenarioCommand, TakesSeveralPathsAndExitsWithTheWorst) {
  write_scenario("good", "  - do: vm pause web\n");
  write_scenario("late", "  - expect: vm(web).state == Saved\n    within: 1s\n");
  const Outcome outcome = run({"run", "--rewrite", (root_ / "good").string()}, "late");
  EXPECT_EQ(outcome.exit, 2) << outcome.err;
  EXPECT_NE(outcome.out.find("pass  good"), std::string::npos) << outcome.out;
  EXPECT_NE(outcome.out.find("FAIL  late"), std::string::npos) << outcome.out;
}

TEST_F(ScenarioCommand, WantsASentence) {
  write_scenario("one", "  - do: vm pause web\n");
  write("one/README.md", "# one\n");
  const Outcome outcome = run({"lint"}, "one");
  EXPECT_EQ(outcome.exit, 64);
  EXPECT_NE(outcome.err.find("README.md:1:1: The README has no sentence."), std::string::npos);
}

TEST_F(ScenarioCommand, SaysWhatProcessesCannotPlay) {
  write("one/README.md", "It shows something.\n");
  write("one/scenario.yaml",
        std::string("virtual-only: true\n") + kHead + "  - fault: clock-jump node-1 by=1s\n");
  const Outcome outcome = run({"run", "--on", "processes"}, "one");
  EXPECT_EQ(outcome.exit, 0) << outcome.err;
  EXPECT_NE(
      outcome.out.find("skipped  one: the fault clock-jump is not supported on real processes"),
      std::string::npos)
      << outcome.out;
}

TEST_F(ScenarioCommand, RefusesOptionsOfTheOtherWorld) {
  write_scenario("one", "  - do: vm pause web\n");
  EXPECT_EQ(run({"run", "--on", "paper"}, "one").exit, 64);
  EXPECT_EQ(run({"run", "--on", "processes", "--rewrite"}, "one").exit, 64);
  EXPECT_EQ(run({"run", "--on", "processes", "--require-events"}, "one").exit, 64);
  EXPECT_EQ(run({"run", "--rewrite", "--require-events"}, "one").exit, 64);
  EXPECT_EQ(run({"list", "--markdown", "--output", "json"}, "one").exit, 64);
}

TEST_F(ScenarioCommand, RefusesAPathWithoutScenarios) {
  EXPECT_EQ(run({"run"}, "nothing").exit, 64);
  EXPECT_EQ(run({"list"}, "").exit, 64);
}

TEST_F(ScenarioCommand, TellsProgramsTheWholeOutcome) {
  write_scenario("one", "  - do: migrate web --to node-2\n  - pause: 5s\n");
  run({"run", "--rewrite"}, "one");
  const Outcome outcome = run({"run", "--output", "json"}, "one");
  EXPECT_EQ(outcome.exit, 0);
  const std::optional<json::value> answer = parse_json(outcome.out);
  ASSERT_TRUE(answer.has_value() && answer->is_array());
  ASSERT_EQ(answer->get_array().size(), 1u);
  const json::object& result = answer->get_array().front().as_object();
  EXPECT_EQ(text_in(result, "name"), "one");
  EXPECT_EQ(text_in(result, "verdict"), "pass");
  EXPECT_EQ(number_in(object_in(result, "coverage"), "answer migrate ERROR_SUCCESS"), 1u);
  EXPECT_GT(number_in(object_in(result, "evaluations"), "S1"), 0u);
  const Outcome list = run({"list", "--output", "json"}, "");
  EXPECT_NE(list.out.find("It shows something."), std::string::npos);
}

}  // namespace
}  // namespace failsim::cli
