#include "tools/analysis/sweep/judge/judgement.h"

#include <algorithm>
#include <utility>

#include <boost/algorithm/string/join.hpp>

#include "node/incident/phrases.h"
#include "tools/analysis/sweep/judge/deadlines.h"
#include "tools/analysis/sweep/judge/disruptions.h"
#include "tools/analysis/sweep/judge/end_checks.h"
#include "tools/analysis/sweep/judge/foreign_absence.h"
#include "tools/analysis/sweep/judge/monitor_checks.h"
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

// Without a baseline, nobody knows whether the program needed such a change.
void check_refusals(const RunHistory& history, Shortfall& found) {
  std::map<std::string, const Sent*> last_attempts;
  for (const Sent& sent : history.sent) {
    // The second write of a setting may have another value. Any other change is needed only once.
    const Sent*& last = last_attempts[unnumbered_name(*sent.request)];
    if (last == nullptr || last->was_refused() || sent.intent.verb == Verb::kSet) last = &sent;
  }
  for (const auto& [name, sent] : last_attempts) {
    if (!sent->was_refused()) continue;
    found.cautions.push_back(
        problem_at(sent, kFailedChange,
                   "\"" + sent->request->title + "\" failed, so some work may be undone"));
  }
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
  switch (end.stopped) {
    case StopReason::kPrompt:
      return Outcome::kAskedOperator;
    case StopReason::kTimeLimit:
    case StopReason::kSpinning:
    case StopReason::kFlood:
    case StopReason::kResourceLimit:
      return Outcome::kHang;
    default:
      return Outcome::kGaveUp;
  }
}

// If one of two copies has done the job, the other may refuse to run.
const ProgramEnd& deciding_end(const Run& run, bool is_complete) {
  if (!run.other_copy) return run.program;
  const bool is_other_worse = outcome_of(*run.other_copy) > outcome_of(run.program);
  const bool takes_better = is_complete && run.program.exit && run.other_copy->exit;
  return is_other_worse != takes_better ? *run.other_copy : run.program;
}

Judgement conclude(const RunHistory& history, Shortfall found, const std::string& complaint) {
  const ProgramEnd& end = deciding_end(history.run, found.undone.empty());
  Judgement result{outcome_of(end), std::move(found.harm)};
  if (end.stopped == StopReason::kComputerOff && found.undone.empty() && history.lost_nodes.empty())
    result.outcome = Outcome::kDone;
  check_quorum_at_end(history, result.problems);
  append_all(result.problems, own_violations(history));
  const std::vector<Problem> failed = own_failed_checks(history);
  const bool claims_success = result.outcome == Outcome::kDone;
  if (!claims_success)
    append_all(history.has_fault(FaultEffect::kInterrupts) ? found.undone : result.problems,
               failed);
  const bool has_harm = !result.problems.empty();
  if (claims_success) {
    for (Problem& problem : found.undone)
      problem.text += ", and the " + history.run.noun + " exited with 0";
    if (!found.undone.empty()) found.undone.front().text += complaint;
    append_all(result.problems, found.undone);
    append_all(result.problems, failed);
    if (!result.problems.empty()) result.outcome = Outcome::kFalseSuccess;
  } else {
    result.unfinished = std::move(found.undone);
  }
  for (Problem excused : history.run.failed_user_checks) {
    if (std::ranges::count(failed, excused.check, &Problem::check) != 0) continue;
    excused.text += ", which the fault may explain";
    result.unfinished.push_back(std::move(excused));
  }
  append_all(result.unfinished, found.cautions);
  result.is_alarm_only_printed = found.is_alarm_only_printed;
  if (const auto wait = missing_deadline(history.run)) result.unfinished.push_back(*wait);
  if (result.outcome == Outcome::kHang) {
    Problem& hang = result.problems.emplace_back(problem_at(
        history.last_sent({}), "timeout", "the " + history.run.noun + " " + ending_text(end)));
    for (const Entry& entry : history.run.timeline) {
      if (entry.origin.line != 0 && entry.kind != "fault") hang.origin = entry.origin;
    }
  }
  if (has_harm) result.outcome = Outcome::kHarm;
  return result;
}

