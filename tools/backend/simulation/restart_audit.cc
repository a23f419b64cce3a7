#include "tools/backend/simulation/restart_audit.h"

#include <algorithm>

#include "cluster/event/event_record.h"
#include "cluster/migration/migration_state.h"
#include "cluster/vm/task_result.h"
#include "tools/backend/simulation/guest_runner.h"
#include "tools/backend/simulation/world.h"

namespace failsim::sim {
namespace {

bool has_later_request(const ClusterState& state, const pb::Task& migration) {
  const std::string& vm = migration.job().vm();
  return std::ranges::any_of(state.tasks(), [&](const auto& row) {
    const pb::Task& task = *row.second;
    return task.id() > migration.id() && !task.has_job() &&
           (task.object() == "vm/" + vm || task.object() == "group/" + vm);
  });
}

std::string migration_text(const pb::Task& task) {
  return "migration " + std::to_string(task.id()) + " of VM " + task.job().vm();
}

}  // namespace

Term RestartAudit::leading_term() const {
  const NodeId leader = world_.leader(World::Leads::kReady);
  return leader == kNoNode ? 0 : world_.member(leader).log().term();
}

void RestartAudit::guest_began(const std::string& guest, std::uint64_t boot_id, const Host& host) {
  std::shared_ptr<Boot>& newest = boots_[guest];
  if (newest != nullptr && boot_id < newest->id) return;  // The host has outdated orders.
  if (newest != nullptr && boot_id > newest->id) {
    newest->successor = boot_id;
    if (std::optional<Loss>& loss = newest->loss) {
      loss->was_reported = !loss->was_frozen && loss->service == host.process();
      if (loss->term != 0 && loss->term == leading_term())
        loss->silent_since = std::max(loss->at, world_.last_arrival_from(loss->service.node));
    }
    newest = nullptr;
  }
  if (newest == nullptr) newest = std::make_shared<Boot>(Boot{guest, boot_id});
  ++newest->copies;
  newest->loss.reset();
}

void RestartAudit::guest_ended(const std::string& guest, std::uint64_t boot_id, const Host& host) {
  const std::shared_ptr<Boot>& boot = boots_.at(guest);
  if (boot->id != boot_id || --boot->copies > 0) return;
  const bool has_migration = boot.use_count() > 1;
  const Process* process = world_.process(host.self());
  // The search for the leader is too slow for every guest of a large cluster.
  boot->loss = Loss{world_.now(), host.process(), process != nullptr && process->is_held(),
                    has_migration ? leading_term() : 0};
}

void RestartAudit::event_applied(const ClusterState& state, std::uint64_t number) {
  if (number <= last_event_ || !state.events().contains(number)) return;
  last_event_ = number;
  const pb::EventRecord& event = *state.events().at(number);
  if (!is_event(event.kind(), "migration-state") ||
      migration_state_of(event_field(event, "to").named().value()) != MigrationState::kSetup) {
    return;
  }
  const TaskId job = event_field(event, "job_id").number();
  const auto boot = boots_.find(guest_name_of(state, vm_of(event)));
  if (job != 0 && boot != boots_.end()) migrations_.emplace(job, boot->second);
}

void RestartAudit::sample() {
  if (migrations_.empty()) return;
  const NodeId leader = world_.leader(World::Leads::kReady);
  if (leader == kNoNode) return;
  const ClusterState& state = world_.member(leader).state();
  // After a forced quorum, the numbers of tasks and boots may be used a second time.
  if (state.cluster().recovery_epoch() != world_.bootstrap().recovery_epoch()) {
    return migrations_.clear();
  }
  std::erase_if(migrations_, [&](const auto& migration) {
    const pb::Task* task = state.task(migration.first);
    if (task == nullptr) return migration.first <= state.cluster().last_task();
    return task->complete() && check(state, *task, *migration.second);
  });
}

bool RestartAudit::check(const ClusterState& state, const pb::Task& task, const Boot& boot) {
  const pb::Vm* vm = state.vm_of_guest(boot.guest);
  if (vm == nullptr || task.result() == number(VMTaskResult::kSuccess)) return true;
  if (task.job().restarted_elsewhere()) return check_reported_restart(task, boot);
  const bool has_survived = !boot.loss;
  if (!has_survived && (boot.successor == 0 || vm->boot_id() < boot.successor)) return false;
  const bool is_hidden = !has_survived && must_report_restart(state, task, boot);
  world_.checker().expect("S40", !is_hidden,
                          is_hidden ? migration_text(task) +
                                          " reports no restart, but the guest was lost before "
                                          "its end and has booted again"
                                    : "");
  return true;
}

// A node that has not applied the end of the migration may still execute the guest.
bool RestartAudit::check_reported_restart(const pb::Task& task, const Boot& boot) {
  const bool is_invented = std::ranges::any_of(world_.nodes(), [&](NodeId node) {
    Process* process = world_.process(node);
    if (process == nullptr || process->is_held()) return false;
    const pb::Task* known = process->member().state().task(task.id());
    const GuestRunner* runner = process->host().runner(boot.guest);
    return known != nullptr && known->job().restarted_elsewhere() && runner != nullptr &&
           runner->is_executing() && runner->guest()->device().boot_id == boot.id;
  });
  world_.checker().expect(
      "S40", !is_invented,
      is_invented ? migration_text(task) + " reports a restart, but the guest kept running" : "");
  return is_invented || boot.copies == 0 || boot.successor != 0;
}

bool RestartAudit::must_report_restart(const ClusterState& state, const pb::Task& task,
                                       const Boot& boot) const {
  if (!boot.loss || !are_clocks_exact_ || state.vm_of_guest(boot.guest)->is_unclustered() ||
      has_later_request(state, task)) {
    return false;
  }
  const Time ended = world_.now() - (world_.wall_time() - task.job().ended_wall_ns());
  return boot.loss->was_reported ? boot.loss->at < ended
                                 : boot.loss->silent_since < ended - state.detection_time();
}

}  // namespace failsim::sim
