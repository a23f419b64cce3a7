#include "tools/analysis/sweep/driver/trials.h"

#include <algorithm>
#include <iterator>
#include <sstream>
#include <utility>

#include "cluster/base/units.h"
#include "node/incident/phrases.h"
#include "tools/analysis/sweep/driver/interruption.h"
#include "tools/analysis/sweep/program/missing_commands.h"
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

// The program may have done anything instead of a call that failed, so only harm can be judged.
std::optional<Problem> doubt_about_calls(const Run& run, const Preparation* preparation) {
  const auto doubt = [](const std::string& caller, const std::vector<std::string>& missing) {
    return Problem{kMissingCommandCheck,
                   "the " + caller + " called what failsim lacks: " + incident::first_few(missing)};
  };
  if (!run.program.missing_commands.empty()) return doubt(run.noun, run.program.missing_commands);
  if (preparation == nullptr) return std::nullopt;
  if (!preparation->missing_commands.empty())
    return doubt("baseline", preparation->missing_commands);
  if (!preparation->baseline.is_monitor || !preparation->baseline.displays_errors)
    return std::nullopt;
  return Problem{"failed calls",
                 "even without a fault, the script displays errors and changes nothing, so it may "
                 "be broken rather than a monitor"};
}

// A missing command is the likely cause of whatever else is wrong with a baseline.
void check_baseline_and_calls(const Run& run) {
  try {
    check_baseline(run);
  } catch (Failure& failure) {
    if (const std::optional<Problem> doubt = doubt_about_calls(run, nullptr)) {
      failure.error.message =
          "The result is inconclusive, because " + doubt->text + ". " + failure.error.message;
      failure.error.next = "Give it stand-ins with --mocks.";
      failure.exit = kExitOfInconclusiveRun;
    }
    throw;
  }
}

// Harm is certain, even if the run is otherwise incomplete.
std::optional<Problem> doubt_about(const Run& run, const Judgement& judgement) {
  if (judgement.outcome == Outcome::kHarm) return std::nullopt;
  if (!run.missed_fault.empty()) return Problem{"missed", run.missed_fault};
  if (run.in_progress.empty() || judgement.outcome == Outcome::kHang) return std::nullopt;
  return Problem{"unfinished", "the cluster did not become idle: " + run.in_progress};
}

}  // namespace

void check_case_name(const std::string& typed) {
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
  RunPlan plan{.input = CommandInput::kEndsWhenRead};
  const Run& one = run_once(plan, first, runs);
  check_baseline_and_calls(one);
  if (one.changes.empty() && one.power_actions.empty())
    plan.delay = options_.is_virtual ? kVirtualMonitorDelay : kRealMonitorDelay;
  const Run& two = run_once(plan, second, runs);
  check_baseline_and_calls(two);
  Preparation preparation;
  preparation.baseline = baseline_of(one, two);
  preparation.usual = {std::max(one.program.duration, two.program.duration),
                       std::max(one.program.real_duration, two.program.real_duration)};
  preparation.reads_input = one.program.has_met_end_of_input || two.program.has_met_end_of_input;
  preparation.cases = cases_of(one, two);
  std::ranges::set_union(one.program.missing_commands, two.program.missing_commands,
                         std::back_inserter(preparation.missing_commands));
  return preparation;
}

Case Trials::case_named(const std::string& typed, const Preparation& preparation,
                        Runner& runner) const {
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
    trial.doubt = {"error", "the run could not be observed: " + failure.error.message};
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
  trial.judgement = preparation == nullptr ? judge_alone(run) : judge(preparation->baseline, run);
  if (trial.judgement.outcome != Outcome::kHarm) trial.doubt = doubt_about_calls(run, preparation);
  if (!trial.doubt) trial.doubt = doubt_about(run, trial.judgement);
  const bool runs_again =
      interrupts(plan.faults) || (options_.reruns && needs_rerun(trial.judgement));
  if (preparation == nullptr || trial.doubt || !run.end || !runs_again) return;
  plan.faults.clear();
  const Run& again = run_once(plan, runner, runs, &run);
  // The failure of a second run counts as harm, but a missing command may have caused it.
  if (trial.judgement.outcome != Outcome::kHarm && !again.program.missing_commands.empty() &&
      judge_alone(again).outcome != Outcome::kHarm)
    trial.doubt = doubt_about_calls(again, preparation);
  trial.judgement = judge(preparation->baseline, run, again);
  if (!trial.doubt) trial.doubt = doubt_about(again, trial.judgement);
}

const Run& Trials::run_once(RunPlan plan, Runner& runner, std::list<Run>& runs,
                            const Run* previous) const {
  plan.stop = stop_;
  Run& run = runs.emplace_back();
  replace_file(missing_commands_file(runner.directory()), "");
  previous == nullptr ? runner.run(plan, run) : runner.run_again(plan, *previous, run);
  if (stop_.stop_requested()) throw Interrupted();
  run.program.missing_commands = read_missing_commands(runner.directory());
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
