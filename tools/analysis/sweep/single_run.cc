#include "tools/analysis/sweep/single_run.h"

#include <algorithm>

#include <boost/algorithm/string/join.hpp>

#include "node/incident/render.h"
#include "tools/analysis/sweep/driver/interruption.h"
#include "tools/analysis/sweep/driver/trials.h"
#include "tools/analysis/sweep/driver/workspace.h"
#include "tools/analysis/sweep/program/program.h"
#include "tools/analysis/sweep/replay/replay_line.h"
#include "tools/analysis/sweep/replay/request_log.h"
#include "tools/analysis/sweep/run_account.h"
#include "tools/backend/birth.h"

namespace failsim::cli::sweep {
namespace {

bool is_name_of_case(const std::string& text) {
  return text.find(':') != std::string::npos && text.find(' ') == std::string::npos;
}

int exit_code_of_run(const Options& options, const Trial& trial, const json::object& row) {
  if (trial.runs.empty()) return kExitOfInconclusiveRun;
  // After a missing command, the script's own exit code means nothing. --strict has replaced it.
  if (row.at("check") == kMissingCommandCheck && !(options.script && options.script->is_strict))
    return kExitOfInconclusiveRun;
  const ProgramEnd& end = trial.runs.back()->program;
  // Linux keeps only the low byte of an exit code.
  if (end.exit.value_or(0) != 0) return *end.exit % 256 == 0 ? kExitFailed : *end.exit;
  if (end.stopped == StopReason::kTimeLimit) return kExitTimeout;
  if (row.at("verdict") == "fail") return kExitFailed;
  return row.at("verdict") == "pass" && end.exit ? 0 : kExitOfInconclusiveRun;
}

// The account of a rerun also covers the run before it.
Run whole_run_of(const Trial& trial) {
  Run whole = *trial.runs.front();
  if (const Run* again = trial.runs.back(); trial.runs.size() > 1) {
    whole.evidence = again->evidence;
    whole.evidence_at_exit = nullptr;
    std::ranges::copy(again->changes, std::back_inserter(whole.changes));
    std::ranges::copy(again->power_actions, std::back_inserter(whole.power_actions));
  }
  return whole;
}

void add_accounts(Trial& trial) {
  for (const char* key : {"account", "account_after_healing"}) trial.fields[key] = nullptr;
  if (trial.runs.empty() || !trial.runs.back()->evidence) return;
  const Run whole = whole_run_of(trial);
  const std::optional<incident::Account> before = account_before_healing(whole);
  trial.fields["account"] = incident::to_json(before ? *before : account_of_run(whole));
  if (before)
    trial.fields["account_after_healing"] =
        incident::to_json(account_after_healing(whole, *before));
}

SingleRunEnd report_single_run(const Options& options, const std::vector<std::string>& faults,
                               Trial trial) {
  trial.replay = "failsim run ";
  for (const std::string& fault : faults) trial.replay += "--fault " + pastable_word(fault) + " ";
  trial.replay += replay_options(options);
  if (trial.faults.empty()) {
    trial.name = faults.empty() ? "run" : boost::join(faults, ", ");
    trial.when = faults.empty() ? "without faults" : "with " + trial.name;
  }
  Report report(options);
  std::string output;
  for (const Run* run : trial.runs) {
    if (!run->service) output += printable(run->program.output);
    if (run->other_copy) output += printable(run->other_copy->output);
  }
  const json::object log = options.secrets->redacted(request_log_of(trial.runs));
  trial.fields = {{"output", output},
                  {"request_log", save_request_log(report.folder(), 1, log).string()}};
  add_accounts(trial);
  const json::object row = report.finish_single_run(trial);
  return {row, exit_code_of_run(options, trial, row)};
}

// A case is found, and later judged, with the help of two runs without faults.
Preparation prepare_for_case(const Options& options, const Trials& trials, Runner& runner) {
  std::list<Run> runs;
  try {
    return trials.prepare(runner, runner, runs);
  } catch (Failure& failure) {
    failure.error.message = options.secrets->redacted_text(failure.error.message);
    const json::object result = Report(options).finish_without_baseline(
        addresses_of(runs), Ending::kBaselineFailed, failure.error.message);
    for (const std::string& line : options.service
                                       ? texts_at(result.at("baseline").as_object(), "last_lines")
                                       : std::vector<std::string>())
      failure.error.message += "\n      " + line;
    failure.error.next =
        "A case needs a baseline. Its output is in " + text_at(result, "report") + ".";
    throw;
  }
}

}  // namespace

SingleRunEnd run_single(const Options& options, const std::vector<std::string>& faults,
                        const std::function<void(std::string_view)>& on_output) {
  const bool has_case = std::ranges::any_of(faults, is_name_of_case);
  if (has_case && faults.size() > 1) {
    fail_usage("The case of a sweep cannot be combined with another --fault.",
               "Join two cases with a plus sign, as in 1:refused+2:refused.");
  }
  RunPlan plan{.on_output = on_output, .collects_evidence_at_exit = true};
  for (const std::string& fault : faults)
    has_case ? check_case_name(fault, options)
             : plan.timed_faults.push_back(parse_timed_fault(fault));
  check_before_start(options);

  std::list<Runner> runners = start_runners(options, default_start_time_ns());
  Runner& runner = runners.front();
  for (const TimedFault& fault : plan.timed_faults) runner.check(fault);
  Interruption interruption;
  const Trials trials(options, interruption.token());
  std::list<Run> runs;
  try {
    if (!has_case && (faults.empty() || !options.service))
      return report_single_run(options, faults, trials.perform(plan, nullptr, runner, runs));
    const Preparation preparation = prepare_for_case(options, trials, runner);
    if (has_case) plan.faults = trials.case_named(faults.front(), preparation, runner);
    return report_single_run(options, faults, trials.perform(plan, &preparation, runner, runs));
  } catch (const Interrupted&) {
    return report_single_run(
        options, faults,
        {.runs = addresses_of(runs),
         .judgement = {.doubt = Problem{"interrupted", "the run was interrupted"}}});
  }
}

}  // namespace failsim::cli::sweep
