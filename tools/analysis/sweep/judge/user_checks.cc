#include "tools/analysis/sweep/judge/user_checks.h"

#include <algorithm>

#include "tools/scenario/condition.h"

namespace failsim::cli::sweep::checks {
namespace {

// On real processes, a condition is sampled, so its violation is seen this much later.
constexpr Duration kSamplingDelay = 250 * kMillisecond;

// Returns the times at which a fault changed the cluster, or the cluster reacted to one.
std::set<std::int64_t> times_of_fault_effects(const RunHistory& history) {
  std::set<std::int64_t> times;
  for (const PerformedFault& fault : history.run.faults) {
    if (fault.request.empty() && fault.effect != FaultEffect::kRunsTwice)
      times.insert({fault.from_ns, fault.until_ns});
  }
  const auto& events = history.cluster.state().events();
  for (const incident::Incident& incident : history.account.incidents) {
    if (incident.cause.kind != incident::Cause::Kind::kFault) continue;
    if (!history.lost_nodes.empty()) times.insert(history.cluster.plain_time(incident.start_ns));
    for (const incident::Interruption& one : incident.affected)
      times.insert(history.cluster.plain_time(one.start_ns));
    for (const incident::Step& step : incident.steps) {
      for (const std::uint64_t number : step.events)
        times.insert(history.time_of(*events.find(number)->second));
    }
  }
  times.erase(0);
  return times;
}

// Returns true if a fault still keeps this node, or with kEveryObject anything, out of service.
bool has_lasting_fault(const Run& run, const std::string& node) {
  return std::ranges::any_of(run.faults, [&node](const PerformedFault& fault) {
    using enum PerformedFault::Effect;
    const bool degrades =
        fault.effect == kKeepsNodeDown || (fault.request.empty() && fault.effect != kRunsTwice);
    return degrades && fault.until_ns == 0 &&
           (node == scenario::kEveryObject ||
            (!fault.strikes_objects() && std::ranges::count(fault.nodes, node) != 0));
  });
}

// Most faults are healed by the end, but their failovers and events stay.
bool is_changed_by_fault(const scenario::Operand& operand, const RunHistory& history) {
  if (history.has_object_fault() && (operand.subject != "node" || operand.field != "state"))
    return true;
  const bool is_of_role = operand.subject == "vm" || operand.subject == "group";
  const bool is_of_health = operand.subject == "cluster" || operand.subject == "volume" ||
                            (is_of_role && operand.field.starts_with("owner"));
  if (is_of_health && has_lasting_fault(history.run, scenario::kEveryObject)) return true;
  if (operand.subject == "node" &&
      has_lasting_fault(history.run, history.run.start.cluster.names().canonical(operand.object)))
    return true;
  if (history.lost_nodes.empty()) return false;
  if (operand.subject == "event" || operand.field == "leader") return true;
  if (history.has_fault(FaultEffect::kPausesNode) &&
      operand.field.starts_with(is_of_role ? "owner" : "vms"))
    return true;
  if (operand.subject == "node")
    return operand.field.starts_with("vms") && !history.struck_roles.empty();
  return is_of_role && std::ranges::any_of(history.struck_roles, [&](const std::string& role) {
           if (operand.object != scenario::kEveryObject && operand.object != role) return false;
           return operand.field.starts_with("owner") || operand.field == "boots" ||
                  history.last_accepted(about(role)) == nullptr;
         });
}

}  // namespace

// A violation belongs to whichever acted last before it: the fault or the program.
std::vector<Problem> own_violations(const RunHistory& history) {
  const Run& run = history.run;
  const std::set<std::int64_t> effects = times_of_fault_effects(history);
  std::vector<Problem> problems;
  for (const Violation& violation : run.violations) {
    const std::string check = "always " + violation.condition;
    if (std::ranges::count(problems, check, &Problem::check) != 0) continue;
    const std::int64_t time = violation.time_ns;
    const Sent* sent = history.last_accepted({}, time);
    if (const auto later = effects.upper_bound(time); later != effects.begin()) {
      const std::int64_t effect = *std::prev(later);
      const bool may_be_late =
          !run.program.is_time_exact && effect > run.began_ns && time - effect < kSamplingDelay;
      if (sent == nullptr || sent->request->time_ns <= effect || may_be_late) continue;
    }
    if (!history.was_surprised(sent, time))
      problems.push_back(
          problem_at(sent, check, "`" + violation.condition + "` was not always true"));
  }
  return problems;
}

std::vector<Problem> own_failed_checks(const RunHistory& history) {
  constexpr std::string_view kExpect = "expect ";
  std::vector<Problem> problems = history.run.failed_user_checks;
  std::erase_if(problems, [&](const Problem& problem) {
    // Nobody knows what a command of --check looks at.
    if (!problem.check.starts_with(kExpect))
      return has_lasting_fault(history.run, scenario::kEveryObject);
    const Result<scenario::Condition> condition = scenario::parse_condition(
        problem.check.substr(kExpect.size()), nullptr, history.run.start.cluster.names());
    return std::ranges::any_of(operands_of(condition.value()), [&](const auto* operand) {
      return is_changed_by_fault(*operand, history);
    });
  });
  return problems;
}

}  // namespace failsim::cli::sweep::checks
