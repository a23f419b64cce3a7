#include "tools/analysis/sweep/report.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/backend/client/output.h"
#include "tools/base/junit.h"
#include "tools/check/report/run_directory.h"
#include "tools/check/verdict.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::size_t kOtherCasesNamed = 4;

std::size_t count_of(const json::object& result, const std::string& verdict) {
  return static_cast<std::size_t>(std::ranges::count_if(
      array_in(result, "runs"),
      [&](const json::value& run) { return text_in(run.as_object(), "verdict") == verdict; }));
}

std::string first_problem(const json::object& run) {
  const json::array& problems = array_in(run, "problems");
  return problems.empty() ? "" : as_one_line(plain(problems.front()));
}

std::string label_of(const json::object& run) {
  const std::string verdict = text_in(run, "verdict");
  return verdict == "pass" ? "pass" : verdict == "fail" ? "FAIL" : "INCONCLUSIVE";
}

void write_report_file(const fs::path& file, const std::string& content) {
  if (const auto written = history::write_run_file(file, content); !written) fail(written.error());
}

json::object read_result(const std::string& file) {
  const std::optional<std::string> text = read_file(file);
  if (!text) fail(Code::kNotFound, "There is no file " + file + ".", "");
  json::object result = parse_object(*text).value_or(json::object());
  const auto are_objects = [](const json::array& rows) {
    return std::ranges::all_of(rows, &json::value::is_object);
  };
  const std::uint64_t shard = number_in(result, "shard");
  if (number_in(result, "sweep") == kResultFormat && shard >= 1 &&
      shard <= number_in(result, "shards") && are_objects(array_in(result, "runs")) &&
      are_objects(array_in(object_in(result, "baseline"), "changes"))) {
    return result;
  }
  fail(Code::kInvalidData, file + " is not the result of a fault sweep.",
       "Give a file that `failsim fault sweep --output json` has printed.");
}

// The order of concurrent requests can differ between shards.
std::vector<std::string> change_names(const json::object& result) {
  std::vector<std::string> names;
  for (const json::value& change : array_in(object_in(result, "baseline"), "changes"))
    names.push_back(text_in(change.as_object(), "name"));
  std::ranges::sort(names);
  return names;
}

}  // namespace

std::string baseline_sentence(const json::object& result) {
  const json::object& baseline = object_in(result, "baseline");
  const std::size_t changes = array_in(baseline, "changes").size();
  return "Baseline: " + counted(number_in(baseline, "requests"), "request") + ", " +
         std::to_string(changes) + " of them " + (changes == 1 ? "a change" : "changes") +
         "; passed in " + show_duration_ms(number_in(baseline, "duration_ms")) + ".";
}

std::string runs_sentence(const json::object& result) {
  std::string text = counted(array_in(result, "runs").size(), "run") + ": " +
                     std::to_string(count_of(result, "pass")) + " passed, " +
                     std::to_string(count_of(result, "fail")) + " failed";
  if (const std::size_t unclear = count_of(result, "inconclusive"))
    text += ", " + std::to_string(unclear) + " inconclusive";
  text += ".";
  if (const std::uint64_t left = number_in(result, "not_run"))
    text += " The budget left out " + counted(left, "case") + ".";
  if (const std::uint64_t missing = number_in(result, "missing_shards"))
    text += " The results of " + counted(missing, "shard") + " are missing.";
  return text;
}

std::string progress_line(const json::object& run, std::size_t finished, std::size_t planned) {
  return "[" + std::to_string(finished) + "/" + std::to_string(planned) + "] " + label_of(run) +
         "  " + text_in(run, "case");
}

std::vector<std::vector<const json::object*>> groups_of(const json::object& result) {
  std::map<std::tuple<std::string, std::string, std::string>, std::vector<const json::object*>>
      by_cause;
  for (const json::value& value : array_in(result, "runs")) {
    const json::object& run = value.as_object();
    const std::string verdict = text_in(run, "verdict");
    if (verdict != "pass")
      by_cause[{verdict, text_in(run, "check"), text_in(run, "operation")}].push_back(&run);
  }
  std::vector<std::vector<const json::object*>> groups;
  groups.reserve(by_cause.size());
  for (auto& [cause, runs] : by_cause) groups.push_back(std::move(runs));
  return groups;
}

