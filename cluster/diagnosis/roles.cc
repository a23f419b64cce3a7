// Diagnoses groups, with their VMs, migrations and resources.
#include <algorithm>
#include <ranges>
#include <utility>

#include "cluster/diagnosis/examination.h"
#include "cluster/event/event_record.h"
#include "cluster/state/affinity.h"
#include "cluster/state/job_row.h"
#include "cluster/state/leases.h"
#include "cluster/state/links.h"
#include "cluster/state/outages.h"
#include "cluster/state/placement_filters.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/storage_silence.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_row.h"

namespace failsim::diagnosis {
namespace {

// Returns true if a filter rules out every node. Any other wait ends by itself.
bool has_no_node(const planner::Wait& wait) {
  return std::ranges::count(planner::filters(), wait.rule, &planner::Filter::label) != 0;
}

ReasonId reason_of_wait(const planner::Wait& wait) {
  if (wait.rule == planner::filter_of(planner::FilterId::kMemory).label)
    return ReasonId::kVmNeedsMemory;
  return has_no_node(wait) ? ReasonId::kVmStranded : ReasonId::kVmWaiting;
}

bool restarts_after_failure(const pb::Vm& vm) {
  const pb::Outage* outage = open_outage(vm);
  return outage != nullptr && is_starting(vm) && outage->cause() != pb::Outage::RESTART &&
         outage->cause() != pb::Outage::OFFLINE_MOVE;
}

bool lacks_volume(const ClusterState& state, const pb::Vm& vm) {
  return is_paused_by_isolation(state, vm) || (holds_memory(vm) && !has_usable_volumes(state, vm));
}

// A guest that is still starting, or is arriving, has no measured wait. Its node's report counts.
bool waits_for_disk(const ClusterState& state, const pb::Vm& vm) {
  if (!owner_lives(state, vm)) return false;
  const pb::Outage* wait = open_wait(vm);
  return (wait != nullptr && wait->cause() == pb::Outage::STORAGE) ||
         (vm.want() == pb::GUEST_RUNNING && is_storage_silent(*state.node(vm.owner())));
}

}  // namespace

bool is_paused_critical(const ClusterState& state, const pb::Vm& vm) {
  return lacks_volume(state, vm) ||
         (waits_for_disk(state, vm) && is_storage_silent(*state.node(vm.owner())) &&
          !vm.is_unclustered());
}

std::optional<ReasonId> storage_reason(const ClusterState& state, const pb::Vm& vm) {
  if (lacks_volume(state, vm) || waits_for_disk(state, vm)) return ReasonId::kVmPausedOnStorage;
  if (lost_volume(state, vm) != nullptr) return ReasonId::kVmStorageLost;
  return std::nullopt;
}

void Examination::add(ReasonId reason, const pb::Vm& group, std::string cause,
                      std::int64_t since_ns) {
  const pb::Outage* outage = open_outage(group);
  if (since_ns == 0 && outage != nullptr) since_ns = outage->start_ns();
  add({reason, group.name(), std::move(cause), since_ns, group.name()});
}

void Examination::check_group(const pb::Vm& group) {
  const bool has_host = !lacks_host(group);
  check_resources(group, has_host);
  if (group.only_group()) {
    if (!has_host) return explain_stopped_group(group);
    if (unreachable_.contains(group.owner()) && observed_.view->is_current && !group.is_core() &&
        group_state(state_, group) != GroupState::kOffline) {
      add(ReasonId::kGroupNotResponding, group,
          "Its node " + state_.names().node(group.owner()) + " does not answer.");
    }
    return;
  }
  check_memory(group);
  check_program(group);
  const bool has_storage = check_storage(group);
  if (!has_host) return explain_stopped_vm(group);
  if (has_storage) check_guest(group);
  if (group.disconnected_ns() != 0) {
    const std::string needs = unmet_needs(group, NeedId::kAdapter);
    add(ReasonId::kVmDisconnected, group,
        needs.empty() ? "One of its network adapters has no link." : needs,
        time_of("vm-disconnected", "vm/" + group.name()));
  }
  if (group.job() != 0) check_migration(group);
}

// If several groups of a class share a node, only the first that could leave has the problem.
void Examination::check_anti_affinity() {
  constexpr std::size_t kMostCandidates = 8;  // Each one costs a pass over its class.
  if (!state_.has_related_groups()) return;
  std::map<std::pair<std::string, NodeId>, std::vector<const pb::Vm*>> together;
  for (const pb::Vm* group : state_.groups()) {
    if (group_state(state_, *group) != GroupState::kOnline || group->job() != 0) continue;
    for (std::string& name : affinity_names(state_, group->name(), kAntiAffinity))
      together[{std::move(name), group->owner()}].push_back(group);
  }
  std::set<const pb::Vm*> reported;
  for (const auto& [place, groups] : together) {
    const auto& [name, owner] = place;
    if (groups.size() < 2 || state_.node(owner)->paused()) continue;
    for (const pb::Vm* group : groups | std::views::take(kMostCandidates)) {
      const planner::Demand demand(
          state_, group, pb::TRIGGER_MOVE,
          group->only_group() ? planner::Way::kOwnership : planner::Way::kLiveMigration);
      const auto free = std::ranges::find_if(state_.nodes(), [&](const auto& node) {
        return node.first != owner && !demand.conflicts.contains(node.first) &&
               planner::refusals(demand, *node.second).empty();
      });
      if (free == state_.nodes().end() || !affinity_names(state_, group->name(), kSameNode).empty())
        continue;
      const pb::Vm* other = groups[group == groups.front() ? 1 : 0];
      if (reported.insert(group).second) {
        add(ReasonId::kGroupSharesNode, *group,
            "It shares " + state_.names().node(owner) + " with " + other->name() +
                " of the anti-affinity class " + name + ", although " + free->second->name() +
                " could take it.");
      }
      break;
    }
  }
}

// Returns true if the group should be online, and no node is known to run it.
bool Examination::lacks_host(const pb::Vm& group) const {
  if (group.is_core() || !planner::needs_start_or_stop(state_, group)) return false;
  if (group.requested() == pb::REQUESTED_OFFLINE && owner_lives(state_, group)) return false;
  // An unclustered guest outlives the Cluster service of its computer.
  if (holds_memory(group) && is_out_of_reach(state_, group)) {
    const auto* report = report_on(group);
    return report != nullptr ? !report->has_guest()
                             : shown_state(state_, group) == VmState::kInvalid;
  }
  return is_wanted(state_, group) || group.left_failed() ||
         group.requested() == pb::REQUESTED_ONLINE;
}

std::string Examination::cause_of_wait(const pb::Vm& group,
                                       const std::optional<planner::Wait>& wait) const {
  const pb::Node& owner = *state_.node(group.owner());
  if (owner.state() == pb::NODE_UP)
    return wait ? as_sentence(wait->reason) : "The cluster is about to start it.";
  const std::string lost =
      "Its node " + owner.name() + (owner.isolated() ? " is isolated" : " is Down");
  if (group.is_unclustered()) return lost + ", and it is not clustered.";
  return as_sentence(wait ? lost + ", and " + wait->reason : lost);
}

void Examination::explain_stopped_vm(const pb::Vm& vm) {
  const bool may_still_run =
      is_out_of_reach(state_, vm) || (is_unmonitored(state_, vm) && !is_owner_absent(state_, vm));
  if (may_still_run && holds_memory(vm))
    return add(ReasonId::kVmUnmonitored, vm, cause_of_wait(vm, std::nullopt));
  const std::optional<planner::Wait> wait = wait_of(vm);
  const std::string cause = cause_of_wait(vm, wait);
  if (vm.left_failed()) {
    const bool is_limited = wait && wait->rule == "FailoverThreshold";
    const bool is_final = !is_limited && vm.failed_until_ns() == kNever;
    add(is_limited ? ReasonId::kVmFailoverLimit : ReasonId::kVmFailed, vm,
        is_final ? "Its restart policy allows no further attempt." : cause);
  } else if (vm.is_preempted()) {
    add(ReasonId::kVmPreempted, vm, cause);
  } else if (!wait) {
    add(owner_lives(state_, vm) ? ReasonId::kVmWaiting : ReasonId::kVmFailingOver, vm, cause);
  } else if (vm.is_unclustered() && state_.node(vm.owner())->state() != pb::NODE_UP) {
    add(ReasonId::kVmStranded, vm, cause);
  } else if (wait->rule == "ProviderNames") {
    const std::string needs = unmet_needs(vm, NeedId::kProvider);
    add(ReasonId::kVmNeedsProvider, vm, needs.empty() ? cause : needs);
  } else {
    add(reason_of_wait(*wait), vm, cause);
  }
}

void Examination::explain_stopped_group(const pb::Vm& group) {
  const std::optional<planner::Wait> wait = wait_of(group);
  const std::string cause = cause_of_wait(group, wait);
  if (group.left_failed())
    return add(ReasonId::kGroupFailed, group, cause,
               time_of("group-left-failed", "group/" + group.name()));
  add(wait && has_no_node(*wait) ? ReasonId::kGroupStranded : ReasonId::kGroupWaiting, group,
      cause);
}

// Returns a sentence about the unmet needs of one rule, or an empty string if all are met.
std::string Examination::unmet_needs(const pb::Vm& group, NeedId rule) const {
  std::vector<Need> needs;
  rule_of(rule).find(state_, group, needs);
  std::set<std::string> clauses;
  for (Need& need : needs) {
    if (!need.is_met()) clauses.insert(std::move(need.problem));
  }
  return clauses.empty() ? "" : as_sentence(few_names({clauses.begin(), clauses.end()}));
}

// Returns true if the VM can use its storage.
bool Examination::check_storage(const pb::Vm& vm) {
  if (are_volumes_usable_ && owner_lives(state_, vm) && !waits_for_disk(state_, vm)) return true;
  const std::optional<ReasonId> reason = storage_reason(state_, vm);
  if (!reason) return true;
  std::string cause = unmet_needs(vm, NeedId::kVolume);
  if (cause.empty() && !lacks_volume(state_, vm)) {
    cause = "Its disk writes on " + state_.names().node(vm.owner()) +
            " do not complete in time (GuestWaitThreshold).";
  } else if (cause.empty()) {
    cause = is_paused_by_isolation(state_, vm)
                ? "An isolated node cannot use Cluster Shared Volumes."
                : "One of its volumes is Paused.";
  }
  add(*reason, vm, std::move(cause));
  return false;
}

const pb::PeerMessage::LiveReply* Examination::report_on(const pb::Vm& vm) const {
  if (observed_.live == nullptr) return nullptr;
  const auto found = observed_.live->find(vm.name());
  return found == observed_.live->end() || !found->second ? nullptr : &*found->second;
}

// A saved state preserves the wrong page, whereas a VM that is turned off has no memory.
void Examination::check_memory(const pb::Vm& vm) {
  if (!vm.has_corrupt_memory()) return;
  const bool is_being_saved =
      vm.has_operation() && plan_under_way(vm).final_state == VmState::kSaved;
  if (!holds_memory(vm) && !vm.has_saved_state() && !is_being_saved) return;
  add(ReasonId::kVmMemoryCorrupt, vm,
      "A page failed verification after live migration " +
          std::to_string(vm.corrupt_memory().job()) + ".",
      vm.corrupt_memory().since_ns());
}

// A VM that does not run needs no program, and a failed application already says that it is gone.
void Examination::check_program(const pb::Vm& vm) {
  const bool needs_program = state_of(vm) == VmState::kRunning && !vm.has_failed_application();
  for (const ProgramProblem& problem : observed_.programs) {
    if (problem.vm_id == vm.vm_id() &&
        (needs_program || problem.reason == ReasonId::kVmProgramSpared))
      add(problem.reason, vm, problem.cause);
  }
}

void Examination::check_guest(const pb::Vm& vm) {
  const std::string& owner = state_.node(vm.owner())->name();
  if (restarts_after_failure(vm))
    return add(ReasonId::kVmRestarting, vm, "It is starting again after an outage.");
  if (vm.asked_to_fail())
    return add(ReasonId::kVmFailed, vm, "The cluster is about to apply its restart policy.");
  if (state_of(vm) != VmState::kRunning) return;
  if (vm.is_hung()) return add(ReasonId::kVmHung, vm, "Its guest sends no heartbeat.");
  if (open_wait(vm) != nullptr) {
    return add(ReasonId::kVmWaitingForPages, vm,
               "The source node of its live migration does not send them in time "
               "(GuestWaitThreshold).");
  }
  if (vm.has_failed_application())
    add(ReasonId::kVmApplicationFailed, vm, "Its guest reports a critical application.");

  const NodeView* view = observed_.view;
  if (view == nullptr || !view->is_current || !owner_lives(state_, vm)) return;
  const auto* report = report_on(vm);
  if (report == nullptr) {
    const bool was_asked = view->has_asked_all_owners ||
                           (observed_.live != nullptr && observed_.live->contains(vm.name()));
    if (was_asked || unreachable_.contains(vm.owner()))
      add(ReasonId::kVmNotResponding, vm, "Its node " + owner + " does not answer.");
  } else if (!report->has_guest()) {
    add(ReasonId::kVmNotResponding, vm, "Its node " + owner + " has no guest for it.");
  } else if (!report->executing() && vm.want() == pb::GUEST_RUNNING) {
    add(ReasonId::kVmFrozen, vm,
        vm.job() != 0 ? "Its guest is paused during its live migration."
                      : "Its guest on " + owner + " waits for the node's lease or for a disk.");
  } else if (report->is_short_of_pages() && vm.job() != 0) {
    add(ReasonId::kVmWaitingForPages, vm, "Its guest spends most of its time waiting for them.");
  }
}

void Examination::check_migration(const pb::Vm& vm) {
  const pb::Task* task = state_.job_of(vm);
  if (task == nullptr) return;
  const pb::MigrationJob& job = task->job();
  if (stands_still(standing_of(job).state)) {
    return add(ReasonId::kMigrationSuspended, vm,
               "Job " + std::to_string(task->id()) + " copies nothing to " +
                   state_.names().node(job.target()) + " until it is resumed.");
  }
  const auto* report = report_on(vm);
  const bool is_live = report != nullptr && report->has_transfer();
  const std::string& cause = (is_live ? report->statistics() : job.statistics()).not_converging();
  if (!cause.empty() && vm.owner() == job.source())
    add(ReasonId::kMigrationNotConverging, vm, as_sentence(cause));
}

void Examination::check_resources(const pb::Vm& group, bool has_host) {
  const std::vector<const pb::Resource*> resources = state_.resources_of(group.name());
  for (const pb::Resource* resource : resources) {
    if (resource->state() != pb::RESOURCE_FAILED) continue;
    const pb::EventRecord& event = last_event("resource-state", "resource/" + resource->name());
    std::string cause = address_problem(state_, *resource, *state_.node(group.owner()));
    if (cause.empty()) cause = event_field(event, "reason").text();
    add({ReasonId::kResourceFailed, resource->name(),
         cause.empty() ? "The stored events do not show the cause." : as_sentence(cause),
         event.wall_time_ns(), group.name()});
  }
  if (resources.empty() || !has_host || group_state(state_, group) != GroupState::kPartialOnline)
    return;
  std::vector<std::string> offline;
  for (ResourceView& resource : resources_in(state_, group)) {
    if (resource.state == pb::RESOURCE_OFFLINE) offline.push_back(std::move(resource.name));
  }
  add(ReasonId::kGroupPartlyOnline, group,
      offline.size() == 1 ? "Its resource " + offline.front() + " is Offline."
                          : "Its resources " + few_names(offline) + " are Offline.");
}

}  // namespace failsim::diagnosis
