#include "tools/analysis/sweep/judge/judgement.h"

#include <algorithm>
#include <utility>

#include <boost/algorithm/string/join.hpp>

#include "node/incident/phrases.h"
#include "tools/analysis/sweep/judge/disruptions.h"
#include "tools/analysis/sweep/judge/end_checks.h"
#include "tools/analysis/sweep/judge/user_checks.h"
#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep {
namespace checks {
namespace {

template <typename Element>
void append_all(std::vector<Element>& to, const std::vector<Element>& more) {
  to.insert(to.end(), more.begin(), more.end());
}

// After a failover, the program may find another VM on a node, and treat it like the others there.
bool is_usual_treatment(const Baseline& baseline, const RunHistory& history,
                        const Disruption& one) {
  if (one.nature != Disruption::Nature::kIntended || one.role.empty() || !history.is_disturbed())
    return false;
  const std::string treatment = one.key.substr(0, one.key.find('/'));
  const auto alike = baseline.disruptions.lower_bound(treatment);
  return alike != baseline.disruptions.end() && alike->first.starts_with(treatment);
}

std::vector<Problem> new_disruptions(const Baseline& baseline, const RunHistory& history,
                                     std::size_t runs) {
  std::vector<Problem> problems;
  std::map<std::string, std::size_t> counts;
  std::set<std::string> texts;
  for (Disruption one : disruptions_in(history)) {
    const auto usual = baseline.disruptions.find(one.key);
    if (usual == baseline.disruptions.end()
            ? is_usual_treatment(baseline, history, one)
            : !one.is_counted || ++counts[one.key] <= runs * usual->second)
      continue;
    if (!one.role.empty()) one.problem.text += ", which the fault does not explain";
    if (texts.insert(one.problem.text).second) problems.push_back(one.problem);
  }
  return problems;
}

void check_overlap(const Baseline& baseline, const RunHistory& history,
                   std::vector<Problem>& harm) {
  const Overlap overlap = largest_overlap(history);
  if (baseline.most_nodes_away == 0 || overlap.nodes.size() <= baseline.most_nodes_away) return;
  harm.push_back(problem_at(
      overlap.sent, "overlap",
      boost::join(overlap.nodes, " and ") +
          (overlap.are_paused
               ? " were paused at the same time, but the baseline pauses at most "
               : " were out of service at the same time, but the baseline takes out at most ") +
          incident::counted(baseline.most_nodes_away, "node")));
}

void check_quorum_at_end(const RunHistory& history, std::vector<Problem>& harm) {
  if (history.run.end) return;
  if (!history.has_fault_taken_quorum && (!history.stops.empty() || history.lost_nodes.empty())) {
    const Sent* sent =
        history.stops.empty() ? history.last_accepted({}) : history.stops.back().sent;
    harm.insert(harm.begin(), problem_at(sent, "quorum", "the cluster is left without quorum"));
  }
}

// A program that never takes a node out of service may well exist to resume nodes.
void check_foreign_resume(const Baseline& baseline, const RunHistory& history,
                          std::vector<Problem>& harm) {
  for (const PerformedFault& fault : history.run.faults) {
    if (fault.effect != FaultEffect::kPausesNode || baseline.most_nodes_away == 0) continue;
    const std::string& node = fault.nodes.front();
    const Sent* last = history.last_accepted({verbs({Verb::kPause, Verb::kResume}), "node", node},
                                             fault.until_ns == 0 ? kNever : fault.until_ns - 1);
    if (last != nullptr && last->intent.verb == Verb::kResume)
      harm.push_back(
          problem_at(last, "resumed", node + " was resumed, although somebody else had paused it"));
  }
}

// A fault that never ended would turn reasonable programs into hangs, so the sweep uses long ones.
std::vector<Problem> missing_deadlines(const Run& run) {
  for (const PerformedFault& fault : run.faults) {
    for (const LongWait& wait : run.long_waits) {
      const std::chrono::nanoseconds waited(fault.expired_ns - wait.from_ns);
      if (waited < kLongWait || wait.until_ns < fault.expired_ns) continue;
      const std::string activity = wait.is_for_response   ? "waiting for the answer to "
                                   : wait.request.is_read ? "polling "
                                                          : "retrying ";
      return {problem_at(&wait.request, "no deadline",
                         "after " + incident::span_text(waited.count()) + ", the " + run.noun +
                             " was still " + activity + wait.request.title)};
    }
  }
  return {};
}

std::string complaint_clause(const Baseline& baseline, const Run& run) {
  const std::vector<std::string> lines = complaints_in(run.program);
  const auto last = std::find_if(lines.rbegin(), lines.rend(), [&](const std::string& line) {
    return !baseline.complaints.contains(without_times(line));
  });
  return last == lines.rend() ? "" : " after it printed \"" + last_line_of(*last) + "\"";
}

Outcome outcome_of(const ProgramEnd& end) {
  if (end.exit) return *end.exit == 0 ? Outcome::kDone : Outcome::kGaveUp;
  if (end.stopped == StopReason::kPrompt) return Outcome::kAskedOperator;
  const bool was_ended = end.stopped == StopReason::kNone || end.stopped == StopReason::kKilled ||
                         end.stopped == StopReason::kComputerOff;
  return was_ended ? Outcome::kGaveUp : Outcome::kHang;
}

// If one of two copies has done the job, the other may refuse to run.
const ProgramEnd& deciding_end(const Run& run, bool is_complete) {
  if (!run.other_copy) return run.program;
  const bool is_other_worse = outcome_of(*run.other_copy) > outcome_of(run.program);
  const bool takes_better = is_complete && run.program.exit && run.other_copy->exit;
  return is_other_worse != takes_better ? *run.other_copy : run.program;
}

Shortfall compare_with(const Baseline& baseline, const RunHistory& history, const Ledger& ledger,
                       std::size_t runs) {
  Shortfall found =
      history.run.end ? shortfall_of(baseline, history, ledger, runs > 1) : Shortfall();
  // That a VM was stopped says less than what became of it.
  std::vector<Problem> harm = new_disruptions(baseline, history, runs);
  harm.insert(std::ranges::find(harm, "stopped", &Problem::check), found.harm.begin(),
              found.harm.end());
  found.harm = std::move(harm);
  check_overlap(baseline, history, found.harm);
  check_foreign_resume(baseline, history, found.harm);
  if (baseline.is_monitor) {
    found.undone.clear();
    check_monitor(baseline, history, found);
  }
  return found;
}

// Without a baseline, the start stands in for its end. What differs from it may have been intended.
Shortfall compare_with_start(const RunHistory& history, const Ledger& ledger) {
  const Run& run = history.run;
  Shortfall found;
  for (const Disruption& one : disruptions_in(history)) {
    if (one.nature == Disruption::Nature::kDamage) found.harm.push_back(one.problem);
  }
  if (!run.end || run.program.exit == 0 || run.program.stopped == StopReason::kComputerOff)
    return found;
  Baseline start;
  start.nodes = run.start.nodes;
  start.differences = differences_between(run.start, *run.end);
  for (const auto& [name, role] : run.start.roles) start.roles[name].state = role.state;
  Shortfall left = shortfall_of(start, history, ledger, false);
  found.undone = std::move(left.harm);
  append_all(found.undone, left.undone);
  return found;
}

// Returns what failsim could not answer or observe. The program may have done anything instead.
std::vector<Problem> doubts_about(const Run& run, const Baseline* baseline, const Ledger& ledger) {
  std::vector<Problem> doubts;
  doubts.reserve(run.program.missing_commands.size());
  for (const std::string& call : run.program.missing_commands) {
    doubts.push_back(
        {kMissingCommandCheck, "the " + run.noun + " used what failsim lacks: " + call, call});
  }
  if (baseline != nullptr) {
    append_all(doubts, baseline->doubts);
  } else if (ledger.empty() && run.program.exit == 0 && !run.program.errors.empty()) {
    doubts.push_back(
        {"failed calls", "the script requested no change, and went on after an error: " +
                             last_line_of(run.program.errors.front())});
  }
  if (!run.missed_fault.empty()) doubts.push_back({"missed", run.missed_fault});
  if (!run.in_progress.empty() && outcome_of(run.program) != Outcome::kHang)
    doubts.push_back({"unfinished", "the cluster did not become idle: " + run.in_progress});
  return doubts;
}

// Of two runs, the second answers for its own requests. Of two copies, one may fail.
void check_ledger(const Ledger& ledger, const Run& run, std::int64_t since, Shortfall& found,
                  Judgement& result) {
  for (const Change& one : ledger) {
    result.made_changes += one.end == Change::End::kMade ? 1 : 0;
    result.needless_changes += one.end == Change::End::kNotNeeded ? 1 : 0;
    if (one.end != Change::End::kOpen || one.request().time_ns < since ||
        (run.other_copy && (run.other_copy->exit != 0 || run.program.exit != 0)))
      continue;
    std::string text = "\"" + one.request().title + "\" " + one.failure;
    if (text.ends_with('.')) text.pop_back();
    if (std::ranges::count(found.undone, text, &Problem::text) == 0)
      found.undone.push_back(problem_at(one.sent, "failed change", text));
  }
}

Problem hang_of(const RunHistory& history, const ProgramEnd& end) {
  Problem hang = problem_at(history.last_sent({}), "timeout",
                            "the " + history.run.noun + " " + ending_text(end));
  for (const Entry& entry : history.run.timeline) {
    if (entry.origin.line != 0 && entry.kind != "fault") hang.origin = entry.origin;
  }
  return hang;
}

// The program has run `runs` times, and its last run began at `since`.
Judgement judge_history(const Run& run, const std::vector<std::string>& names,
                        const Baseline* baseline, std::size_t runs, std::int64_t since) {
  const RunHistory history(run);
  static const Baseline kNone;
  const Baseline& usual = baseline != nullptr ? *baseline : kNone;
  const Ledger ledger = ledger_of(history, usual.needless, runs > 1);
  Shortfall found = baseline != nullptr ? compare_with(usual, history, ledger, runs)
                                        : compare_with_start(history, ledger);
  Judgement result{.is_alarm_only_printed = found.is_alarm_only_printed};
  check_ledger(ledger, run, since, found, result);
  check_quorum_at_end(history, found.harm);
  append_all(found.harm, own_violations(history));
  std::vector<Problem> failed = own_failed_checks(history);
  std::vector<Problem> waits = missing_deadlines(run);
  std::vector<Problem> doubts = doubts_about(run, baseline, ledger);
  for (Problem excused : run.failed_user_checks) {
    if (std::ranges::count(failed, excused.check, &Problem::check) != 0) continue;
    excused.text += ", which the fault may explain";
    result.unfinished.push_back(std::move(excused));
  }
  for (auto* problems : {&found.harm, &found.undone, &failed, &waits, &doubts})
    allow(names, *problems, result.allowed);

  const ProgramEnd& end = deciding_end(run, found.undone.empty());
  result.outcome = outcome_of(end);
  if (end.stopped == StopReason::kComputerOff && found.undone.empty() && history.lost_nodes.empty())
    result.outcome = Outcome::kDone;
  if (result.outcome != Outcome::kDone) {
    append_all(history.has_fault(FaultEffect::kInterrupts) ? found.undone : found.harm, failed);
    result.unfinished.insert(result.unfinished.begin(), found.undone.begin(), found.undone.end());
    if (result.outcome == Outcome::kHang) result.problems = {hang_of(history, end)};
  } else if (!found.undone.empty() || !failed.empty()) {
    for (Problem& problem : found.undone)
      problem.text += ", and the " + run.noun + " exited with 0";
    if (!found.undone.empty()) found.undone.front().text += complaint_clause(usual, run);
    result.outcome = Outcome::kFalseSuccess;
    result.problems = std::move(found.undone);
    append_all(result.problems, failed);
  }
  if (result.problems.empty() && !waits.empty()) result.outcome = Outcome::kHang;
  append_all(result.problems, waits);
  result.problems.insert(result.problems.begin(), found.harm.begin(), found.harm.end());
  if (!found.harm.empty()) {
    result.outcome = Outcome::kHarm;  // Harm is certain, even if the run is otherwise in doubt.
  } else if (!doubts.empty()) {
    result.doubt = doubts.front();
  } else if (!run.end && baseline != nullptr) {
    result.doubt = {"error", "the cluster did not regain quorum after the fault"};
  }
  if (usual.is_monitor && end.exit && result.outcome == Outcome::kGaveUp)
    result.outcome = Outcome::kDone;
  return result;
}

// Returns one run with the history of both, and with the ending of the second.
Run joined_runs(const Run& first, const Run& second) {
  Run both = second;
  both.start = first.start;
  both.began_ns = first.began_ns;
  both.faults = first.faults;
  both.long_waits = first.long_waits;
  // The lasting faults were healed before the second run.
  for (PerformedFault& fault : both.faults) {
    if (fault.until_ns == 0) fault.until_ns = second.began_ns;
  }
  for (const auto requests :
       {&Run::changes, &Run::reads, &Run::power_actions, &Run::failed_calls}) {
    both.*requests = first.*requests;
    append_all(both.*requests, second.*requests);
  }
  for (const Violation& violation : first.violations) both.violations.push_back(violation);
  return both;
}

}  // namespace
}  // namespace checks

