// Writes the account of one live migration.
#include <algorithm>

#include "cluster/base/units.h"
#include "cluster/migration/precopy_policy.h"
#include "cluster/state/job_row.h"
#include "cluster/state/object_name.h"
#include "cluster/state/outages.h"
#include "cluster/vm/task_result.h"
#include "node/incident/phrases.h"
#include "node/incident/summary.h"

namespace failsim::incident {
namespace {

using Outcome = MigrationAccount::Outcome;

Result<const pb::Task*> find_job(const ClusterState& state, const std::string& which) {
  const Result<std::uint64_t> id = parse_count(which, 0, UINT64_MAX);
  const pb::Task* found = id ? state.task(id.value()) : nullptr;
  if (found != nullptr && found->has_job()) return found;
  const std::string vm = state.vm_name(which);
  found = nullptr;
  for (const auto& [number, task] : state.tasks()) {
    if (task->has_job() && (which.empty() || task->job().vm() == vm)) found = task.get();
  }
  if (found != nullptr) return found;
  if (!which.empty() && state.vm(vm) == nullptr) return id ? no_such_job(which) : no_such_vm(which);
  return Error{Code::kNotFound,
               which.empty() ? "No live migration is recorded."
                             : "No live migration of VM '" + vm + "' is recorded.",
               "'failsim explain incident' also shows refused migrations and other kinds of move."};
}

Outcome outcome_of_task(const pb::Task& task) {
  if (!task.complete())
    return waits_for_its_turn(task.job()) ? Outcome::kQueued : Outcome::kRunning;
  if (task.result() == number(VMTaskResult::kCancelled)) return Outcome::kCanceled;
  return task.result() == number(VMTaskResult::kSuccess) ? Outcome::kSucceeded : Outcome::kFailed;
}

// Returns the settings that decided the length of the wait or the phase that the event begins.
std::vector<Setting> settings_of_phase(const History& history, const pb::MigrationJob& job,
                                       const Record& event) {
  const std::int64_t time = event.wall_time_ns();
  const pb::MigrationParameters& given = job.parameters();
  if (reason_code(event) == Why::MIGRATION_LIMIT)
    return {history.setting("MaximumParallelMigrations", time)};
  if (is(event, "migration-failed") && given.timeout_ns() != 0 &&
      job.statistics().total_ns() >= given.timeout_ns()) {
    return {{"--timeout", span_text(given.timeout_ns())}};
  }
  const std::string phase = is(event, "migration-state") ? field(event, "to") : "";
  if (phase == "Setup" && job.setup_ns() != 0)
    return {{"MigrationSetupTime", span_text(job.setup_ns())}};
  if (phase == "Move") {
    if (given.blackout_ns() != 0) return {{"--blackout", span_text(given.blackout_ns())}};
    if (job.statistics().forced_switch() &&
        job.statistics().rounds() >= settings_of(given).max_rounds)
      return {{"--max-rounds", std::to_string(settings_of(given).max_rounds)}};
    return {{"--downtime-limit", span_text(settings_of(given).downtime_limit)}};
  }
  if (phase != "Data Transfer") return {};
  const ObjectName source{ObjectKind::kNode, history.state().names().node(job.source())};
  std::map<std::uint64_t, std::string> limits = {
      {given.bandwidth_bytes_per_second(), "--bandwidth"},
      {history.value(source, "MigrationBandwidthLimit", time).value_or(0),
       "MigrationBandwidthLimit"},
      {history.value({ObjectKind::kCluster, ""}, "MigrationLinkSpeed", time).value_or(0),
       "MigrationLinkSpeed"}};
  limits.erase(0);
  if (limits.empty()) return {};
  return {{limits.begin()->second, show_rate(limits.begin()->first)}};
}

void add_steps(MigrationAccount& account, const Inquiry& inquiry, const Job& job,
               const pb::MigrationJob& row) {
  const bool has_report = std::ranges::any_of(
      job.events, [](const Record* event) { return is(*event, "migration-failed"); });
  account.steps.push_back(
      {account.start_ns, account.start_ns,
       job.move != nullptr ? inquiry.sentence(*job.move) : job.origin->incident.cause.text});
  for (const Record* event : job.events) {
    const std::string to = field(*event, "to");
    if (is(*event, "task") || (has_report && (to == "Failure" || to == "Canceled"))) continue;
    const std::int64_t time = event->wall_time_ns();
    account.steps.push_back({time,
                             time,
                             inquiry.sentence(*event),
                             settings_of_phase(inquiry.history(), row, *event),
                             {event->object()},
                             {event->number()}});
  }
  if (job.failure != nullptr) account.cause = job.failure->incident.cause;
}

std::string headline_of(const MigrationAccount& account) {
  constexpr std::string_view kOutcomes[] = {"has been queued for ", "has been under way for ",
                                            "succeeded after ", "failed after ",
                                            "was canceled after "};
  return "The live migration of " + account.vm + " from " + account.source + " to " +
         account.target + " (job " + std::to_string(account.job) + ") " +
         std::string(kOutcomes[static_cast<std::size_t>(account.outcome)]) +
         span_text((account.end_ns != 0 ? account.end_ns : account.now_ns) - account.start_ns) +
         ".";
}

void add_summary(MigrationAccount& account, const pb::Task& task, bool is_recorded) {
  const pb::MigrationStatistics& statistics = task.job().statistics();
  std::vector<std::string>& summary = account.summary;
  if (account.steps.empty() && !task.error_message().empty())
    summary.push_back(task.error_message());
  if (statistics.bytes_sent() != 0) {
    summary.push_back(
        "The source node sent " + show_size(statistics.bytes_sent()) +
        (statistics.rounds() == 0 ? "" : " in " + counted(statistics.rounds(), "round")) + ".");
  }
  const bool has_restarted = task.job().restarted_elsewhere();
  const std::vector<Interruption>& affected = account.affected;
  if (affected.size() == 1 && affected.front().restarted && affected.front().end_ns != 0) {
    summary.push_back(account.vm + " lost its memory and was restarted after " +
                      (affected.front().is_estimate ? "up to " : "") + span_text(account.downtime) +
                      " of downtime.");
  } else {
    for (std::string& outcome : outcomes_of(affected, account.now_ns))
      summary.push_back(std::move(outcome));
  }
  if (account.affected.empty() && has_restarted)
    summary.emplace_back("The VM lost its memory and was restarted.");
  if (account.affected.empty() && account.downtime != 0) {
    summary.push_back("The downtime was " + span_text(account.downtime) + ".");
  } else if (account.affected.empty() && is_recorded && !has_restarted) {
    summary.emplace_back(task.complete() ? "The VM had no downtime."
                                         : "No downtime is recorded so far.");
  }
  if (!statistics.downtime_cause().empty())
    summary.push_back("The blackout exceeded its limit: " + statistics.downtime_cause() + ".");
}

}  // namespace

Result<MigrationAccount> migration_account_of(const Evidence& evidence, const std::string& which) {
  const Result<const pb::Task*> found = find_job(evidence.state, which);
  if (!found) return found.error();
  const pb::Task& task = *found.value();
  const pb::MigrationJob& row = task.job();
  MigrationAccount account;
  account.job = task.id();
  account.vm = row.vm();
  account.source = evidence.state.names().node(row.source());
  account.target = evidence.state.names().node(row.target());
  account.outcome = outcome_of_task(task);
  account.now_ns = present_of(evidence);
  account.start_ns = task.created_wall_ns();
  account.end_ns = task.ended_wall_ns();
  account.rounds.assign(row.rounds().begin(), row.rounds().end());
  account.headline = headline_of(account);

  Inquiry inquiry(evidence);
  const auto job = inquiry.jobs().find(task.id());
  const bool has_events = job != inquiry.jobs().end();
  if (has_events) add_steps(account, inquiry, job->second, row);
  if (!account.cause && account.outcome >= Outcome::kFailed)
    account.cause = Cause{.text = "The cause is unknown."};
  for (const Draft& draft : inquiry.drafts()) {
    bool is_involved = has_events && &draft == job->second.failure;
    for (const Interruption& one : draft.incident.affected) {
      // The failure of a node may end the job before the cluster records the VM's outage.
      const bool is_during = one.name == account.vm && !one.is_disconnection() &&
                             one.start_ns >= account.start_ns && one.start_ns <= account.end_ns &&
                             account.outcome == Outcome::kFailed;
      if (one.job != task.id() && !is_during) continue;
      account.affected.push_back(one);
      if (one.restarted || one.cause != pb::Outage::PAGE_WAIT)
        account.downtime += (one.end_ns != 0 ? one.end_ns : account.now_ns) - one.start_ns;
      is_involved = true;
    }
    // A fault that takes a node out may delay the migration without any outage.
    const std::int64_t struck = draft.incident.start_ns;
    is_involved = is_involved ||
                  (draft.suspect != nullptr && !draft.suspect->victims.empty() &&
                   struck >= account.start_ns && (account.end_ns == 0 || struck <= account.end_ns));
    if (is_involved && has_events && draft.suspect != nullptr && &draft != job->second.origin) {
      const std::int64_t time = std::max(draft.incident.start_ns, account.start_ns);
      account.steps.push_back({time, time, draft.incident.cause.text});
    }
  }
  std::ranges::stable_sort(account.steps, {}, &Step::time_ns);
  if (account.affected.empty())
    account.downtime = std::max(row.outages_ns(), row.statistics().downtime_ns());
  add_summary(account, task, row.started_wall_ns() != 0);
  account.notes = limits_of(evidence, inquiry.history(), account.start_ns);
  if (!account.rounds.empty() && account.rounds.size() < row.statistics().rounds()) {
    account.notes.push_back("The cluster has the details of only " +
                            std::to_string(account.rounds.size()) + " of the " +
                            counted(row.statistics().rounds(), "round") + ".");
  }
  return account;
}

}  // namespace failsim::incident
