#include "tools/analysis/sweep/report/report.h"

#include <algorithm>
#include <set>
#include <utility>

#include <boost/json/serialize.hpp>
#include <boost/json/value_from.hpp>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/incident/evidence_json.h"
#include "node/incident/phrases.h"
#include "tools/analysis/sweep/faults/kinds.h"
#include "tools/analysis/sweep/program/mocks.h"
#include "tools/analysis/sweep/program/program.h"
#include "tools/analysis/sweep/report/merge.h"
#include "tools/analysis/sweep/report/pages.h"
#include "tools/analysis/sweep/report/text.h"
#include "tools/analysis/sweep/run_account.h"
#include "tools/analysis/sweep/service/service_faults.h"
#include "tools/analysis/sweep/service/service_report.h"
#include "tools/check/report/run_directory.h"

namespace failsim::cli::sweep {
namespace {

constexpr const char* kFirstPage = "report.html";
constexpr const char* kBaselinePage = "baseline.html";

fs::path new_report_folder(const fs::path& runs) {
  const Result<fs::path> created =
      history::create_run_directory(runs, std::chrono::system_clock::now());
  if (!created) fail(created.error());
  return fs::absolute(created.value()).lexically_normal();
}

std::string write_report_file(const fs::path& file, const std::string& content) {
  if (const auto written = history::write_run_file(file, content); !written) fail(written.error());
  return file.string();
}

// `result` is that of a sweep, or the row of a single run.
void write_mocks_template(json::object& result, const fs::path& folder) {
  const std::vector<std::string> missing = texts_at(result, "missing_commands");
  result["mocks_template"] =
      missing.empty() ? "" : write_report_file(folder / "mocks.ps1", mocks_template(missing));
}

void add_environment_fields(const Options& options, json::object& result) {
  json::array mocked;
  if (options.mocks) {
    for (const std::string& name : options.mocks->functions) mocked.emplace_back(name);
    for (const std::string& name : options.mocks->modules) mocked.emplace_back("module " + name);
  }
  if (options.service) result["has_services"] = true;
  result["mocked"] = std::move(mocked);
  result["interpreter"] = options.script ? "PowerShell 7" : "";
}

json::object write_result_files(json::object result, const fs::path& folder) {
  write_mocks_template(result, folder);
  result["report"] = write_report_file(folder / kFirstPage, html::matrix_page(result, folder));
  write_report_file(folder / "junit.xml", junit_of(result));
  write_report_file(folder / "sweep.json", json::serialize(result) + "\n");
  return result;
}

std::vector<fs::path> source_folders(const Options& options) {
  if (options.script) return {fs::absolute(options.script->file).parent_path()};
  std::vector<fs::path> folders;
  for (const std::string& word : options.command) {
    std::error_code absent;
    if (fs::is_regular_file(word, absent)) folders.push_back(fs::absolute(word).parent_path());
  }
  folders.push_back(fs::current_path());
  return folders;
}

std::string reported_command(const Options& options) {
  std::string text = options.script    ? shell_word(options.script->file.string())
                     : options.service ? shell_word(options.service->path.string())
                                       : "";
  for (const std::string& word : options.script ? options.script->arguments : options.command)
    text += (text.empty() ? "" : " ") + shell_word(options.secrets->redacted_argument(word));
  return characters_in(text) ? text : as_lines(text);  // JSON must be valid UTF-8.
}

json::array selected_kinds(const Options& options) {
  json::array names;
  for (const SweepFault* fault : faults_for(options)) {
    if (is_selected(*fault, options)) names.emplace_back(fault->name);
  }
  return names;
}

const char* fault_position(const Request& request) {
  if (request.operation == kStartOperation) return "start";
  return request.is_read ? "read" : request.is_power_action ? "power" : "change";
}

// These concern the faults and the cluster, so they do not change the verdict about the program.
std::vector<Problem> notes_about_faults(const Trial& trial) {
  if (trial.runs.empty()) return {};
  const Run& run = *trial.runs.front();
  std::vector<Problem> notes;
  if (trial.judgement.outcome == Outcome::kHarm && !run.missed_fault.empty())
    notes.push_back({"missed", run.missed_fault});
  if (const auto left = account_before_healing(run)) {
    notes.push_back(
        {"active fault", "a fault was still active when the program ended. " + left->headline()});
  }
  return notes;
}

json::array allowed_json(const std::vector<Problem>& allowed) {
  json::array texts;
  for (const Problem& problem : allowed) texts.emplace_back(problem.text);
  return texts;
}

// The first run is followed by its second copy or its rerun.
std::vector<const ProgramEnd*> program_ends_of(const Trial& trial) {
  std::vector<const ProgramEnd*> ends;
  for (const Run* run : trial.runs) {
    ends.push_back(&run->program);
    if (run->other_copy) ends.push_back(&*run->other_copy);
  }
  return ends;
}

json::object ending_json(const ProgramEnd& end) {
  return {{"exit", end.exit ? json::value(*end.exit) : json::value()},
          {"duration_ms", end.duration.count()}};
}

void add_program_fields(const Trial& trial, json::object& row) {
  std::chrono::milliseconds real{0};
  json::array healed;
  for (const Run* run : trial.runs) {
    real += run->other_copy ? std::max(run->program.real_duration, run->other_copy->real_duration)
                            : run->program.real_duration;
    for (const std::string& fault : run->healed_faults) healed.emplace_back(as_one_line(fault));
  }
  const std::vector<const ProgramEnd*> ends = program_ends_of(trial);
  bool is_exact = !ends.empty();
  std::string prompt;
  std::set<std::string> missing;
  json::array real_time_waits;
  for (const ProgramEnd* end : ends) {
    for (const RealTimeWait& one : end->real_time_waits) {
      const json::value wait = {{"program", as_one_line(printable(one.program))},
                                {"wait", as_one_line(printable(one.wait))}};
      if (std::ranges::count(real_time_waits, wait) == 0) real_time_waits.push_back(wait);
    }
    is_exact = is_exact && end->is_time_exact;
    if (prompt.empty()) prompt = end->prompt;
    missing.insert(end->missing_commands.begin(), end->missing_commands.end());
  }
  const json::object first = ends.empty() ? ending_json({}) : ending_json(*ends.front());
  row.insert(first.begin(), first.end());
  row["second_run"] = ends.size() > 1 ? json::value(ending_json(*ends.back())) : json::value();
  row["prompt"] = as_one_line(prompt);
  row["healed_faults"] = std::move(healed);
  for (const char* key : {"not_simulated", "missing_commands"})
    row[key] = json::array(missing.begin(), missing.end());
  row["real_ms"] = real.count();
  row["overhead_ms"] = (std::max(trial.elapsed, real) - real).count();
  row["exact_time"] = is_exact;
  row["real_time_waits"] = std::move(real_time_waits);
}

}  // namespace

Report::Report(const Options& options)
    : options_(options),
      folder_(new_report_folder(options.runs)),
      sources_(source_folders(options), options.script ? options.encoding : "UTF-8"),
      baseline_(baseline_json({})) {}

std::string Report::write(const std::string& name, const std::string& content) const {
  return write_report_file(folder_ / name, options_.secrets->redacted_text(content));
}

json::array Report::problems_json(const std::vector<Problem>& problems) const {
  json::array rows;
  for (const Problem& problem : problems) {
    rows.push_back({{"check", problem.check},
                    {"text", problem.text},
                    {"allow", allowance_for(problem)},
                    {"origin", sources_.describe(problem.origin)}});
  }
  return rows;
}

json::object Report::baseline_json(const Run& run) const {
  json::array changes;
  std::multimap<std::size_t, const Request*> in_order;
  for (const Request& change : run.changes) {
    changes.push_back({{"name", change.name}, {"title", change.title}});
    in_order.emplace(change.position, &change);
  }
  for (const Request& action : run.power_actions) in_order.emplace(action.position, &action);
  json::array actions;
  for (const auto& [position, action] : in_order) {
    actions.push_back({{"name", action->name},
                       {"title", action->title},
                       {"origin", sources_.describe(action->origin)}});
  }
  return {{"requests", run.requests},
          {"changes", std::move(changes)},
          {"actions", std::move(actions)},
          {"duration_ms", run.program.duration.count()},
          {"page", ""},
          {"passed", false},
          {"monitor", false},
          {"last_lines", json::array()},
          {"missing_commands",
           json::array(run.program.missing_commands.begin(), run.program.missing_commands.end())},
          {"allowed", json::array()},
          {"acknowledged", run.service ? run.service->acknowledged_ns.size() : 0},
          {"warnings", json::array()}};
}

json::object Report::add_baseline(const Run& run, const Baseline& baseline) {
  baseline_ = baseline_json(run);
  const json::array warnings = problems_json(baseline.warnings);
  baseline_["allowed"] = allowed_json(baseline.allowed);
  baseline_["passed"] = true;
  baseline_["monitor"] = baseline.is_monitor;
  baseline_["warnings"] = warnings;
  baseline_["output_file"] = write_output("baseline", {&run});
  baseline_["page"] = write(kBaselinePage, html::baseline_page("", warnings, {&run}, sources_));
  return baseline_;
}

void Report::reuse_baseline(json::object baseline) {
  baseline_ = std::move(baseline);
}

json::object Report::row_of(const Trial& trial) const {
  const Step step = trial.faults.empty() ? Step() : trial.faults.back();
  const bool has_step = !trial.faults.empty();
  const Judgement& judgement = trial.judgement;
  const std::optional<Problem>& doubt = judgement.doubt;
  const Outcome outcome = judgement.outcome;
  const std::vector<Problem> problems = doubt ? std::vector{*doubt} : judgement.problems;
  // These checks describe the run as a whole, which nobody can accept.
  const auto can_allow = [](const std::string& check) {
    return !std::set<std::string>{"", "timeout", "error", "interrupted", "rerun exit"}.contains(
        check);
  };
  const Problem worst = problems.empty() ? Problem() : problems.front();
  json::array texts;
  for (const Problem& problem : problems) texts.emplace_back(problem.text);
  json::object row = {
      {"case", trial.name.empty() && has_step ? name_of(trial.faults) : trial.name},
      {"when", trial.when.empty() && has_step ? sentence_of(trial.faults) : trial.when},
      {"verdict", doubt ? "inconclusive" : verdict_of(outcome, options_.timeout.has_value())},
      {"outcome", doubt ? json::value() : json::value(name_of(outcome))},
      {"check", problems.empty() ? json::value() : json::value(worst.check)},
      {"problems", std::move(texts)},
      {"unfinished", doubt ? json::array() : problems_json(judgement.unfinished)},
      {"alarm_only_printed", !doubt && judgement.is_alarm_only_printed},
      {"allow", can_allow(worst.check) ? allowance_for(worst) : ""},
      {"allowed", allowed_json(judgement.allowed)},
      {"made_changes", judgement.made_changes},
      {"needless_changes", judgement.needless_changes},
      {"origin", sources_.describe(worst.origin)},
      {"blamed", worst.title.empty() ? "" : worst.request},
      {"blamed_title", worst.title},
      {"kind", has_step ? step.fault->name : ""},
      {"at", has_step ? fault_position(step.request) : ""},
      {"operation", step.request.operation},
      {"title", step.request.title},
      {"fault_origin", sources_.describe(step.request.origin)},
      {"replay", trial.replay}};
  add_program_fields(trial, row);
  if (options_.service) row["outcome"] = nullptr;
  if (!trial.runs.empty() && trial.runs.front()->service)
    row[kServiceField] = service_json(*trial.runs.front(), has_step ? blackout_of(step) : 0);
  for (const auto& [key, value] : trial.fields) row[key] = value;
  return options_.secrets->redacted(std::move(row));
}

std::string Report::write_output(const std::string& stem,
                                 const std::vector<const Run*>& runs) const {
  std::string output;
  for (const Run* run : runs) {
    if (run != runs.front()) output += "\n--- The second run ---\n";
    if (!run->service) output += run->program.output;
    for (const auto& [heading, log] : logs_in(run->service.value_or(ServiceRun())))
      output.append("--- ").append(heading).append(" ---\n").append(log).append("\n");
    if (run->other_copy) output += "\n--- The second copy ---\n" + run->other_copy->output;
  }
  return write(stem + ".txt", output);
}

void Report::write_evidence(const std::string& name, const Trial& trial, json::object& row) const {
  if (trial.runs.empty() || !trial.runs.back()->evidence) return;
  incident::Evidence evidence = *trial.runs.back()->evidence;
  if (const Run& first = *trial.runs.front(); !first.healed_faults.empty())
    evidence.gaps.push_back(healing_sentence(first));
  row["evidence"] = write(name, encode_evidence(evidence));
}

json::object Report::add_run(std::size_t number, const Trial& trial) {
  const std::string stem = "run-" + std::to_string(number);
  json::object row = row_of(trial);
  if (!options_.only.empty()) row["output_file"] = write_output(stem, trial.runs);
  if (!options_.only.empty() || row.at("verdict") != "pass")
    write_evidence(stem + "." + incident::kEvidenceFile, trial, row);
  row["page"] = write(stem + ".html", html::run_page(row, trial.runs, sources_, true));
  const std::lock_guard lock(mutex_);
  rows_[number] = row;
  return row;
}

void Report::add_repetition(std::size_t number, bool has_failed) {
  const std::lock_guard lock(mutex_);
  json::value& service = rows_.at(number).at(kServiceField);
  const std::uint64_t repetitions = number_at(service, "repetitions");
  if (has_failed) service.at("repeated") = number_at(service, "repeated") + 1;
  service.at("repetitions") = repetitions + 1;
}

json::object Report::finish(std::uint64_t not_run, Ending ending, const std::string& error) {
  const std::lock_guard lock(mutex_);
  json::array runs;
  for (const auto& [number, row] : rows_) runs.push_back(row);
  json::object baseline = baseline_;
  baseline.stable_erase("warnings");
  json::object result = {
      {"sweep", kResultFormat},  // The script `collect` expects this field first.
      {"command", reported_command(options_)},
      {"backend", options_.is_virtual ? "virtual" : "processes"},
      {"kinds", selected_kinds(options_)},
      {"shard", options_.shard},
      {"shards", options_.shards},
      {"ended", kEndingNames.at(static_cast<std::size_t>(ending))},
      {"error", error},
      {"real_ms", (std::chrono::steady_clock::now() - began_) / std::chrono::milliseconds(1)},
      {"baseline", std::move(baseline)},
      {"warnings", baseline_.at("warnings")},
      {"not_run", not_run},
      {"runs", std::move(runs)}};
  add_environment_fields(options_, result);
  add_totals(result);
  return write_result_files(options_.secrets->redacted(std::move(result)), folder_);
}

json::object Report::finish_without_baseline(const std::vector<const Run*>& runs, Ending ending,
                                             const std::string& error) {
  if (!runs.empty()) {
    baseline_ = baseline_json(*runs.back());
    baseline_["last_lines"] = json::value_from(end_of_log(runs.back()->program.output));
    baseline_["output_file"] = write_output("baseline", runs);
    baseline_["page"] = write(
        kBaselinePage, html::baseline_page(error.empty() ? "The sweep was interrupted." : error, {},
                                           runs, sources_));
  }
  return finish(0, ending, error);
}

json::object Report::finish_single_run(const Trial& trial) {
  json::object row = row_of(trial);
  row["command"] = reported_command(options_);
  add_environment_fields(options_, row);
  write_mocks_template(row, folder_);
  row["warnings"] = problems_json(notes_about_faults(trial));
  row["output_file"] = write_output("output", trial.runs);
  write_evidence(incident::kEvidenceFile, trial, row);
  const std::string page = write(kFirstPage, html::run_page(row, trial.runs, sources_, false));
  row["page"] = page;
  row["report"] = page;
  return options_.secrets->redacted(std::move(row));
}

json::object write_merged_report(const std::vector<std::string>& files, const fs::path& runs) {
  json::object merged = merge_results(files);
  return write_result_files(std::move(merged), new_report_folder(runs));
}

}  // namespace failsim::cli::sweep
