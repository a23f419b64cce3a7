#include "tools/analysis/sweep/judge/baseline.h"

#include <algorithm>
#include <iterator>

#include "tools/analysis/sweep/judge/disruptions.h"
#include "tools/analysis/sweep/judge/judgement.h"
#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep {
namespace checks {
namespace {

void require_same_changes(const Run& first, const Run& second) {
  const auto names_in = [](const Run& run) {
    std::set<std::string> names;
    for (const Request& change : run.changes) names.insert(change.name);
    return names;
  };
  std::vector<std::string> only_once;
  std::ranges::set_symmetric_difference(names_in(first), names_in(second),
                                        std::back_inserter(only_once));
  if (only_once.empty()) return;
  fail(Code::kInvalidState,
       "The " + first.noun +
           " asks for something else each time: only one of two runs without faults sent " +
           only_once.front() + ".",
       "Use fixed names and choices, and keep no state between runs.");
}

void learn_conduct(const RunHistory& history, Baseline& baseline) {
  const auto warn = [&baseline](const Problem& problem) {
    if (std::ranges::count(baseline.warnings, problem.text, &Problem::text) == 0)
      baseline.warnings.push_back(problem);
  };
  std::map<std::string, std::size_t> counts;
  for (const Disruption& one : disruptions_in(history)) {
    baseline.disruptions[one.key] = std::max(baseline.disruptions[one.key], ++counts[one.key]);
    if (one.nature == Disruption::Nature::kRisk) warn(one.problem);
  }
  const auto is_paused = [](const EndState& state, const std::string& node) {
    return state.nodes.contains(node) && state.nodes.at(node) == "Paused";
  };
  for (const OwnStop& stop : history.stops) {
    if (!is_paused(*history.run.end, stop.node) || is_paused(history.run.start, stop.node))
      continue;
    warn(problem_at(history.last_accepted(about_node(Verb::kPause, stop.node)), "paused",
                    stop.node + " is left paused after its restart"));
  }
  baseline.most_nodes_away =
      std::max(baseline.most_nodes_away, largest_overlap(history).nodes.size());
  for (const std::string& line : complaints_in(history.run.program))
    baseline.complaints.insert(without_times(line));
}

void learn_milestones(const RunHistory& first, const Ledger& ledger, const RunHistory& second,
                      Baseline& baseline) {
  for (const Change& one : ledger) {
    if (one.end == Change::End::kNotNeeded) baseline.needless.insert(one.request().name);
  }
  const Milestones again = milestones_in(second, ledger_of(second));
  for (auto [key, one] : milestones_in(first, ledger)) {
    if (!again.contains(key) || one.is_optional || again.at(key).is_optional) continue;
    one.is_before_exit = one.is_before_exit && again.at(key).is_before_exit;
    baseline.milestones[key] = one;
  }
}

void learn_states(const RunHistory& first, const Ledger& ledger, const EndState& again,
                  Baseline& baseline) {
  const EndState& end = *first.run.end;
  for (const auto& [node, state] : end.nodes) {
    if (again.nodes.contains(node))
      baseline.nodes[node] = again.nodes.at(node) == state ? state : "";
  }
  // The cluster chooses the nodes for a drain, and may choose others after a fault.
  std::map<std::string, const Change*> moves;
  for (const Change& one : ledger) {
    if (one.is(Verb::kMove, "") && one.end == Change::End::kMade) moves[one.subject] = &one;
  }
  for (const incident::Record* event : first.events) {
    const auto move = moves.find(event->object());
    if (move != moves.end() && first.time_of(*event) > move->second->ended_ns &&
        !owner_in(*event).empty() && !move->second->sent->intent.names(owner_in(*event)))
      moves.erase(move);
  }
  for (const auto& [name, role] : end.roles) {
    if (!again.roles.contains(name)) continue;
    const Role& other = again.roles.at(name);
    const bool is_moved = moves.contains(name);
    baseline.roles[name] = {role.state == other.state ? role.state : "",
                            is_moved ? role.owner : ""};
    if (is_moved && role.owner == other.owner && moves.at(name)->sent->intent.names(role.owner))
      baseline.placed_roles.insert(name);
    if (!role.state.empty() && end.nodes.contains(role.owner) &&
        end.nodes.at(role.owner) != "Paused")
      baseline.evacuated_roles.insert(name);
  }
}

void learn_differences(const Run& first, const Run& second, Baseline& baseline) {
  baseline.differences = differences_between(first.start, *first.end);
  const Differences again = differences_between(second.start, *second.end);
  const auto compare = [&baseline](const Differences& ones, const Differences& others) {
    for (const auto& [key, one] : ones) {
      if (others.contains(key) && without_times(others.at(key).after) == without_times(one.after))
        continue;
      baseline.unstable_differences.insert(key);
      if (one.is_creation()) baseline.counted_kinds.insert(one.kind);
    }
  };
  compare(baseline.differences, again);
  compare(again, baseline.differences);
}

// The end state is the better witness, because a fault may rightly change how a program gets there.
void forget_lasting_requests(Baseline& baseline) {
  std::set<Topic> lasting;
  for (const auto& [key, one] : baseline.differences) lasting.insert(one.topic);
  for (const Intent& change : baseline.changes) {
    if (std::ranges::none_of(lasting, [&change](const Topic& one) { return change.is_about(one); }))
      continue;
    std::erase_if(baseline.milestones, [&change](const auto& entry) {
      return entry.second.is_of_request && change.is_about(entry.second.topic);
    });
  }
}

// A change that only prepares for other work is rarely meant to stay.
void warn_of_leftovers(const RunHistory& history, Baseline& baseline) {
  const Sent* maintenance = history.last_accepted(about_node(Verb::kPause));
  for (const auto& [key, one] : baseline.differences) {
    if (maintenance == nullptr || one.source != Difference::Source::kProperty || !one.owner.empty())
      continue;
    const Sent* change = history.last_accepted(one.topic);
    if (change == nullptr || change > maintenance) continue;
    baseline.warnings.push_back(problem_at(
        change, "changed property",
        "property " + one.name + " is changed before a node is paused, and is never restored"));
  }
  for (const auto& [name, role] : baseline.roles) {
    if (history.run.start.state_of(name) != "Running" || role.state.empty() ||
        role.state == "Running")
      continue;
    const Sent* stop = history.last_accepted(power_of(name));
    if (stop == nullptr || stop == history.last_accepted(about(bare_name(name)))) continue;
    baseline.warnings.push_back(problem_at(
        stop, "off", role_text(name) + " is stopped for a change, and is never started again"));
  }
}

}  // namespace
}  // namespace checks

