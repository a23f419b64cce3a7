#include "tools/analysis/sweep/judge/baseline.h"

#include <algorithm>
#include <iterator>

#include <boost/describe/class.hpp>
#include <boost/describe/members.hpp>
#include <boost/json/value_from.hpp>
#include <boost/json/value_to.hpp>
#include <boost/mp11/algorithm.hpp>

#include "tools/analysis/sweep/judge/disruptions.h"
#include "tools/analysis/sweep/judge/user_checks.h"
#include "tools/analysis/sweep/program/program.h"

namespace boost::json {

// Enumerations are saved as numbers, because only the same build reads them.
template <typename Enum>
requires std::is_same_v<Enum, failsim::node::Verb> ||
    std::is_same_v<Enum, failsim::cli::sweep::checks::Difference::Source>
void tag_invoke(value_from_tag, value& saved, Enum number) {
  saved = static_cast<unsigned>(number);
}

}  // namespace boost::json

namespace failsim::cli::sweep {

BOOST_DESCRIBE_STRUCT(Origin, (), (script, line, cmdlet))
BOOST_DESCRIBE_STRUCT(Problem, (), (check, text, request, title, origin))
BOOST_DESCRIBE_STRUCT(Role, (), (state, owner))
BOOST_DESCRIBE_STRUCT(Baseline, (),
                      (is_monitor, displays_errors, warnings, changes, disruptions, most_nodes_away,
                       milestones, nodes, roles, placed_roles, evacuated_roles, differences,
                       unstable_differences, counted_kinds, complaints, output, watched))

namespace checks {

BOOST_DESCRIBE_STRUCT(Topic, (), (verbs, type, object, detail))
BOOST_DESCRIBE_STRUCT(Intent, (), (name, verb, types, words))
BOOST_DESCRIBE_STRUCT(Milestone, (),
                      (verb, check, subject, participle, topic, is_before_exit, is_optional,
                       is_of_request))
BOOST_DESCRIBE_STRUCT(Difference, (),
                      (source, kind, name, field, is_of_new_object, before, after, owner, topic,
                       object_key))
BOOST_DESCRIBE_STRUCT(OutputPattern, (), (lines, variable_lines))

namespace {

// In Boost 1.81, value_to() does not compile for maps and sets once Boost.Range is included.
template <typename Target>
void read_saved(const json::value& saved, Target& target) {
  namespace describe = boost::describe;
  if constexpr (describe::has_describe_members<Target>::value) {
    boost::mp11::mp_for_each<describe::describe_members<Target, describe::mod_public>>(
        [&](auto member) { read_saved(saved.at(member.name), target.*member.pointer); });
  } else if constexpr (std::is_arithmetic_v<Target> || std::is_same_v<Target, std::string>) {
    target = json::value_to<Target>(saved);
  } else if constexpr (std::is_enum_v<Target>) {
    target = static_cast<Target>(json::value_to<std::underlying_type_t<Target>>(saved));
  } else if constexpr (json::is_map_like<Target>::value) {
    for (const auto& entry : saved.as_object()) read_saved(entry.value(), target[entry.key()]);
  } else {
    for (const json::value& value : saved.as_array()) {
      typename Target::value_type element;
      read_saved(value, element);
      target.insert(target.end(), std::move(element));
    }
  }
}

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
    if (one.nature != Disruption::Nature::kIntended) warn(one.problem);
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

void learn_milestones(const RunHistory& first, const RunHistory& second, Baseline& baseline) {
  const Milestones again = milestones_in(second);
  for (auto [key, one] : milestones_in(first)) {
    if (!again.contains(key) || one.is_optional || again.at(key).is_optional) continue;
    one.is_before_exit = one.is_before_exit && again.at(key).is_before_exit;
    baseline.milestones[key] = one;
  }
}

void learn_states(const RunHistory& first, const EndState& again, Baseline& baseline) {
  const EndState& end = *first.run.end;
  for (const auto& [node, state] : end.nodes) {
    if (again.nodes.contains(node))
      baseline.nodes[node] = again.nodes.at(node) == state ? state : "";
  }
  const std::map<std::string, RequestedMove> moves = requested_moves(first);
  for (const auto& [name, role] : end.roles) {
    if (!again.roles.contains(name)) continue;
    const Role& other = again.roles.at(name);
    // The cluster chooses the nodes for a drain, and may choose others after a fault.
    const bool is_moved = moves.contains(name) && moves.at(name).is_last;
    baseline.roles[name] = {role.state == other.state ? role.state : "",
                            is_moved ? role.owner : ""};
    if (is_moved && role.owner == other.owner && moves.at(name).sent->intent.names(role.owner))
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

void check_baseline(const Run& run) {
  const std::string even = "Even without a fault, ";
  if (run.program.stopped == StopReason::kTimeLimit) {
    fail(Code::kTimeout, even + "the " + run.noun + " " + ending_text(run.program) + ".",
         "If it needs more time, raise --timeout.");
  }
  // A script may end by restarting its own computer.
  if (!run.program.exit && run.program.stopped != StopReason::kComputerOff) {
    fail(Code::kInvalidState, even + "the " + run.noun + " " + ending_text(run.program) + ".",
         run.program.stopped == StopReason::kPrompt ? "Give the answer with --answer." : "");
  }
  if (run.program.exit.value_or(0) != 0) {
    const std::string last = last_line_of(run.program.output);
    fail(Code::kInvalidState,
         even + "the " + run.noun + " exits with " + std::to_string(*run.program.exit) +
             (last.empty() ? "." : ": " + last),
         "");
  }
  if (run.requests == 0) {
    fail(Code::kInvalidState, "The " + run.noun + " never sent a request to the cluster.",
         run.noun == "script"
             ? "If it only defines a function, sweep a script that calls it."
             : "It finds the cluster through FAILSIM_CLUSTER or FAILSIM_URLS. A WinRM client needs "
               "--winrm.");
  }
  if (run.changes.size() > kMostChanges) {
    fail(Code::kInvalidState,
         "The " + run.noun + " asks for more than " + std::to_string(kMostChanges) + " changes.",
         "Sweep it on a smaller cluster.");
  }
  if (!run.end || !run.in_progress.empty()) {
    fail(Code::kInvalidState,
         even + "the cluster does not become idle after the " + run.noun + ": " +
             (run.end ? run.in_progress : "it has no quorum") + ".",
         run.end ? "If it needs more time, raise --time-limit." : "");
  }
  if (!run.violations.empty())
    fail(Code::kInvalidState, even + checks::violation_text(run.violations.front()) + ".", "");
  if (!run.failed_user_checks.empty())
    fail(Code::kInvalidState, even + run.failed_user_checks.front().text + ".", "");
}

Baseline baseline_of(const Run& first, const Run& second) {
  checks::require_same_changes(first, second);
  const checks::RunHistory one(first);
  const checks::RunHistory other(second);
  Baseline baseline;
  for (const checks::Sent& sent : one.sent) baseline.changes.push_back(sent.intent);
  baseline.is_monitor = baseline.changes.empty();
  baseline.displays_errors = !first.program.errors.empty();
  if (baseline.is_monitor) {
    baseline.output = checks::output_pattern(first.program.output, second.program.output);
    baseline.watched = monitor_scope_of(first).watched;
  }
  checks::learn_conduct(one, baseline);
  checks::learn_conduct(other, baseline);
  checks::learn_milestones(one, other, baseline);
  checks::learn_states(one, *second.end, baseline);
  checks::learn_differences(first, second, baseline);
  checks::forget_lasting_requests(baseline);
  checks::warn_of_leftovers(one, baseline);
  return baseline;
}

json::object baseline_to_json(const Baseline& baseline) {
  return json::value_from(baseline).as_object();
}

Baseline baseline_from_json(const json::value& saved) {
  Baseline baseline;
  try {
    checks::read_saved(saved, baseline);
  } catch (const std::exception&) {
    fail(Code::kInvalidData, "The saved baseline is damaged, or another release wrote it.",
         "Leave out --baseline.");
  }
  return baseline;
}

}  // namespace failsim::cli::sweep