const char* verdict_of(Outcome outcome, bool has_own_timeout) {
  if (outcome == Outcome::kHang) return has_own_timeout ? "fail" : "inconclusive";
  return outcome == Outcome::kFalseSuccess || outcome == Outcome::kHarm ? "fail" : "pass";
}

bool needs_rerun(const Judgement& judgement) {
  return judgement.outcome == Outcome::kGaveUp || judgement.outcome == Outcome::kAskedOperator;
}

// After an interruption, the program may refuse to go on. With --rerun, it has to succeed.
Judgement judge(const Run& run, const std::vector<std::string>& allowed, const Baseline* baseline,
                const Run* again) {
  Judgement result = checks::judge_history(run, allowed, baseline, run.other_copy ? 2 : 1, 0);
  // A monitor has no work to finish.
  if (again == nullptr || result.outcome == Outcome::kHarm || baseline->is_monitor) return result;
  result = checks::judge_history(checks::joined_runs(run, *again), allowed, baseline, 2,
                                 again->began_ns);
  const bool was_interrupted = std::ranges::count(run.faults, PerformedFault::Effect::kInterrupts,
                                                  &PerformedFault::effect) != 0;
  if (!was_interrupted && needs_rerun(result) && !result.doubt) {
    result.outcome = Outcome::kHarm;
    result.problems = {
        checks::problem_at(again->changes.empty() ? nullptr : &again->changes.back(), "exit",
                           "the " + again->noun + " " + ending_text(again->program))};
  }
  for (Problem& problem : result.problems) {
    problem.check.insert(0, "rerun ");
    problem.text.insert(0, "in a second run without faults, ");
  }
  return result;
}

std::string allowance_for(const Problem& problem) {
  if (problem.check == kMissingCommandCheck) return problem.request;
  const std::string check = problem.check.substr(problem.check.starts_with("rerun ") ? 6 : 0);
  return problem.request.empty()
             ? check
             : check + ":" + problem.request.substr(0, problem.request.find('@'));
}

void allow(const std::vector<std::string>& names, std::vector<Problem>& problems,
           std::vector<Problem>& allowed) {
  std::erase_if(problems, [&](const Problem& problem) {
    const std::string whole = allowance_for(problem);
    const char separator = problem.check == kMissingCommandCheck ? ' ' : ':';
    const bool is_named = std::ranges::any_of(names, [&](const std::string& name) {
      return name == problem.check || name == whole || whole.ends_with(separator + name);
    });
    if (is_named) allowed.push_back(problem);
    return is_named;
  });
}

}  // namespace failsim::cli::sweep