Baseline baseline_of(const Run& first, const Run& second, const std::vector<std::string>& allowed) {
  checks::require_same_changes(first, second);
  const checks::RunHistory one(first);
  const checks::RunHistory other(second);
  Baseline baseline;
  for (const checks::Sent& sent : one.sent) baseline.changes.push_back(sent.intent);
  baseline.is_monitor = baseline.changes.empty();
  for (const Run* run : {&second, &first}) {
    const Judgement judgement = judge(*run, allowed);
    if (judgement.doubt) baseline.doubts = {*judgement.doubt};
    baseline.allowed = judgement.allowed;
  }
  for (Problem& doubt : baseline.doubts) doubt.text.insert(0, "without any fault, ");
  if (baseline.is_monitor) {
    baseline.output = checks::output_pattern(first.program.output, second.program.output);
    baseline.watched = monitor_scope_of(first).watched;
  }
  checks::learn_conduct(one, baseline);
  checks::learn_conduct(other, baseline);
  const checks::Ledger ledger = ledger_of(one);
  checks::learn_milestones(one, ledger, other, baseline);
  checks::learn_states(one, ledger, *second.end, baseline);
  checks::learn_differences(first, second, baseline);
  checks::forget_lasting_requests(baseline);
  checks::warn_of_leftovers(one, baseline);
  // The risk of a request whose harm is accepted is accepted, too.
  std::erase_if(baseline.warnings, [&baseline](const Problem& risk) {
    return std::ranges::count(baseline.allowed, risk.request, &Problem::request) != 0;
  });
  allow(allowed, baseline.warnings, baseline.allowed);
  return baseline;
}

}  // namespace failsim::cli::sweep
