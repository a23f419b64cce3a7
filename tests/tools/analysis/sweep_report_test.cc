// What a user reads of a sweep: its result, its summary, its progress, its JUnit file and its
// pages.
#include <fstream>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>

#include "cluster/base/unicode.h"
#include "tests/temporary_directory.h"
#include "tools/analysis/sweep/report/merge.h"
#include "tools/analysis/sweep/report/pages.h"
#include "tools/analysis/sweep/report/progress.h"
#include "tools/analysis/sweep/report/report.h"
#include "tools/analysis/sweep/report/run_view.h"
#include "tools/analysis/sweep/report/text.h"

namespace failsim::cli::sweep::report_test {
namespace {

using std::chrono::seconds;

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

std::string summary(const json::object& result) {
  std::string text;
  for (const std::string& line : summary_lines(result)) text += line + "\n";
  return text;
}

class SweepReport : public testing::Test {
 protected:
  SweepReport() {
    make_directories(folder_ / "scripts");
    options_.runs = folder_ / "runs";
    options_.script.emplace().file = folder_ / "scripts/Patch.ps1";
    replace_file(options_.script->file, "\xEF\xBB\xBFSuspend-ClusterNode $n\r\n\tReboot '<i>'\r\n");
    Request& pause = run_.changes.emplace_back();
    pause.operation = "pauseNode";
    pause.name = "pauseNode/A";
    pause.title = "node pause <i>";
    pause.origin = {"C:\\Work\\Patch.ps1", 1, "Suspend-ClusterNode"};
    run_.requests = 1;
    run_.program.exit = 0;
    report_.emplace(options_).add_baseline(run_, {});
  }

  json::object add(Outcome outcome, std::uint64_t line = 2, std::optional<Problem> doubt = {}) {
    Trial trial{.faults = {{&sweep_fault_named("refused"), 1, run_.changes.front()}},
                .runs = {&run_},
                .judgement = {.outcome = outcome, .doubt = std::move(doubt), .made_changes = 1},
                .replay = "replay <i>"};
    if (outcome >= Outcome::kFalseSuccess)
      trial.judgement.problems = {
          {check_, "<i> broke", "", "", {"Patch.ps1", line, "Restart-Computer"}}};
    return report_->add_run(++runs_, trial);
  }

  json::object finish(std::uint64_t not_run = 0, Ending ending = Ending::kComplete) {
    return report_->finish(not_run, ending);
  }
  std::string file(const char* name) const { return read_file(report_->folder() / name).value(); }
  std::string saved(const char* name, const json::value& result) const {
    EXPECT_TRUE(std::ofstream(folder_ / name) << json::serialize(result));
    return (folder_ / name).string();
  }

