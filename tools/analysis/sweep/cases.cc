#include "tools/analysis/sweep/cases.h"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

namespace failsim::cli::sweep {
namespace {

constexpr std::array<SweepFault, 12> kSweepFaults = {{
    {"refused", Action::kRefuse, ""},
    {"answer-lost", Action::kLoseAnswer, ""},
    {"answer-slow", Action::kDelayAnswer, ""},
    {"migration-fails", Action::kFailMigrations, ""},
    {"migration-canceled", Action::kCancelMigration, ""},
    {"source-dies-before", Action::kKillBefore, "source"},
    {"source-dies-during", Action::kKillDuring, "source"},
    {"target-dies-before", Action::kKillBefore, "target"},
    {"target-dies-during", Action::kKillDuring, "target"},
    {"leader-dies-before", Action::kKillBefore, "leader"},
    {"leader-dies-during", Action::kKillDuring, "leader"},
    {"quorum-lost", Action::kLoseQuorum, ""},
}};

// The nodes and the VM that a request affected. A field is empty if there is none.
struct Affected {
  std::string source;  // the node that a role left, or else the node on which the request acted
  std::string target;
  std::string vm;
};

Affected affected_by(std::span<const json::object> events) {
  Affected affected;
  for (const json::object& event : events) {
    const std::string kind = text_in(event, "kind");
    if (affected.vm.empty() && kind == "migration-state" && enum_name_in(event, "to") == "Setup") {
      affected = {text_in(event, "node"), "", text_in(event, "vm")};
    }
    const bool is_move = (kind == "owner" || kind == "group-owner") &&
                         enum_name_in(event, "state_change_reason") == "Move";
    if (is_move && affected.target.empty() &&
        (affected.vm.empty() || affected.vm == text_in(event, "vm"))) {
      affected.source = text_in(event, "from");
      affected.target = text_in(event, "to");
    }
    if (affected.source.empty() && !kind.starts_with("fault-"))
      affected.source = text_in(event, "node");
  }
  return affected;
}

// Returns an empty name if there is no such node, or if another fault already kills it.
std::string victim_of(const SweepFault& fault, const Affected& affected, const Request& request) {
  if (fault.side == "source") return affected.source;
  if (fault.side == "target") return affected.target;
  const bool is_covered = request.leader == affected.source || request.leader == affected.target;
  return is_covered ? "" : request.leader;
}

bool matters(const Step& step, const Run& run) {
  switch (step.fault->action) {
    case Action::kKillBefore:
    case Action::kKillDuring:
      return !step.node.empty();
    case Action::kFailMigrations:
    case Action::kCancelMigration:
      return !step.vm.empty();
    case Action::kLoseQuorum:
      return run.start.nodes.size() > 1;
    default:
      return true;
  }
}

std::string clause_of(const Step& step) {
  const std::string request =
      "request " + std::to_string(step.number) + " (" + step.request.title + ")";
  const std::string victim = "the " + std::string(step.fault->side) + " " + step.node;
  switch (step.fault->action) {
    case Action::kRefuse:
      return request + " is refused";
    case Action::kLoseAnswer:
      return request + " is performed but its answer is lost";
    case Action::kDelayAnswer:
      return "the answer to " + request + " is slow";
    case Action::kKillBefore:
      return victim + " dies before " + request;
    case Action::kKillDuring:
      return victim + " dies during " + request;
    case Action::kFailMigrations:
      return "the live migration of " + step.vm + " fails during " + request;
    case Action::kCancelMigration:
      return "the live migration of " + step.vm + " is canceled during " + request;
    case Action::kLoseQuorum:
      break;
  }
  return "quorum is lost before " + request;
}

}  // namespace

std::span<const SweepFault> sweep_faults() {
  return kSweepFaults;
}

std::string name_of(const Case& faults) {
  std::string name;
  for (const Step& step : faults) {
    name.append(name.empty() ? "" : "+")
        .append(step.request.name)
        .append(":")
        .append(step.fault->name);
  }
  return name;
}

std::string sentence_of(const Case& faults) {
  std::string sentence;
  for (const Step& step : faults)
    sentence += (sentence.empty() ? "when " : ", and then ") + clause_of(step);
  return sentence;
}

bool is_named(const Step& step, const std::string& typed) {
  const std::string fault = ":" + std::string(step.fault->name);
  return typed == step.request.name + fault || typed == std::to_string(step.number) + fault;
}

std::span<const json::object> events_of_change(const Run& run, std::size_t index) {
  const auto first_after = [&run](std::size_t change) {
    if (change == run.changes.size()) return run.events.end();
    return std::ranges::partition_point(run.events, [&](const json::object& event) {
      return number_in(event, "number") <= run.changes[change].last_event;
    });
  };
  // Concurrent requests can arrive at nodes that have applied different entries.
  return {first_after(index), std::max(first_after(index), first_after(index + 1))};
}

std::vector<Case> cases_after(const Case& faults, const Run& run) {
  std::vector<Case> cases;
  for (std::size_t index = run.changes_until_fault; index < run.changes.size(); ++index) {
    const Request& request = run.changes[index];
    const Affected affected = affected_by(events_of_change(run, index));
    for (const SweepFault& fault : kSweepFaults) {
      Step step{&fault, index + 1, request,
                fault.side.empty() ? "" : victim_of(fault, affected, request), affected.vm};
      if (matters(step, run)) cases.emplace_back(faults).push_back(std::move(step));
    }
  }
  return cases;
}

void sort_most_different_first(std::vector<Case>& cases) {
  using Rank = std::tuple<std::size_t, std::size_t, std::size_t, std::size_t>;
  std::map<std::string, std::size_t> operations;  // numbered in the order of their first use
  std::map<std::pair<std::size_t, std::size_t>, std::size_t> seen;
  std::map<Rank, Case> ranked;
  for (Case& one : cases) {
    const Step& step = one.back();
    const std::size_t operation =
        operations.emplace(step.request.operation, operations.size()).first->second;
    const auto fault = static_cast<std::size_t>(step.fault - kSweepFaults.data());
    const std::size_t diagonal =
        (fault + kSweepFaults.size() - operation % kSweepFaults.size()) % kSweepFaults.size();
    ranked.emplace(Rank{seen[{operation, fault}]++, diagonal, operation, fault}, std::move(one));
  }
  cases.clear();
  for (auto& [rank, one] : ranked) cases.push_back(std::move(one));
}

}  // namespace failsim::cli::sweep
