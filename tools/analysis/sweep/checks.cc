#include "tools/analysis/sweep/checks.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include <boost/algorithm/string/join.hpp>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/analysis/sweep/cases.h"
#include "tools/backend/client/output.h"

namespace failsim::cli::sweep {
namespace {

std::string role_text(const std::string& role) {
  return (role.starts_with("vm/") ? "VM " : "group ") + role.substr(role.find('/') + 1);
}

std::string object_name_in(const json::object& event) {
  const std::string object = text_in(event, "object");
  return object.substr(object.find('/') + 1);
}

template <typename Value>
Value value_or_default(const std::map<std::string, Value>& values, const std::string& key) {
  const auto found = values.find(key);
  return found == values.end() ? Value() : found->second;
}

bool has_died(const Run& run, const std::string& node) {
  return std::ranges::count(run.deaths, node, &Death::node) != 0;
}

// Returns the largest set of nodes that were paused at the same time.
std::set<std::string> most_paused_nodes(const Run& run) {
  std::set<std::string> paused;
  for (const auto& [node, state] : run.start.nodes) {
    if (state == "Paused") paused.insert(node);
  }
  std::set<std::string> most = paused;
  for (const json::object& event : run.events) {
    const std::string kind = text_in(event, "kind");
    if (kind == "node-paused") paused.insert(object_name_in(event));
    if (kind == "node-resumed" || kind == "node-evicted") paused.erase(object_name_in(event));
    if (paused.size() > most.size()) most = paused;
  }
  return most;
}

void follow_roles(const json::object& event, std::map<std::string, Role>& roles) {
  const std::string kind = text_in(event, "kind");
  const std::string object = text_in(event, "object");
  if (kind == "vm-created" || kind == "group-created")
    roles[object] = {"TurnedOff", text_in(event, "node")};
  if (kind == "vm-state") roles[object].state = enum_name_in(event, "to");
  if (kind == "owner" || kind == "group-owner") roles[object].owner = text_in(event, "to");
  if (kind == "renamed")
    roles[object] = roles[object.substr(0, object.find('/') + 1) + text_in(event, "from")];
  if (kind == "vm-deleted") roles.erase(object);
}

// Returns the nodes that ran no VM at some time while they were paused. With `had_vms`, they must
// have run one when they were paused.
std::set<std::string> drained_nodes(const Run& run, bool had_vms) {
  std::map<std::string, Role> roles = run.start.roles;
  const auto runs_vm = [&roles](const std::string& node) {
    return std::ranges::any_of(roles, [&node](const auto& role) {
      return role.second.owner == node && role.second.state == "Running";
    });
  };
  std::set<std::string> paused;
  std::set<std::string> drained;
  for (const json::object& event : run.events) {
    follow_roles(event, roles);
    const std::string kind = text_in(event, "kind");
    if (kind == "node-paused" && (!had_vms || runs_vm(object_name_in(event))))
      paused.insert(object_name_in(event));
    if (kind == "node-resumed") paused.erase(object_name_in(event));
    if (kind != "node-paused" && kind != "owner" && kind != "vm-state") continue;
    for (const std::string& node : paused) {
      if (!drained.contains(node) && !runs_vm(node)) drained.insert(node);
    }
  }
  return drained;
}

bool moves_role(const Request& request) {
  return request.operation == "migrate" || request.operation == "moveGroup" ||
         request.operation == "controlVm";
}

// A command may choose another target after an error.
bool has_asked_for(const Run& run, const std::string& role, const std::string& node) {
  const std::string name = "/" + percent_encoded(role.substr(role.find('/') + 1));
  return std::ranges::any_of(run.changes, [&](const Request& change) {
    return moves_role(change) && change.name.substr(0, change.name.find('@')).ends_with(name) &&
           change.words.contains(failsim::folded(node));
  });
}

// Returns how many restarts of each role the faults explain. A role was either active on a node
// when that node died, or was preempted afterwards.
std::map<std::string, std::uint64_t> explained_restarts(const Run& run) {
  std::map<std::string, Role> roles = run.start.roles;
  std::vector<Death> unnoticed = run.deaths;
  std::map<std::string, std::uint64_t> explained;
  for (const json::object& event : run.events) {
    const std::string kind = text_in(event, "kind");
    const std::string object = text_in(event, "object");
    follow_roles(event, roles);
    if (kind == "vm-preempted" && !run.deaths.empty()) ++explained[object];
    const auto death = std::ranges::find_if(unnoticed, [&](const Death& one) {
      return kind == "node-state" && object == "node/" + one.node &&
             number_in(event, "number") > one.last_event;
    });
    if (death == unnoticed.end()) continue;
    for (const auto& [name, role] : roles) {
      if (role.owner == death->node && (role.state != "TurnedOff" || !name.starts_with("vm/")))
        ++explained[name];
    }
    unnoticed.erase(death);
  }
  return explained;
}

std::uint64_t boots_during(const Run& run, const std::string& vm) {
  const std::uint64_t before = value_or_default(run.start.roles, vm).boots;
  const std::uint64_t after = value_or_default(run.end->roles, vm).boots;
  return after - std::min(before, after);
}

void compare_objects(const std::string& kind, const std::map<std::string, Fields>& expected,
                     const std::map<std::string, Fields>& found, std::vector<Problem>& problems) {
  const auto add = [&](const char* check, const std::string& name, const std::string& text) {
    problems.push_back({check + kind, kind + " " + name + text});
  };
  for (const auto& [name, fields] : expected) {
    if (!found.contains(name)) {
      add("missing ", name, " is missing");
      continue;
    }
    for (const auto& [field, value] : fields) {
      const std::string actual = value_or_default(found.at(name), field);
      if (actual == value) continue;
      add("changed ", name,
          " has the " + field + " \"" + shortened(actual) + "\" instead of \"" + shortened(value) +
              "\"");
    }
  }
  for (const auto& [name, fields] : found) {
    if (!expected.contains(name) && kind != kPropertyKind)
      add("extra ", name, " exists but is not in the baseline");
  }
}

// Returns the problems that make every comparison pointless.
std::optional<Problem> fatal_problem(const Run& run) {
  if (!run.program.exit) {
    return Problem{"timeout",
                   "the command did not end within " +
                       show_duration_ms(static_cast<std::uint64_t>(run.program.limit.count()))};
  }
  if (!run.end) return Problem{"quorum", "the cluster is left without quorum"};
  return std::nullopt;
}

void append_problems(std::vector<Problem>& to, const std::vector<Problem>& more) {
  to.insert(to.end(), more.begin(), more.end());
}

std::set<std::string> names_of_changes(const Run& run) {
  std::set<std::string> names;
  for (const Request& change : run.changes) names.insert(change.name);
  return names;
}

}  // namespace

void check_baseline(const Run& run) {
  const std::string last = last_line_of(run.program.output);
  if (!run.program.exit) {
    fail(Code::kTimeout, "Even without a fault, " + fatal_problem(run)->text + ".",
         "If it needs more time, raise --timeout. It gets no standard input.");
  }
  if (*run.program.exit != 0) {
    fail(Code::kInvalidState,
         "Even without a fault, the command exits with " + std::to_string(*run.program.exit) +
             (last.empty() ? "." : ": " + last),
         "");
  }
  if (run.requests == 0) {
    fail(Code::kInvalidState, "The command never sent a request to the cluster.",
         "It finds the cluster through FAILSIM_CLUSTER or FAILSIM_URLS. A WinRM client needs "
         "--winrm.");
  }
  if (run.changes.empty()) {
    fail(Code::kInvalidState,
         "The command only read from the cluster, and only changes get faults.",
         "If it needs VMs to act on, give --import or --setup.");
  }
  if (run.changes.size() > kMostChanges) {
    fail(Code::kInvalidState,
         "The command asks for more than " + std::to_string(kMostChanges) + " changes.",
         "Sweep it on a smaller cluster.");
  }
  if (!run.end || !run.in_progress.empty()) {
    fail(Code::kInvalidState,
         "Even without a fault, the cluster does not become idle after the command: " +
             (run.end ? run.in_progress : "it has no quorum") + ".",
         run.end ? "If it needs more time, raise --time-limit." : "");
  }
  if (!run.failed_user_checks.empty()) {
    fail(Code::kInvalidState, "Even without a fault, " + run.failed_user_checks.front().text + ".",
         "");
  }
}

Baseline::Baseline(Run first, const Run& second) : run_(std::move(first)), expected_(*run_.end) {
  std::vector<std::string> only_once;
  std::ranges::set_symmetric_difference(names_of_changes(run_), names_of_changes(second),
                                        std::back_inserter(only_once));
  if (!only_once.empty()) {
    fail(
        Code::kInvalidState,
        "The command asks for something else each time: only one of two runs without faults sent " +
            only_once.front() + ".",
        "Use fixed names and choices, and keep no state between runs.");
  }
  find_moved_roles();
  std::ranges::set_intersection(drained_nodes(run_, true), drained_nodes(second, true),
                                std::back_inserter(drained_));
  forget_differences(*second.end);
  most_paused_ = std::max(most_paused_nodes(run_).size(), most_paused_nodes(second).size());
  for (const json::object& event : run_.events) {
    const bool stops =
        text_in(event, "kind") == "vm-state" && enum_name_in(event, "to") != "Running";
    if (stops) stopped_.insert(text_in(event, "object"));
  }
}

// The cluster chooses the nodes for a drain, and may choose others after a fault.
void Baseline::find_moved_roles() {
  for (std::size_t index = 0; index < run_.changes.size(); ++index) {
    const Request& request = run_.changes[index];
    for (const json::object& event : events_of_change(run_, index)) {
      const std::string kind = text_in(event, "kind");
      const std::string role = text_in(event, "object");
      if (kind == "vm-moves") {
        moved_.erase(role);
        placed_.erase(role);
      }
      const bool begins_move = kind == "owner" || kind == "group-owner" ||
                               (kind == "migration-state" && enum_name_in(event, "to") == "Setup");
      if (!moves_role(request) || !begins_move || !expected_.roles.contains(role)) continue;
      moved_.insert(role);
      if (request.words.contains(failsim::folded(expected_.roles.at(role).owner)))
        placed_.insert(role);
      break;
    }
  }
}

void Baseline::forget_differences(const EndState& other) {
  std::erase_if(expected_.nodes, [&](const auto& node) {
    return value_or_default(other.nodes, node.first) != node.second;
  });
  std::erase_if(expected_.roles, [&](const auto& role) {
    return value_or_default(other.roles, role.first).state != role.second.state;
  });
  for (const auto& [name, role] : expected_.roles) {
    if (other.roles.at(name).owner != role.owner) placed_.erase(name);
  }
  for (auto& [kind, objects] : expected_.objects) {
    const std::map<std::string, Fields> others = value_or_default(other.objects, kind);
    for (auto& [name, fields] : objects) {
      if (!others.contains(name) && kind != kPropertyKind) counted_kinds_.insert(kind);
      const Fields again = value_or_default(others, name);
      std::erase_if(fields, [&again](const auto& field) {
        return value_or_default(again, field.first) != field.second;
      });
    }
  }
}

std::vector<Problem> Baseline::differences(const Run& run, const EndState& end) const {
  std::vector<Problem> problems;
  for (const auto& [node, state] : end.nodes) {
    const std::string expected = value_or_default(expected_.nodes, node);
    // Healing a fault restarts its node, even if the command wanted that node stopped.
    if (expected.empty() || expected == state || (expected == "Down" && has_died(run, node)))
      continue;
    problems.push_back(state == "Paused" ? Problem{"paused", node + " is left paused"}
                                         : Problem{"node", std::string(node)
                                                               .append(" is ")
                                                               .append(state)
                                                               .append(" instead of ")
                                                               .append(expected)});
  }
  for (const auto& [node, state] : expected_.nodes) {
    if (!end.nodes.contains(node)) problems.push_back({"node", node + " is missing"});
  }
  const std::map<std::string, std::uint64_t> explained = explained_restarts(run);
  for (const auto& [name, expected] : expected_.roles) {
    if (!end.roles.contains(name) || explained.contains(name)) continue;
    const Role& role = end.roles.at(name);
    const bool is_left_behind = value_or_default(end.nodes, role.owner) == "Paused" &&
                                value_or_default(expected_.nodes, expected.owner) != "Paused";
    const bool has_stayed =
        moved_.contains(name) && role.owner == value_or_default(run.start.roles, name).owner;
    const bool is_misplaced = placed_.contains(name) && !has_died(run, expected.owner) &&
                              !has_asked_for(run, name, role.owner);
    if (role.state != expected.state) {
      problems.push_back(
          {"state", role_text(name) + " is " + role.state + " instead of " + expected.state});
    } else if (role.owner != expected.owner && is_left_behind) {
      problems.push_back(
          {"undrained", role_text(name) + " is still on the paused node " + role.owner});
    } else if (role.owner != expected.owner && (has_stayed || is_misplaced)) {
      problems.push_back(
          {"owner", role_text(name) + " is on " + role.owner + " instead of " + expected.owner});
    }
  }
  for (const auto& [kind, expected] : expected_.objects) {
    const std::map<std::string, Fields> found = value_or_default(end.objects, kind);
    if (!counted_kinds_.contains(kind)) {
      compare_objects(kind, expected, found, problems);
    } else if (found.size() != expected.size()) {
      problems.push_back({"number of " + kind,
                          "the cluster has " + counted(found.size(), "object") + " of the kind " +
                              kind + " instead of " + std::to_string(expected.size())});
    }
  }
  return problems;
}

// After a node has died, the command may rightly drain other nodes than in the baseline.
std::vector<Problem> Baseline::missed_drains(const Run& run) const {
  std::vector<Problem> problems;
  if (!run.deaths.empty()) return problems;
  const std::set<std::string> drained = drained_nodes(run, false);
  for (const std::string& node : drained_) {
    if (!drained.contains(node)) problems.push_back({"never drained", node + " was never drained"});
  }
  return problems;
}

// These are problems whatever the exit code is.
std::vector<Problem> Baseline::harm_to_vms(const Run& run) const {
  std::vector<Problem> problems;
  const std::map<std::string, std::uint64_t> explained = explained_restarts(run);
  for (const auto& [name, before] : run.start.roles) {
    if (!name.starts_with("vm/") || before.state != "Running" || !run.end->roles.contains(name))
      continue;
    const std::string& state = run.end->roles.at(name).state;
    if (boots_during(run, name) > boots_during(run_, name) + value_or_default(explained, name)) {
      problems.push_back(
          {"restarted", role_text(name) + " was restarted, which the fault does not explain"});
    } else if (state != "Running" && !stopped_.contains(name) && !explained.contains(name)) {
      problems.push_back(
          {"off", role_text(name) + " is " + state + ", which the fault does not explain"});
    }
  }
  return problems;
}

std::vector<Problem> Baseline::problems_of(const Run& run) const {
  if (const std::optional<Problem> fatal = fatal_problem(run)) return {*fatal};
  std::vector<Problem> problems = harm_to_vms(run);
  if (*run.program.exit == 0) {
    std::vector<Problem> undone = differences(run, *run.end);
    append_problems(undone, missed_drains(run));
    for (const Problem& problem : undone) {
      problems.push_back({problem.check, problem.text + ", and the command exited with 0"});
    }
  }
  const std::set<std::string> paused = most_paused_nodes(run);
  if (most_paused_ > 0 && paused.size() > most_paused_) {
    problems.push_back(
        {"overlap", boost::join(paused, " and ") +
                        " were paused at the same time, but the baseline pauses at most " +
                        counted(most_paused_, "node")});
  }
  append_problems(problems, run.failed_user_checks);
  return problems;
}

bool Baseline::needs_repair(const Run& run) const {
  return run.program.exit != 0 || !run.end || !differences(run, *run.end).empty();
}

std::vector<Problem> Baseline::problems_after_repair(const Run& run, const Run& again) const {
  std::vector<Problem> problems;
  if (const std::optional<Problem> fatal = fatal_problem(again)) {
    problems = {*fatal};
  } else if (*again.program.exit != 0) {
    problems = {{"exit", "the command exited with " + std::to_string(*again.program.exit)}};
  } else {
    problems = differences(run, *again.end);
    append_problems(problems, again.failed_user_checks);
  }
  for (Problem& problem : problems)
    problem = {"rerun " + problem.check, "in a second run without faults, " + problem.text};
  return problems;
}

}  // namespace failsim::cli::sweep