  const TemporaryDirectory temporary_;
  const fs::path folder_ = temporary_.path();
  Options options_;
  sweep::Run run_;
  std::optional<Report> report_;
  std::string check_ = "quorum";
  std::size_t runs_ = 0;
};

TEST_F(SweepReport, CountsOutcomesApartAndKeepsTheVerdicts) {
  for (const Outcome outcome : {Outcome::kDone, Outcome::kGaveUp, Outcome::kAskedOperator})
    add(outcome);
  EXPECT_EQ(exit_code_of(finish()), 0);
  add(Outcome::kHang);
  EXPECT_TRUE(add(Outcome::kDone, 0, Problem{"missed", "no fault"}).at("outcome").is_null());
  EXPECT_EQ(exit_code_of(finish()), 3);
  add(Outcome::kFalseSuccess);
  add(Outcome::kHarm);
  const json::object result = finish();
  EXPECT_EQ(exit_code_of(result), 1);
  for (const std::string_view name : kOutcomeNames) EXPECT_EQ(result.at("outcomes").at(name), 1);
  EXPECT_PRED2(has, summary(result),
               "\n7 runs: 3 passed, 2 failed, 2 inconclusive.\n   1  made the changes that it "
               "requested\n   1  gave up");
  EXPECT_PRED2(has, file("junit.xml"), R"(tests="7" failures="2" errors="2" skipped="0")");
  EXPECT_TRUE(file("sweep.json").starts_with(R"({"sweep":1,)"));
}

TEST_F(SweepReport, GroupsRunsByTheirLineAndQuotesIt) {
  for (int i = 0; i < 30; ++i) add(Outcome::kFalseSuccess, 1);
  add(Outcome::kHarm, 1);
  for (int i = 0; i < 19; ++i) add(Outcome::kHarm, 2);
  check_ = "outage";
  add(Outcome::kHarm, 2);
  const json::object result = finish();
  std::vector<std::size_t> sizes;
  for (const json::value& finding : result.at("findings").as_array())
    sizes.push_back(finding.at("cases").as_array().size());
  EXPECT_EQ(sizes, (std::vector<std::size_t>{19, 1, 1, 30}));
  EXPECT_PRED2(has, summary(result),
               "      fault at: Patch.ps1:1: Suspend-ClusterNode $n\n"
               "      look at: Patch.ps1:2 (Restart-Computer): Reboot '<i>'\n"
               "      again: replay <i>\n"
               "      to accept it: --allow quorum\n"
               "      outcome: harm in 19 runs\n");
  EXPECT_LT(summary_lines(result).size(), 40U);
}

TEST_F(SweepReport, GivesEachBugOfALineItsOwnHeadlineWithTheWorstFirst) {
  for (const char* check : {"overlap", "overlap", "majority", "stopped with VMs", "rerun quorum"}) {
    check_ = check;
    add(Outcome::kHarm);
  }
  const json::object result = finish();
  json::array checks;
  for (const json::value& finding : result.at("findings").as_array())
    checks.push_back(finding.at("check"));
  EXPECT_EQ(checks, (json::array{"rerun quorum", "stopped with VMs", "majority", "overlap"}));
}

TEST_F(SweepReport, NamesMissingCommandsAndMocksAndWritesAFirstMocksFile) {
  options_.mocks = {.file = "m.ps1", .text = "", .functions = {"Send-<i>"}, .modules = {"Vendor"}};
  run_.program.missing_commands = {"cmdlet Get-A"};
  report_->add_baseline(run_, {});
  run_.program.missing_commands = {"cmdlet a;b", "cmdlet get-a", "module B"};
  add(Outcome::kHarm);
  const json::object result = finish();
  EXPECT_EQ(result.at("missing_commands"),
            (json::array{"cmdlet Get-A", "cmdlet a;b", "cmdlet get-a", "module B"}));
  EXPECT_EQ(result.at("mocked"), (json::array{"Send-<i>", "module Vendor"}));
  EXPECT_PRED2(has, summary(result), "These were mocked: Send-<i>, module Vendor.\n");
  EXPECT_PRED2(has, file("report.html"), "These were mocked: Send-&lt;i&gt;, module Vendor.");
  for (const std::string& text : {summary(result), file("report.html"), file("junit.xml")}) {
    EXPECT_PRED2(has, text, "failsim lacks the cmdlet Get-A, ");
    EXPECT_PRED2(has, text, text_at(result, "mocks_template"));
    EXPECT_PRED2(has, text, "PowerShell 7 ran the script, not Windows PowerShell 5.1.");
  }
  const std::string mocks = file("mocks.ps1");
  EXPECT_PRED2(has, mocks,
               "\nfunction Get-A {\n    Complete-ThisMock\n}\n\n# failsim lacks the cmdlet a;b.");
  EXPECT_PRED2(has, mocks, "\n# $MockedModules += 'B'\n");
  EXPECT_FALSE(has(mocks, "get-a"));
}

TEST_F(SweepReport, QuotesOnlyScriptsInTheFolder) {
  replace_file(folder_ / "outside.ps1", "text");
  replace_file(folder_ / "scripts/data.txt", "text");
  replace_file(folder_ / "scripts/wide.ps1", std::string("\xFF\xFEo\0k\0", 6));
  replace_file(folder_ / "scripts/narrow.ps1", "#\r\n\xC4\xE0\r\n");
  fs::create_symlink(folder_ / "outside.ps1", folder_ / "scripts/link.ps1");
  const SourceLines sources({folder_ / "scripts"}, "windows-1251");
  for (const std::string& name : std::vector<std::string>{"../outside.ps1", folder_ / "outside.ps1",
                                                          "link.ps1", "data.txt", "", "/"})
    EXPECT_EQ(sources.describe({name, 1}).at("source"), "") << name;
  EXPECT_EQ(sources.describe({"wide.ps1", 1}).at("source"), "ok");
  EXPECT_EQ(sources.describe({"wide.ps1", 2}).at("source"), "");
  EXPECT_EQ(sources.describe({"narrow.ps1", 2}).at("source"), "Да");
}

TEST_F(SweepReport, GivesNoAllClearForRunsThatWereNotMade) {
  EXPECT_EQ(exit_code_of(finish()), 3);
  EXPECT_PRED2(has, file("junit.xml"), "<error message=\"No fault was tried");
  EXPECT_EQ(exit_code_of(finish(5, Ending::kBudget)), 3);
  add(Outcome::kDone);
  EXPECT_EQ(exit_code_of(finish(4, Ending::kBudget)), 0);
  EXPECT_PRED2(has, file("junit.xml"), "<skipped message=\"The budget left out 4 cases.");
  EXPECT_EQ(exit_code_of(finish(4, Ending::kInterrupted)), 3);
  for (const char* name : {"junit.xml", "report.html"})
    EXPECT_PRED2(has, file(name), "The sweep was interrupted.");
}

TEST_F(SweepReport, KeepsTheWholeOutputOfAFailedBaseline) {
  run_.program.output = std::string(2 * html::kOutputBytesShown, 'x') + "\nThe cause\n\nBye\n";
  const json::object result =
      report_->finish_without_baseline({&run_}, Ending::kBaselineFailed, "It failed.");
  EXPECT_TRUE(file("baseline.txt") == run_.program.output);
  for (const std::string& text :
       {summary(result), file("report.html"), file("baseline.html"), file("junit.xml")})
    EXPECT_TRUE(has(text, "The cause"));
  EXPECT_PRED2(has, file("junit.xml"), "<error message=\"It failed.");
}

TEST_F(SweepReport, DoesNotPassWithADoubtfulBaseline) {
  add(Outcome::kDone);
  EXPECT_EQ(exit_code_of(finish()), 0);
  Baseline baseline;
  baseline.warnings = {{"paused", "A is left paused", "pauseNode/A@2"}};
  report_->add_baseline(run_, baseline);
  EXPECT_EQ(exit_code_of(finish()), 3);
  EXPECT_PRED2(has, summary(finish()),
               "INCONCLUSIVE  without any fault, A is left paused\n"
               "      to accept it: --allow paused:pauseNode/A\n");
  EXPECT_PRED2(has, file("junit.xml"), R"(errors="1")");
}

TEST_F(SweepReport, ListsWhatWasAllowed) {
  Baseline baseline;
  baseline.allowed = {{"restarted", "VM web was restarted"}};
  report_->add_baseline(run_, baseline);
  add(Outcome::kDone);
  const json::object result = finish();
  EXPECT_EQ(exit_code_of(result), 0);
  for (const std::string& text : {summary(result), file("report.html"), file("junit.xml")})
    EXPECT_PRED2(has, text, "--allow has accepted this: VM web was restarted.");
}

TEST_F(SweepReport, IncludesTheSecondCopyInTheFigures) {
  run_.program.is_time_exact = true;
  run_.other_copy.emplace().exit = 4;
  run_.other_copy->real_duration = seconds(2);
  const json::object row = add(Outcome::kDone);
  EXPECT_EQ(row.at("second_run").at("exit"), 4);
  EXPECT_EQ(row.at("real_ms"), 2000);
  EXPECT_EQ(row.at("exact_time"), false);
}

TEST_F(SweepReport, SaysThatATimelineIsIncomplete) {
  run_.timeline.push_back({0, 0, "read", "GET", 7});
  run_.requests = 9;
  add(Outcome::kDone);
  EXPECT_PRED2(has, file("run-1.html"), "only 7 of the 9 requests");
}

TEST_F(SweepReport, WritesValidJsonForAnArgumentInAnotherEncoding) {
  options_.script->arguments = {"B\xFCro"};
  add(Outcome::kDone);
  EXPECT_EQ(exit_code_of(merge_results({saved("1", finish())})), 0);
}

TEST_F(SweepReport, KeepsTextAsText) {
  const std::string odd = "<i>\"\x1b[31m\xff";
  run_.program.output = "\x1b[31m<i> red\xff";
  run_.program.prompt = odd;
  run_.timeline.push_back({0, 0, "read", odd, 1, {odd, 3, odd}});
  run_.faults.push_back({.kind = "refused", .nodes = {odd}});
  Baseline baseline;
  baseline.warnings = {{"check", odd}};
  report_->add_baseline(run_, baseline);
  add(Outcome::kHarm);
  add(Outcome::kAskedOperator);
  const std::string text = summary(finish());
  EXPECT_PRED2(has, text, "\nINCONCLUSIVE  without any fault, <i>");
  EXPECT_FALSE(has(text, "\x1b"));
  EXPECT_PRED2(has, file("run-1.html"), "<pre>&lt;i&gt; red?</pre>");
  for (const char* name : {"run-1.html", "baseline.html", "report.html", "junit.xml"}) {
    EXPECT_FALSE(has(file(name), "<i>")) << name;
    EXPECT_TRUE(characters_in(file(name))) << name;
  }
}

TEST_F(SweepReport, CollapsesPollingOnThePage) {
  for (std::int64_t second = 0; second < 3000; ++second) {
    if (second == 1000) run_.timeline.push_back({second * kSecond, 0, "change", "resume"});
    for (const std::uint64_t line : {1U, 2U})
      run_.timeline.push_back({second * kSecond, 0, "read", "GET", 1, {"Patch.ps1", line}});
  }
  run_.ended_ns = 3000 * kSecond;
  EXPECT_EQ(html::collapsed(run_.timeline).size(), 5U);
  add(Outcome::kHang);
  EXPECT_PRED2(has, file("run-1.html"), "(1000 reads until 16:39.00)");
  EXPECT_PRED2(has, file("run-1.html"), "2000 reads: GET, at 16:40.00 for 33 min 19 s");
  EXPECT_LT(file("run-1.html").size(), 20'000U);
}

TEST_F(SweepReport, MergesOnlyDifferentShardsOfOneSweep) {
  options_.shards = 2;
  EXPECT_EQ(exit_code_of(finish()), 0);
  const std::string first = saved("1", finish());
  EXPECT_EQ(exit_code_of(merge_results({first})), 3);
  EXPECT_PRED2(has, junit_of(merge_results({first})), "<error message=\"The results of 1 shard");
  options_.shard = 2;
  const auto merged_with = [&](const json::object& second) {
    return exit_code_of(merge_results({first, saved("2", second)}));
  };
  EXPECT_EQ(merged_with(finish()), 3);
  add(Outcome::kDone);
  EXPECT_EQ(merged_with(finish()), 0);
  EXPECT_EQ(merged_with(finish(1, Ending::kInterrupted)), 3);
  EXPECT_THROW(merge_results({first, first}), Failure);
  options_.kinds = {"refused"};
  EXPECT_THROW(merged_with(finish()), Failure);
  options_.kinds.clear();
  options_.script->arguments = {"other"};
  EXPECT_THROW(merged_with(finish()), Failure);
}

void collect(json::value& value, std::vector<json::value*>& values) {
  values.push_back(&value);
  if (value.is_array()) {
    for (json::value& item : value.get_array()) collect(item, values);
  } else if (value.is_object()) {
    for (auto& field : value.get_object()) collect(field.value(), values);
  }
}

TEST_F(SweepReport, RefusesOrReportsAShardWithAnyDamagedField) {
  add(Outcome::kHarm);
  json::value result = finish();
  std::vector<json::value*> values;
  collect(result, values);
  std::size_t refused = 0;
  for (json::value* value : values) {
    for (json::value other : json::array{nullptr, -1, "<i>", json::array()}) {
      value->swap(other);
      try {
        const json::object merged = merge_results({saved("damaged", result)});
        EXPECT_NE(exit_code_of(merged), 0);
        EXPECT_FALSE(summary_lines(merged).empty());
        EXPECT_FALSE(has(junit_of(merged) + html::matrix_page(merged, folder_), "<i>"));
      } catch (const Failure&) {
        ++refused;
      }
      value->swap(other);
    }
  }
  EXPECT_GT(refused, values.size());
}

// Returns the log of a sweep whose first runs take these times, and whose clock ticks every second.
std::string progress_log(const json::object& run, std::size_t planned,
                         const std::vector<int>& durations, std::size_t jobs = 1,
                         std::optional<seconds> budget = {}) {
  testing::internal::CaptureStderr();
  SweepProgress::Clock::time_point now;
  SweepProgress progress(true, budget, jobs, now);
  progress.plan(planned);
  for (const int duration : durations) {
    progress.started(text_at(run, "case"), now);
    for (int tick = 0; tick < duration; ++tick) progress.refresh(now += seconds(1));
    progress.finished(run, now);
  }
  return testing::internal::GetCapturedStderr();
}

TEST_F(SweepReport, ShowsTheTimeLeftWithoutALineForEachRun) {
  const json::object failed = add(Outcome::kHarm);
  const std::vector<int> durations(2000, 1);
  const std::string log = progress_log(failed, 2000, durations);
  EXPECT_PRED2(has, log, "[1/2000] FAIL  pauseNode/A:refused  (1 failed)\n");
  EXPECT_PRED2(has, log, "[8/2000] 8 failed, about 33 min left; running pauseNode/A:refused");
  EXPECT_PRED2(has, log, "(2000 failed)\n");
  EXPECT_LT(std::ranges::count(log, '\n'), 300);
  EXPECT_PRED2(has, progress_log(failed, 2000, durations, 2), "8 failed, about 17 min left");
  EXPECT_PRED2(has, progress_log(failed, 2000, durations, 1, seconds(39)),
               "8 failed, about 30 s left");
}

TEST_F(SweepReport, LeavesTwoHangsOutOfTheTimeLeft) {
  const std::string log = progress_log(add(Outcome::kHarm), 305, {400, 400, 1, 1, 1, 10});
  EXPECT_PRED2(has, log, "[5/305] 5 failed, about 5 min left");
  EXPECT_EQ(log.find("about"), log.find("about 5 min left"));
}

TEST_F(SweepReport, ShowsProgressEveryTenSecondsWhileNothingEnds) {
  const std::string log = progress_log(add(Outcome::kHarm), 2, {600});
  EXPECT_PRED2(has, log, "[0/2] 0 failed; running pauseNode/A:refused for 8 s\n");
  EXPECT_GE(std::ranges::count(log, '\n'), 60);

  testing::internal::CaptureStderr();
  const SweepProgress::Clock::time_point start;
  SweepProgress progress(true, {}, 1, start);
  progress.status("Running twice without faults", start);
  progress.refresh(start + seconds(9));
  EXPECT_EQ(testing::internal::GetCapturedStderr(), "Running twice without faults for 9 s\n");
}

}  // namespace
}  // namespace failsim::cli::sweep::report_test
