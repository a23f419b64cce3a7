#include "tools/analysis/sweep/driver/trials.h"

#include <algorithm>
#include <set>
#include <sstream>
#include <utility>

#include "cluster/base/units.h"
#include "tools/analysis/sweep/driver/interruption.h"
#include "tools/analysis/sweep/program/missing_commands.h"
#include "tools/analysis/sweep/service/service_faults.h"
#include "tools/analysis/sweep/service/verdict.h"
#include "tools/base/files.h"

namespace failsim::cli::sweep {
namespace {

// The second run of a monitor is later by this much, so that the times in its output differ.
constexpr std::chrono::milliseconds kRealMonitorDelay{1'100};
constexpr std::chrono::milliseconds kVirtualMonitorDelay =
    std::chrono::minutes(61) + kRealMonitorDelay;

// Returns the case whose last step has this name.
const Case& case_ending_with(const std::vector<Case>& cases, const std::string& typed) {
  const auto found = std::ranges::find_if(
      cases, [&typed](const Case& one) { return is_named(one.back(), typed); });
  if (found != cases.end()) return *found;
  std::vector<std::string> names;
  names.reserve(cases.size());
  for (const Case& one : cases) names.push_back(name_of({one.back()}));
  const std::string near =
      nearest(typed, std::vector<std::string_view>(names.begin(), names.end()));
  const auto example = std::ranges::min_element(cases, {}, [](const Case& one) {
    return std::pair(interrupts(one) || runs_twice(one), !one.back().request.is_action());
  });
  fail_usage("The program has no case \"" + typed + "\".",
             !near.empty()   ? "Did you mean \"" + near + "\"?"
             : names.empty() ? ""
                             : "A case is written like " + name_of({example->back()}) + ".");
}

// A prompt that also appears without a fault must not end a run, which would then always pass.
RunPlan prepared_plan(RunPlan plan, const Preparation& preparation) {
  plan.usual = preparation.usual;
  if (preparation.reads_input) plan.input = CommandInput::kEmpty;
  return plan;
}

// Throws a Failure unless this run without faults can serve as a baseline.
void check_baseline(const Run& run, const std::vector<std::string>& allowed) {
  const Judgement judgement = judge(run, allowed);
  const std::optional<Problem>& doubt = judgement.doubt;
  // A missing command is the likely cause of whatever else is wrong.
  const auto refuse = [&doubt](Code code, const std::string& message, const std::string& next) {
    if (!doubt || doubt->check != kMissingCommandCheck) fail(code, message, next);
    throw Failure{{code, "The result is inconclusive, because " + doubt->text + ". " + message,
                   "Give it stand-ins with --mocks."},
                  kExitOfInconclusiveRun};
  };
  const ProgramEnd& end = run.program;
  const std::string even = "Even without a fault, ";
  if (end.exit.value_or(0) != 0) {
    const std::string last = last_line_of(end.output);
    refuse(Code::kInvalidState,
           even + "the " + run.noun + " exits with " + std::to_string(*end.exit) +
               (last.empty() ? "." : ": " + last),
           "");
  }
  // A script may end by restarting its own computer.
  if (!end.exit && end.stopped != StopReason::kComputerOff) {
    refuse(end.stopped == StopReason::kTimeLimit ? Code::kTimeout : Code::kInvalidState,
           even + "the " + run.noun + " " + ending_text(end) + ".",
           end.stopped == StopReason::kTimeLimit ? "If it needs more time, raise --timeout."
           : end.stopped == StopReason::kPrompt  ? "Give the answer with --answer."
                                                 : "");
  }
  if (run.requests == 0) {
    refuse(
        Code::kInvalidState, "The " + run.noun + " never sent a request to the cluster.",
        run.noun == "script"
            ? "If it only defines a function, sweep a script that calls it."
            : "It finds the cluster through FAILSIM_CLUSTER or FAILSIM_URLS. A WinRM client needs "
              "--winrm.");
  }
  if (run.changes.size() > kMostChanges) {
    refuse(Code::kInvalidState,
           "The " + run.noun + " asks for more than " + std::to_string(kMostChanges) + " changes.",
           "Sweep it on a smaller cluster.");
  }
  if (!run.end || !run.in_progress.empty()) {
    refuse(Code::kInvalidState,
           even + "the cluster does not become idle after the " + run.noun + ": " +
               (run.end ? run.in_progress : "it has no quorum") + ".",
           run.end ? "If it needs more time, raise --time-limit." : "");
  }
  if (judgement.problems.empty() || doubt) return;
  const Problem& worst = judgement.problems.front();
  refuse(Code::kInvalidState, even + worst.text + ".",
         "If that is intended, add --allow " + shell_word(allowance_for(worst)) + ".");
}

// Any program may end with the error of a read that has failed. That does not make it a monitor
// whose callers rely on its exit code, unless the code is Nagios' CRITICAL or UNKNOWN.
bool has_chosen_exit_code(const Run& run) {
  const int exit = run.program.exit.value_or(0);
  ProgramEnd ending;
  ending.output = last_line_of(run.program.output);
  const bool ends_with_error =
      !run.program.errors.empty() || !checks::complaints_in(ending).empty();
  const bool is_blind = std::ranges::any_of(run.faults, [](const PerformedFault& fault) {
    return fault.kind == "quorum-lost" || fault.kind == "read-fails";
  });
  return exit != 0 && (!is_blind || !ends_with_error || exit == 2 || exit == 3);
}

}  // namespace

void check_case_name(const std::string& typed, const Options& options) {
  if (options.service) return void(service_case_named(typed, *options.service));
  std::istringstream steps(typed + "+");
  for (std::string step; std::getline(steps, step, '+');) {
    const std::size_t colon = step.rfind(':');
    if (colon == std::string::npos) {
      fail_usage("\"" + shortened(typed) + "\" is not a case.",
                 "A case is written like pauseNode/HV02:refused or 3:refused.");
    }
    sweep_fault_named(step.substr(colon + 1));
  }
}

Preparation Trials::prepare(Runner& first, Runner& second, std::list<Run>& runs) const {
  if (options_.service) return prepare_services(first, runs);
  RunPlan plan{.input = CommandInput::kEndsWhenRead};
  const Run& one = run_once(plan, first, runs);
  check_baseline(one, options_.allowed);
  if (one.changes.empty() && one.power_actions.empty())
    plan.delay = options_.is_virtual ? kVirtualMonitorDelay : kRealMonitorDelay;
  const Run& two = run_once(plan, second, runs);
  check_baseline(two, options_.allowed);
  Preparation preparation;
  preparation.baseline = baseline_of(one, two, options_.allowed);
  preparation.usual = {std::max(one.program.duration, two.program.duration),
                       std::max(one.program.real_duration, two.program.real_duration)};
  preparation.reads_input = one.program.has_met_end_of_input || two.program.has_met_end_of_input;
  preparation.cases = cases_of(one, two);
  return preparation;
}

// One baseline is enough, because each later run also begins without a fault.
Preparation Trials::prepare_services(Runner& runner, std::list<Run>& runs) const {
  const Run& run = run_once({}, runner, runs);
  if (const std::optional<Problem> doubt = judge_service(run, {}).doubt) {
    std::string sentence = doubt->text + ".";
    sentence.front() = static_cast<char>(std::toupper(sentence.front()));
    const bool is_late = doubt->text.find(" within ") != std::string::npos;
    throw Failure{
        {Code::kInvalidState, sentence, is_late ? "If it needs more time, raise --timeout." : ""},
        kExitOfInconclusiveRun};
  }
  Preparation preparation;
  preparation.usual.real = run.program.real_duration;
  preparation.cases = service_cases(*run.service);
  return preparation;
}

Case Trials::case_named(const std::string& typed, const Preparation& preparation,
                        Runner& runner) const {
  if (options_.service) return service_case_named(typed, *options_.service);
  const std::size_t plus = typed.find('+');
  const Case& first = case_ending_with(preparation.cases, typed.substr(0, plus));
  if (plus == std::string::npos) return first;
  std::list<Run> runs;
  const std::vector<Case> pairs =
      cases_after(first, run_once(prepared_plan({.faults = first}, preparation), runner, runs));
  return case_ending_with(pairs, typed.substr(plus + 1));
}

Trial Trials::perform(RunPlan plan, const Preparation* preparation, Runner& runner,
                      std::list<Run>& runs) const {
  const auto began = std::chrono::steady_clock::now();
  Trial trial{.faults = plan.faults};
  try {
    run_and_judge(std::move(plan), preparation, runner, runs, trial);
  } catch (const Failure& failure) {
    if (stop_.stop_requested()) throw Interrupted();
    if (!runner.has_cluster()) throw;
    trial.judgement.doubt = {"error", "the run could not be observed: " + failure.error.message};
  }
  trial.runs = addresses_of(runs);
  trial.elapsed = std::chrono::duration_cast<std::chrono::milliseconds>(
      std::chrono::steady_clock::now() - began);
  return trial;
}

void Trials::run_and_judge(RunPlan plan, const Preparation* preparation, Runner& runner,
                           std::list<Run>& runs, Trial& trial) const {
  if (preparation != nullptr) plan = prepared_plan(plan, *preparation);
  const Run& run = run_once(plan, runner, runs);
  const Baseline* const baseline = preparation == nullptr ? nullptr : &preparation->baseline;
  Judgement& judgement = trial.judgement;
  judgement =
      run.service ? judge_service(run, options_.allowed) : judge(run, options_.allowed, baseline);
  if (baseline == nullptr || judgement.doubt || run.service) return;
  if (judgement.is_alarm_only_printed && uses_exit_codes(*preparation, runner)) {
    Baseline strict = *baseline;
    strict.uses_exit_codes = true;
    judgement = judge(run, options_.allowed, &strict);
  } else if (run.end && (interrupts(plan.faults) || (options_.reruns && needs_rerun(judgement)))) {
    plan.faults.clear();
    judgement = judge(run, options_.allowed, baseline, &run_once(plan, runner, runs, &run));
  }
}

// The answer must not depend on the cases that a sweep, a shard or a replay has selected.
bool Trials::uses_exit_codes(const Preparation& preparation, Runner& runner) const {
  const std::lock_guard lock(mutex_);
  if (uses_exit_codes_) return *uses_exit_codes_;
  std::set<const SweepFault*> tried;
  uses_exit_codes_ = std::ranges::any_of(preparation.cases, [&](const Case& one) {
    if (runs_twice(one) || !tried.insert(one.back().fault).second) return false;
    std::list<Run> runs;
    const Run& run = run_once(prepared_plan({.faults = one}, preparation), runner, runs);
    return has_chosen_exit_code(run);
  });
  return *uses_exit_codes_;
}

const Run& Trials::run_once(RunPlan plan, Runner& runner, std::list<Run>& runs,
                            const Run* previous) const {
  plan.stop = stop_;
  Run& run = runs.emplace_back();
  replace_file(missing_commands_file(runner.directory()), "");
  previous == nullptr ? runner.run(plan, run) : runner.run_again(plan, *previous, run);
  if (stop_.stop_requested()) throw Interrupted();
  read_unseen_calls(runner.directory(), run);
  return run;
}

// A run whose program never started has nothing to show.
std::vector<const Run*> addresses_of(const std::list<Run>& runs) {
  std::vector<const Run*> addresses;
  for (const Run& run : runs) {
    if (run.ended_ns != 0) addresses.push_back(&run);
  }
  return addresses;
}

}  // namespace failsim::cli::sweep