Judgement judge_runs(const Baseline& baseline, const Run& run, std::size_t runs) {
  const RunHistory history(run);
  Shortfall found = run.end ? shortfall_of(baseline, history, runs > 1) : Shortfall();
  // That a VM was stopped says less than what became of it.
  std::vector<Problem> harm = new_disruptions(baseline, history, runs);
  harm.insert(std::ranges::find(harm, "stopped", &Problem::check), found.harm.begin(),
              found.harm.end());
  found.harm = std::move(harm);
  check_overlap(baseline, history, found.harm);
  check_foreign_absence(baseline, history, found);
  if (baseline.is_monitor) {
    found.undone.clear();
    check_monitor(baseline, history, found);
  }
  Judgement result = conclude(history, std::move(found), complaint_clause(baseline, run));
  if (!run.end && result.outcome != Outcome::kHarm)
    fail(Code::kInvalidState, "The cluster did not regain quorum after the fault.", "");
  if (baseline.is_monitor && run.program.exit && result.outcome == Outcome::kGaveUp)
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
  for (const auto requests : {&Run::changes, &Run::reads, &Run::power_actions}) {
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

Judgement judge(const Baseline& baseline, const Run& run) {
  return checks::judge_runs(baseline, run, run.other_copy ? 2 : 1);
}

bool needs_rerun(const Judgement& judgement) {
  return judgement.outcome == Outcome::kGaveUp || judgement.outcome == Outcome::kAskedOperator;
}

// After an interruption, the program may refuse to go on. With --rerun, it has to succeed.
Judgement judge(const Baseline& baseline, const Run& run, const Run& again) {
  // A monitor has no work to finish.
  if (Judgement first = judge(baseline, run);
      first.outcome == Outcome::kHarm || baseline.is_monitor)
    return first;
  Judgement result = checks::judge_runs(baseline, checks::joined_runs(run, again), 2);
  const bool was_interrupted = std::ranges::count(run.faults, PerformedFault::Effect::kInterrupts,
                                                  &PerformedFault::effect) != 0;
  if (!was_interrupted && needs_rerun(result)) {
    result.outcome = Outcome::kHarm;
    result.problems = {checks::problem_at(again.changes.empty() ? nullptr : &again.changes.back(),
                                          "exit",
                                          "the " + again.noun + " " + ending_text(again.program))};
  }
  for (Problem& problem : result.problems) {
    problem.check.insert(0, "rerun ");
    problem.text.insert(0, "in a second run without faults, ");
  }
  return result;
}

Judgement judge_alone(const Run& run) {
  const checks::RunHistory history(run);
  checks::Shortfall found;
  for (const checks::Disruption& one : disruptions_in(history)) {
    if (one.nature == checks::Disruption::Nature::kDamage) found.harm.push_back(one.problem);
  }
  checks::check_foreign_absence({}, history, found);
  if (run.program.exit == 0) checks::check_refusals(history, found);
  Judgement result = checks::conclude(history, std::move(found), "");
  if (!run.end || result.outcome == Outcome::kDone) return result;
  // The start stands in for the end of a baseline. What differs from it may have been intended.
  Baseline start;
  start.nodes = run.start.nodes;
  start.differences = checks::differences_between(run.start, *run.end);
  for (const auto& [name, role] : run.start.roles) start.roles[name].state = role.state;
  const checks::Shortfall left = shortfall_of(start, history, false);
  for (const auto* work : {&left.undone, &left.harm})
    result.unfinished.insert(result.unfinished.begin(), work->begin(), work->end());
  return result;
}

}  // namespace failsim::cli::sweep
