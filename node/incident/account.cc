#include "node/incident/account.h"

#include <algorithm>
#include <utility>

#include "cluster/state/outages.h"
#include "node/incident/phrases.h"
#include "node/incident/summary.h"

namespace failsim::incident {
namespace {

std::string vms_and_roles(const std::set<std::pair<bool, std::string>>& roles) {
  const auto vms = static_cast<std::size_t>(
      std::ranges::count_if(roles, [](const auto& role) { return role.first; }));
  if (vms == roles.size()) return counted(vms, "VM");
  return vms == 0 ? counted(roles.size(), "role")
                  : counted(vms, "VM") + " and " + counted(roles.size() - vms, "other role");
}

void conclude(Account& account, const Evidence& evidence) {
  std::size_t harmful = 0;
  std::size_t others = 0;
  std::size_t open = 0;
  std::set<std::pair<bool, std::string>> interrupted;
  std::set<std::pair<bool, std::string>> down;
  std::size_t unmonitored = 0;
  for (const Incident& incident : account.incidents) {
    if (incident.end_ns == 0) ++open;
    if (incident.impact == Incident::Impact::kPlanned) continue;
    const bool has_outages =
        incident.impact >= Incident::Impact::kOutage && !incident.affected.empty();
    ++(has_outages ? harmful : others);
    if (!has_outages) continue;
    for (const Interruption& one : incident.affected) {
      interrupted.emplace(one.is_vm, one.name);
      if (one.why_still_down == kMayStillRun) {
        ++unmonitored;
      } else if (one.is_still_down()) {
        down.emplace(one.is_vm, one.name);
      }
    }
  }
  const auto problems = static_cast<std::size_t>(
      std::ranges::count_if(account.problems, [](const diagnosis::Problem& problem) {
        return reason_of(problem.reason).severity != diagnosis::Severity::kInfo;
      }));
  account.is_all_clear = evidence.condition == Condition::kRunning && !evidence.may_be_stale &&
                         (open == 0 || evidence.mistakes.has(Mistake::kClearOpenIncident)) &&
                         problems == 0;
  std::string& text = account.findings;
  if (evidence.condition == Condition::kNoQuorum) text = "The cluster has no quorum. ";
  if (evidence.condition == Condition::kStopped) text = "The cluster is stopped. ";
  if (harmful != 0) {
    text += counted(harmful, "incident") +
            (unmonitored == 0 ? " interrupted " : " may have interrupted ") +
            vms_and_roles(interrupted) + ".";
  } else {
    text += others != 0
                ? counted(others, "incident") + " occurred, and no unplanned outage is recorded."
            : account.since_ns != 0 ? "No incident is recorded in this period."
                                    : "No incident is recorded.";
  }
  std::string& outlook = account.outlook;
  if (!down.empty()) {
    outlook = vms_and_roles(down) + (down.size() == 1 ? " has" : " have") + " not recovered.";
  } else if (problems != 0) {
    outlook = counted(problems, "problem") + (problems == 1 ? " remains." : " remain.");
  } else if (account.is_all_clear) {
    outlook = "Nothing is wrong now.";
  } else if (open != 0 && evidence.condition == Condition::kRunning) {
    outlook = "A fault or an operation is still active.";
  }
}

}  // namespace

std::int64_t present_of(const Evidence& evidence) {
  const pb::Cluster& cluster = evidence.state.cluster();
  return std::max(evidence.now_ns, cluster.wall_ns()) + cluster.passed_ns();
}

std::vector<std::string> faults_beyond_state(const Evidence& evidence) {
  const History history(evidence.state);
  const auto is_down = [&evidence](const auto& victim) {
    const pb::Node* node = evidence.state.node(victim.first);
    return node == nullptr || node->state() != pb::NODE_UP;
  };
  std::vector<std::string> sentences;
  for (const Suspect& suspect : suspects_of(evidence, history)) {
    if (suspect.end <= evidence.now_ns || suspect.stops_cluster) continue;
    const bool is_shown = !suspect.repeats() && !suspect.victims.empty() &&
                          suspect.harm != Harm::kStallsVolume &&
                          std::ranges::all_of(suspect.victims, is_down);
    if (!is_shown) sentences.push_back(suspect.cause.text);
  }
  return sentences;
}

Account account_of(const Evidence& evidence, std::int64_t since_ns, std::int64_t program_since_ns) {
  Account account;
  account.cluster = evidence.state.cluster().name();
  account.condition = evidence.condition;
  account.now_ns = present_of(evidence);
  account.since_ns = since_ns;
  account.problems =
      diagnosis::diagnose(evidence.state, {.clock_ns = evidence.now_ns,
                                           .view = evidence.view ? &*evidence.view : nullptr,
                                           .programs = problems_of(evidence.programs)});
  std::map<std::string, std::string> worst_causes;
  for (const diagnosis::Problem& problem : account.problems)
    worst_causes.emplace(problem.group, problem.cause);

  Inquiry inquiry(evidence, program_since_ns);
  for (Draft& draft : inquiry.drafts()) {
    for (Interruption& one : draft.incident.affected) {
      if (one.end_ns == 0 && one.why_still_down.empty())
        one.why_still_down = worst_causes[one.name];
    }
    Incident incident = finish(std::move(draft), inquiry.history(), account.now_ns);
    if (incident.end_ns == 0 || incident.end_ns >= since_ns)
      account.incidents.push_back(std::move(incident));
  }
  std::ranges::stable_sort(account.incidents, {}, &Incident::start_ns);
  account.notes = limits_of(evidence, inquiry.history(), since_ns);
  std::vector<std::string> unwatched;
  for (const ProgramStatus& program : evidence.programs) {
    if (!program.has_healthcheck && program.state != ProgramStatus::State::kEnded)
      unwatched.push_back(program.vm);
  }
  if (!unwatched.empty()) {
    account.notes.push_back("failsim did not look at the service in " + first_few(unwatched) +
                            ", because `guest run` has no --healthcheck.");
  }
  conclude(account, evidence);
  return account;
}

std::string kind_of(const Interruption& one) {
  if (one.cause) return std::string(kOutageCauseNames[*one.cause]);
  return one.is_vm ? "Disconnected" : "Offline";
}

}  // namespace failsim::incident
