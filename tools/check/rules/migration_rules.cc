#include "tools/check/rules/migration_rules.h"

#include <charconv>

#include "cluster/migration/migration_state.h"
#include "cluster/vm/task_result.h"

namespace failsim::history {

void MigrationRules::restarted(NodeId replica) {
  ownership_.restarted(replica);
  jobs_.restarted(replica);
  migration_ends_.restarted(replica);
}

void MigrationRules::take(const EventApplied& fact) {
  note_writer(fact.node, *fact.event);
  if (standing_.is_first_seen) event_first_seen(*fact.event);
}

// Who wrote MigrationState last, as far as this replica has applied.
void MigrationRules::note_writer(NodeId replica, const pb::EventRecord& event) {
  if (!is_event(event.kind(), "migration-state")) return;
  const std::pair key(replica, vm_of(event));
  if (event_field(event, "job_id").number() == 0) {
    written_by_client_.insert(key);
  } else {
    written_by_client_.erase(key);
  }
}

void MigrationRules::event_first_seen(const pb::EventRecord& event) {
  if (is_event(event.kind(), "vm-deleted")) migration_edges_.deleted(vm_of(event));
  const bool is_of_job = is_event(event.kind(), "job-state");
  if (is_of_job || is_event(event.kind(), "migration-state")) state_changed(event, is_of_job);
  slots_changed(event);
}

void MigrationRules::state_changed(const pb::EventRecord& event, bool is_of_job) {
  if (!has_fields(event, {"vm", "from", "to", "job_id"})) {
    return standing_.findings.add("S22",
                                  "event " + std::to_string(event.number()) +
                                      " is about a migration, but lacks its job or its states");
  }
  const std::uint64_t job = event_field(event, "job_id").number();
  const std::uint32_t from = event_field(event, "from").named().value();
  const std::uint32_t to = event_field(event, "to").named().value();
  if (is_of_job) return jobs_.stepped(job, from, to, standing_.findings);
  migration_edges_.changed(event_field(event, "vm").text(), from, to, job, standing_.findings);
}

// The limit, a migration that begins, and one that has ended.
void MigrationRules::slots_changed(const pb::EventRecord& event) {
  if (is_event(event.kind(), "task")) slots_.ended(event_field(event, "task").number());
  if (is_event(event.kind(), "migration-state")) {
    const std::uint64_t job = event_field(event, "job_id").number();
    const bool is_setup = event_field(event, "to").named().value() ==
                          static_cast<std::uint32_t>(MigrationState::kSetup);
    if (is_setup && job != 0) slots_.begins(job, standing_.findings);
  }
  const bool is_limit = is_event(event.kind(), "property") && event.object() == "cluster" &&
                        event_field(event, "name").text() == "MaximumParallelMigrations";
  if (!is_limit) return;
  std::uint32_t most = 0;
  const std::string& digits = event_field(event, "value").text();
  std::from_chars(digits.data(), digits.data() + digits.size(), most);
  slots_.limit(most);
}

void MigrationRules::take(const TaskRow& fact) {
  const pb::Task& task = *fact.task;
  slots_.row(task, standing_.findings);
  sent_.row(task, standing_.findings);
  jobs_.task_row(fact.node, task, standing_.findings);
  migration_ends_.ended(fact.node, task);
  if (!task.complete() || !task.has_job()) return;
  const bool is_canceled = task.result() == static_cast<std::uint32_t>(VMTaskResult::kCancelled);
  cancels_.ended(task.id(), is_canceled, standing_.findings);
  const bool has_moved = task.job().phase() == 0 && task.error() == 0;
  if (!has_moved) return;
  rounds_.reported(task.id(), task.job().statistics().forced_switch(), standing_.findings);
}

void MigrationRules::take(const VmRow& fact) {
  ownership_.row(fact.node, *fact.vm, standing_.findings);
  migration_ends_.vm_row(fact.node, *fact.vm, standing_.findings);
  // After Complete the job only waits for the target's word: the property has left Move already.
  const bool is_completing =
      fact.job != nullptr && fact.job->job().phase() == 0 && !fact.job->complete();
  if (is_completing) return;
  jobs_.vm_row(*fact.vm, fact.job.get(), fact.migration_state,
               written_by_client_.contains(std::pair(fact.node, fact.vm->name())),
               standing_.findings);
}

void MigrationRules::take(const RoundEnded& fact) {
  sent_.round_ended(fact.job, fact.attempt, fact.round);
  if (fact.is_decided) return;
  rounds_.ended(
      {fact.vm, fact.job, fact.round, fact.max_rounds, fact.decision == PrecopyDecision::kContinue,
       fact.decision == PrecopyDecision::kSwitchForced},
      standing_.findings);
}

}  // namespace failsim::history
