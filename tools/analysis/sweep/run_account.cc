#include "tools/analysis/sweep/run_account.h"

#include <algorithm>

#include <boost/algorithm/string/join.hpp>

#include "cluster/base/unicode.h"
#include "node/incident/phrases.h"

namespace failsim::cli::sweep {
namespace {

bool is_among(const std::vector<std::string>& names, const std::string& name) {
  return std::ranges::any_of(names, [&name](const std::string& one) {
    return failsim::folded(one) == failsim::folded(name);
  });
}

// A node appends "+2" to the client of a request that it submits a second time.
bool is_id_of(const Request& request, std::string id) {
  if (const std::size_t mark = id.find('+'); mark != std::string::npos)
    id.erase(mark, id.rfind(':') - mark);
  return !id.empty() && id == request.id;
}

// The incident of a stop can begin earlier, with the node's drain, or later, after a delay.
const Request* stop_behind(const incident::Incident& incident, std::int64_t time_ns,
                           const Run& run) {
  const Duration length =
      (incident.end_ns != 0 ? incident.end_ns : present_of(*run.evidence)) - incident.start_ns;
  const Request* found = nullptr;
  for (const Request& action : run.power_actions) {
    if (action.time_ns > time_ns + length) break;
    if (action.operation == "startNode" || action.status / 100 == 4 ||
        !is_among(incident.cause.stopped_nodes, action.node))
      continue;
    found = &action;
    if (action.answered_ns >= time_ns) break;
  }
  return found;
}

// A WMI method has no Request-Id. Then a request that was being served at `time_ns` is preferred,
// and next the latest for the same object.
const Request* request_behind(const incident::Incident& incident, std::int64_t time_ns,
                              const Run& run) {
  const incident::Cause& cause = incident.cause;
  if (const Request* stop = stop_behind(incident, time_ns, run)) return stop;
  for (const Request& request : run.changes) {
    if (is_id_of(request, cause.request_id)) return &request;
  }
  const std::string object = cause.object.substr(cause.object.find('/') + 1);
  const Request* best = nullptr;
  std::tuple<bool, bool, std::int64_t> best_rank;
  for (const auto* requests : {&run.changes, &run.power_actions}) {
    for (const Request& request : *requests) {
      if (request.time_ns > time_ns || request.status / 100 == 4) continue;
      const bool is_being_served = request.answered_ns >= time_ns;
      const bool is_named = is_among(request.objects, object);
      const std::tuple rank(is_being_served, is_named, request.time_ns);
      if ((!is_being_served && !is_named) || (best != nullptr && rank < best_rank)) continue;
      best = &request;
      best_rank = rank;
    }
  }
  return best;
}

// Returns "Patch.ps1:12, Restart-Computer", or "node kill HV02".
std::string place_of_cause(const Request& request) {
  const Origin& origin = request.origin;
  const std::string& what = origin.cmdlet.empty() ? request.title : origin.cmdlet;
  if (origin.script.empty()) return what;
  return origin.script.substr(origin.script.find_last_of("/\\") + 1) + ":" +
         std::to_string(origin.line) + ", " + what;
}

incident::Account account_with_requests(const Run& run, const incident::Evidence& evidence) {
  // The times of an account include `time advance`.
  const std::int64_t advanced = run.start.cluster.cluster().passed_ns();
  const std::int64_t began = run.began_ns + advanced;
  incident::Account account = incident::account_of(evidence, began, began);
  for (incident::Incident& incident : account.incidents) {
    incident::Cause& cause = incident.cause;
    const bool is_requested =
        cause.kind == incident::Cause::Kind::kOperator || !cause.stopped_nodes.empty();
    if (incident.start_ns < began || !is_requested) continue;
    if (const Request* request = request_behind(incident, incident.start_ns - advanced, run))
      cause.text += " [" + as_one_line(place_of_cause(*request)) + "]";
  }
  return account;
}

void withdraw_all_clear(incident::Account& account) {
  if (account.is_all_clear) account.outlook.clear();
  account.is_all_clear = false;
}

// The account ends when the cluster is idle, which can be long after the program.
void add_state_at_exit(const Run& run, incident::Account& account) {
  if (!run.evidence_at_exit) return;
  const incident::Account at_exit = account_with_requests(run, *run.evidence_at_exit);
  if (at_exit.is_all_clear || at_exit.headline() == account.headline()) return;
  account.findings = "When the program ended: " + at_exit.headline() + " After another " +
                     incident::span_text(account.now_ns - at_exit.now_ns) + ": " + account.findings;
}

bool adds_to_account(const incident::Incident& later, const incident::Account& before) {
  return std::ranges::none_of(before.incidents, [&later](const incident::Incident& known) {
    return known.start_ns == later.start_ns && known.cause.kind == later.cause.kind &&
           known.affected.size() >= later.affected.size() && known.failed_jobs == later.failed_jobs;
  });
}

}  // namespace

incident::Account account_of_run(const Run& run) {
  incident::Account account = account_with_requests(run, *run.evidence);
  if (run.healed_faults.empty()) {
    add_state_at_exit(run, account);
  } else {
    withdraw_all_clear(account);
    account.findings = healing_sentence(run) + " Afterwards: " + account.findings;
  }
  return account;
}

std::optional<incident::Account> account_before_healing(const Run& run) {
  if (run.healed_faults.empty() || !run.evidence_at_exit || !run.evidence) return std::nullopt;
  incident::Account account = account_with_requests(run, *run.evidence_at_exit);
  withdraw_all_clear(account);
  return account;
}

incident::Account account_after_healing(const Run& run, const incident::Account& before) {
  incident::Account account = account_of_run(run);
  std::erase_if(account.incidents,
                [&before](const incident::Incident& one) { return !adds_to_account(one, before); });
  std::erase_if(account.notes, [&before](const std::string& note) {
    return std::ranges::count(before.notes, note) != 0;
  });
  return account;
}

std::string healing_sentence(const Run& run) {
  return "After the program had ended, failsim healed `" +
         as_one_line(boost::join(run.healed_faults, "` and `")) + "` in order to check its work.";
}

}  // namespace failsim::cli::sweep