std::vector<std::string> summary_lines(const json::object& result) {
  std::vector<std::string> lines = {runs_sentence(result)};
  const std::string indent(6, ' ');
  for (const std::vector<const json::object*>& group : groups_of(result)) {
    const json::object& first = *group.front();
    lines.push_back(label_of(first) + "  " + first_problem(first));
    lines.push_back(indent + as_one_line(text_in(first, "when")));
    lines.push_back(indent + "again: " + as_lines(text_in(first, "replay")));
    if (first.contains("evidence"))
      lines.push_back(indent + "why: failsim explain incident " +
                      as_one_line(shell_word(text_in(first, "evidence"))));
    if (group.size() == 1) continue;
    std::string others = indent + "likewise:";
    const std::size_t named = std::min(group.size() - 1, kOtherCasesNamed);
    for (std::size_t i = 1; i <= named; ++i)
      others += (i == 1 ? " " : ", ") + as_one_line(text_in(*group[i], "case"));
    if (named + 1 < group.size())
      others += ", and " + std::to_string(group.size() - 1 - named) + " more";
    lines.push_back(others);
  }
  return lines;
}

std::string junit_of(const json::object& result) {
  std::vector<JunitCase> cases;
  for (const json::value& value : array_in(result, "runs")) {
    const json::object& run = value.as_object();
    const std::string time = history::in_seconds(
        static_cast<Duration>(number_in(run, "duration_ms") % UINT32_MAX) * kMillisecond);
    cases.push_back(
        {"fault sweep", as_one_line(text_in(run, "case")), time.substr(0, time.find(' '))});
    const std::string verdict = text_in(run, "verdict");
    if (verdict == "pass") continue;
    cases.back().problems.push_back({verdict == "fail" ? "failure" : "error",
                                     as_one_line(first_problem(run) + " " + text_in(run, "when")),
                                     as_lines(text_in(run, "replay"))});
  }
  return junit_document(as_one_line(text_in(result, "command")), cases);
}

int exit_code_of(const json::object& result) {
  if (count_of(result, "fail") != 0) return static_cast<int>(history::Verdict::kSafety);
  const std::size_t runs = array_in(result, "runs").size();
  const bool has_gap =
      number_in(result, "missing_shards") != 0 || (runs == 0 && number_in(result, "not_run") != 0);
  return static_cast<int>(count_of(result, "pass") == runs && !has_gap
                              ? history::Verdict::kPass
                              : history::Verdict::kInconclusive);
}

json::object write_report(json::object result, const fs::path& runs, const fs::path& pages) {
  const Result<fs::path> created =
      history::create_run_directory(runs, std::chrono::system_clock::now());
  if (!created) fail(created.error());
  const fs::path folder = fs::absolute(created.value()).lexically_normal();
  const auto move_page = [&](json::value& row) {
    for (const char* key : {"page", "evidence"}) {
      if (!row.as_object().contains(key)) continue;
      const std::string name = text_in(row.as_object(), key);
      write_report_file(folder / name, read_file(pages / name).value());
      row.as_object()[key] = (folder / name).string();
    }
  };
  if (!pages.empty()) {
    move_page(result["baseline"]);
    for (json::value& run : result["runs"].as_array()) move_page(run);
  }
  result["passed"] = count_of(result, "pass");
  result["failed"] = count_of(result, "fail");
  result["inconclusive"] = count_of(result, "inconclusive");
  result["report"] = (folder / "report.html").string();
  write_report_file(folder / "report.html", matrix_page(result, folder));
  write_report_file(folder / "junit.xml", junit_of(result));
  write_report_file(folder / "sweep.json", json::serialize(result) + "\n");
  return result;
}

json::object merge_results(const std::vector<std::string>& files) {
  json::object merged = read_result(files.front());
  std::set<std::uint64_t> shards;
  json::array runs;
  std::uint64_t not_run = 0;
  for (const std::string& file : files) {
    const json::object shard = read_result(file);
    if (text_in(shard, "command") != text_in(merged, "command") ||
        number_in(shard, "shards") != number_in(merged, "shards") ||
        change_names(shard) != change_names(merged)) {
      fail(Code::kInvalidData, file + " and " + files.front() + " are results of different sweeps.",
           "Give every shard the same command and options.");
    }
    if (!shards.insert(number_in(shard, "shard")).second) {
      fail(Code::kInvalidData, file + " repeats shard " + plain_in(shard, "shard") + ".",
           "Give each shard once.");
    }
    runs.insert(runs.end(), array_in(shard, "runs").begin(), array_in(shard, "runs").end());
    not_run += number_in(shard, "not_run");
  }
  merged["missing_shards"] = number_in(merged, "shards") - shards.size();
  merged["not_run"] = not_run;
  merged["runs"] = std::move(runs);
  merged.erase("shard");
  return merged;
}

}  // namespace failsim::cli::sweep
