#include "tools/analysis/sweep/report/text.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "node/incident/phrases.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/analysis/sweep/report/wording.h"
#include "tools/analysis/sweep/service/service_report.h"
#include "tools/base/junit.h"

namespace failsim::cli::sweep {
namespace {

using SummaryLines = std::vector<std::string>;

std::string indented_line(const std::string& text) {
  return "      " + as_one_line(text);
}

std::string detail_text(const wording::Detail& detail) {
  return (detail.label.empty() ? "" : detail.label + ": ") + as_one_line(detail.text) +
         (detail.text.empty() || detail.code.empty() ? "" : ": ") + as_lines(detail.code);
}

void add_detail_lines(const std::vector<wording::Detail>& details, SummaryLines& lines) {
  for (const wording::Detail& detail : details)
    lines.push_back(indented_line("") + detail_text(detail));
}

// Adds the problems after the first.
void add_other_problems(const json::object& run, std::size_t most, SummaryLines& lines) {
  const json::array& problems = run.at("problems").as_array();
  for (std::size_t i = 1; i < problems.size() && i <= most; ++i)
    lines.push_back(indented_line("also: " + wording::brief_problem(problems[i])));
  if (problems.size() > most + 1)
    lines.back() += " (and " + incident::counted(problems.size() - most - 1, "more problem") + ")";
}

void add_finding_lines(const Finding& finding, SummaryLines& lines) {
  constexpr std::size_t kOtherCasesNamed = 4;
  const json::object& first = *finding.front();
  lines.push_back(as_one_line(wording::headline(first)));
  add_detail_lines(wording::details_of(first), lines);
  add_other_problems(first, 1, lines);
  if (!first.at("outcome").is_null()) {
    lines.push_back(indented_line("outcome: " + std::string(wording::look_of(first).words) +
                                  " in " + incident::counted(finding.size(), "run")));
  }
  const std::size_t named = std::min(finding.size() - 1, kOtherCasesNamed);
  if (named == 0) return;
  std::string others = "likewise:";
  for (std::size_t i = 1; i <= named; ++i)
    others += (i == 1 ? " " : ", ") + text_at(*finding[i], "case");
  if (named + 1 < finding.size())
    others += ", and " + std::to_string(finding.size() - 1 - named) + " more";
  lines.push_back(indented_line(others));
}

void add_baseline_lines(const json::object& result, SummaryLines& lines) {
  constexpr std::size_t kWarningsShown = 5;
  lines.push_back(wording::baseline_sentence(result));
  const json::array& output = result.at("baseline").at("last_lines").as_array();
  if (!output.empty()) lines.emplace_back("Its output ended with:");
  for (const json::value& line : output) lines.push_back(indented_line(plain(line)));
  const json::array& warnings = result.at("warnings").as_array();
  for (std::size_t i = 0; i < std::min(warnings.size(), kWarningsShown); ++i) {
    lines.push_back(
        as_one_line("INCONCLUSIVE  without any fault, " + text_at(warnings[i], "text")));
    add_detail_lines(wording::warning_details(warnings[i]), lines);
  }
  if (warnings.size() > kWarningsShown) {
    lines.push_back("The report has " +
                    incident::counted(warnings.size() - kWarningsShown, "more doubt") + ".");
  }
}

void add_count_lines(const json::object& result, SummaryLines& lines) {
  constexpr std::size_t kCountWidth = 4;
  std::string sentences = wording::runs_sentence(result);
  if (result.at("not_run") != 0) sentences += " " + wording::not_run_sentence(result);
  for (const std::string& gap : gaps_of(result)) sentences += " " + as_one_line(gap);
  lines.push_back(sentences);
  if (result.contains("has_services")) return;
  for (const wording::Look& look : wording::kLooks) {
    std::string count = std::to_string(wording::count_of(result, look));
    if (count == "0") continue;
    count.insert(0, kCountWidth - std::min(kCountWidth, count.size()), ' ');
    lines.push_back(count.append("  ").append(look.words));
  }
}

constexpr const char* kJunitClass = "fault sweep";

JunitCase junit_case_of(const json::object& run) {
  const std::uint64_t time = number_at(run, "duration_ms");
  JunitCase test{kJunitClass, as_one_line(text_at(run, "case")),
                 std::to_string(time / 1000) + "." + std::to_string(1000 + time % 1000).substr(1)};
  if (run.at("verdict") == "pass") return test;
  const std::string place = wording::place_text(run.at("origin"));
  test.problems.push_back(
      {run.at("verdict") == "fail" ? "failure" : "error",
       as_one_line(plain(run.at("problems").at(0)) + " " + text_at(run, "when") +
                   (place.empty() ? "" : "; look at " + place)),
       as_lines(text_at(run, "replay"))});
  if (!run.contains(kServiceField)) return test;
  for (const wording::Detail& detail : service_details(run))
    test.problems.back().text += "\n" + detail_text(detail);
  return test;
}

}  // namespace

std::vector<std::string> summary_lines(const json::object& result) {
  constexpr std::size_t kFindingsShown = 20;
  SummaryLines lines;
  add_baseline_lines(result, lines);
  // The sweep itself reports a failed baseline as its error.
  if (ending_of(result) == Ending::kBaselineFailed && result.contains("shard")) {
    for (const std::string& note : wording::environment_notes(result))
      lines.push_back(as_one_line(note));
    return lines;
  }
  std::vector<Row> table;
  for (const json::object* run : service_runs(result)) table.push_back(service_row(*run));
  if (!table.empty()) lines.push_back("\n" + format_table(kServiceHeadings, table));
  add_count_lines(result, lines);
  const std::vector<Finding> findings = findings_of(result);
  for (std::size_t i = 0; i < std::min(findings.size(), kFindingsShown); ++i)
    add_finding_lines(findings[i], lines);
  if (findings.size() > kFindingsShown) {
    lines.push_back("The report has " +
                    incident::counted(findings.size() - kFindingsShown, "more finding") + ".");
  }
  for (const std::string& note : wording::notes_of(result)) lines.push_back(as_one_line(note));
  return lines;
}

std::vector<std::string> outcome_lines(const json::object& run) {
  constexpr std::size_t kProblemsShown = 8;
  const json::array& left = run.at("unfinished").as_array();
  SummaryLines lines = {"Outcome: " + wording::outcome_text(run) + "."};
  if (run.contains(kServiceField)) {
    lines.front() += " " + service_sentence(run);
    lines.push_back(text_at(run.at(kServiceField), "times"));
  }
  if (run.at("verdict") != "pass") {
    lines.push_back(as_one_line(wording::headline(run)));
    add_detail_lines(wording::details_of(run), lines);
    add_other_problems(run, kProblemsShown, lines);
  }
  for (std::size_t i = 0; i < std::min(left.size(), kProblemsShown); ++i)
    lines.push_back(indented_line("unfinished: " + text_at(left[i], "text")));
  if (left.size() > kProblemsShown)
    lines.back() += " (and " + std::to_string(left.size() - kProblemsShown) + " more)";
  for (const std::string& note : wording::environment_notes(run))
    lines.push_back(as_one_line(note));
  return lines;
}

std::string junit_of(const json::object& result) {
  std::vector<JunitCase> tests;
  for (const json::value& run : result.at("runs").as_array())
    tests.push_back(junit_case_of(run.as_object()));
  const auto add = [&tests](const char* name, const char* element, const std::string& message,
                            const std::string& text) {
    tests.push_back({kJunitClass, name, "", {{element, as_one_line(message), text}}});
  };
  std::string gaps;
  for (const std::string& gap : gaps_of(result)) gaps += (gaps.empty() ? "" : " ") + gap;
  std::string output;
  for (const json::value& line : result.at("baseline").at("last_lines").as_array())
    output += as_one_line(plain(line)) + "\n";
  if (!gaps.empty()) add("the sweep is complete", "error", gaps, output);
  if (result.at("not_run") != 0)
    add("the remaining cases", "skipped", wording::not_run_sentence(result), "");
  if (tests.empty()) add("the cases of this shard", "skipped", "This shard has no case.", "");
  std::string summary;
  for (const std::string& line : summary_lines(result)) summary += line + "\n";
  return junit_document(as_one_line(text_at(result, "command")), tests, summary);
}

}  // namespace failsim::cli::sweep
