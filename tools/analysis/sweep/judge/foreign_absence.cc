#include "tools/analysis/sweep/judge/foreign_absence.h"

#include <algorithm>

#include "tools/analysis/sweep/judge/judgement.h"

namespace failsim::cli::sweep::checks {
namespace {

void check_foreign_resume(const RunHistory& history, const std::string& node, std::int64_t healed,
                          Shortfall& found) {
  const Sent* last =
      history.last_accepted({verbs({Verb::kPause, Verb::kResume}), "node", node}, healed);
  if (last == nullptr || last->intent.verb != Verb::kResume) return;
  found.harm.push_back(
      problem_at(last, "resumed", node + " was resumed, although somebody else had paused it"));
}

void check_second_node(const RunHistory& history, const PerformedFault& fault, std::int64_t healed,
                       Shortfall& found) {
  const std::string& absent = fault.nodes.front();
  const bool is_paused = fault.effect == FaultEffect::kPausesNode;
  const std::string clause =
      is_paused ? " while somebody else had paused " + absent : " while " + absent + " was dead";
  for (const Sent& sent : history.sent) {
    if (sent.was_refused()) continue;
    if (sent.request->time_ns > healed ||
        sent.intent.is_about(about_node(is_paused ? Verb::kResume : Verb::kStart, absent)))
      return;
    const bool stops = std::ranges::count(history.stops, &sent, &OwnStop::sent) != 0;
    if (!stops && sent.intent.verb != Verb::kPause) continue;
    for (const auto& [node, state] : history.run.start.nodes) {
      if (node == absent || std::ranges::count(sent.request->objects, node) == 0) continue;
      found.cautions.push_back(problem_at(
          &sent, kSecondNode,
          std::string(node).append(stops ? " was stopped" : " was paused").append(clause)));
      return;
    }
  }
}

}  // namespace

void check_foreign_absence(const Baseline& baseline, const RunHistory& history, Shortfall& found) {
  const bool takes_nodes_out = baseline.most_nodes_away != 0 || !history.stops.empty() ||
                               history.last_sent(about_node(Verb::kPause)) != nullptr;
  if (!takes_nodes_out) return;
  for (const PerformedFault& fault : history.run.faults) {
    const bool is_pause = fault.effect == FaultEffect::kPausesNode;
    if (!fault.request.empty() || fault.nodes.empty() ||
        (!is_pause && fault.effect != FaultEffect::kKillsNodes))
      continue;
    const std::int64_t healed = fault.until_ns == 0 ? kNever : fault.until_ns - 1;
    if (is_pause) check_foreign_resume(history, fault.nodes.front(), healed, found);
    check_second_node(history, fault, healed, found);
  }
}

}  // namespace failsim::cli::sweep::checks
