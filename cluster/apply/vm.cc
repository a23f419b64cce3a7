#include "cluster/apply/vm.h"

#include <algorithm>
#include <cassert>
#include <cstdio>
#include <iterator>
#include <map>
#include <utility>

#include "cluster/apply/attempts.h"
#include "cluster/apply/disks.h"
#include "cluster/apply/group.h"
#include "cluster/apply/hardware_edit.h"
#include "cluster/apply/intent.h"
#include "cluster/apply/job.h"
#include "cluster/apply/references.h"
#include "cluster/apply/resource.h"
#include "cluster/apply/vm_settings.h"
#include "cluster/apply/volume.h"
#include "cluster/apply/work.h"
#include "cluster/base/units.h"
#include "cluster/event/event_record.h"
#include "cluster/migration/precopy.h"
#include "cluster/state/attempts.h"
#include "cluster/state/field_hash.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/homes.h"
#include "cluster/state/host_fit.h"
#include "cluster/state/object_name.h"
#include "cluster/state/placement_filters.h"
#include "cluster/state/providers.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/seeded.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_transition.h"
#include "cluster/vm/vm_config.h"

namespace failsim {
namespace {

std::optional<Error> no_room(const ClusterState& state, const pb::Node& node, std::uint64_t bytes) {
  const std::uint64_t free = state.memory_free(node);
  if (bytes <= free) return std::nullopt;
  return insufficient_memory(node, free, bytes);
}

// Returns the node with the fewest VMs that has the memory. This is what a log entry means that
// creates a VM and names no node, so it must not follow the planner's rules.
NodeId emptiest_node(const ClusterState& state, std::uint64_t bytes) {
  std::map<NodeId, std::pair<std::uint64_t, std::uint64_t>> loads;  // VMs and their memory
  for (const auto& [name, vm] : state.vms()) {
    const auto add = [&](NodeId node, std::uint64_t memory) {
      ++loads[node].first;
      loads[node].second += memory;
    };
    if (state.node(vm->owner())->incarnation() == vm->owner_incarnation()) {
      add(vm->owner(), holds_memory(*vm) ? assigned_memory(*vm) : 0);
    }
    const pb::Task* job = state.job_of(*vm);
    if (job != nullptr && job->job().target() != vm->owner()) {
      add(job->job().target(), assigned_memory(*vm));
    }
  }
  NodeId best = kNoNode;
  for (const auto& [id, node] : state.nodes()) {
    const bool has_memory =
        loads[id].second + bytes <= node->memory_bytes() - reserved_on(state, *node);
    if (node->state() != pb::NODE_UP || node->paused() || !has_memory) continue;
    if (best == kNoNode || loads[id].first < loads[best].first) best = id;
  }
  return best;
}

bool waits_for_computer(const ClusterState& state, const pb::Vm& vm) {
  return state.node(vm.owner())->state() != pb::NODE_UP && vm.is_unclustered();
}

// Only the planner knows the obstacle. The event that began the wait has its explanation.
Error why_vm_waits(const Change& change, const pb::Vm& vm) {
  Error error = no_room_for(change, vm, "no node meets its needs");
  if (vm.is_unclustered()) return error;
  const auto& events = change.state().events();
  for (auto row = events.rbegin(); row != events.rend(); ++row) {
    const pb::EventRecord& event = *row->second;
    if (vm_of(event) != vm.name()) continue;
    if (is_event(event.kind(), "owner")) break;
    if (!is_event(event.kind(), "vm-waits-for-room")) continue;
    error.message = event_field(event, "reason").text();
    break;
  }
  return error;
}

// The VM is off although the cluster would run it: it can be told to stay off. Where there is no
// room there is nothing to start.
void ask_waiting(Change& change, pb::Vm vm, VmMethod method) {
  if (method == VmMethod::kStartUp && vm.starts_at_ns() > change.state().policy_time()) {
    vm.clear_starts_at_ns();  // An operator does not have to wait for the start delay.
    return request_start(change, std::move(vm));
  }
  if (method == VmMethod::kStartUp) return change.refuse(why_vm_waits(change, vm));
  const TaskId task = change.create_task(verb(method), "vm/" + vm.name());
  give_up_start(vm);
  const std::string name = vm.name();
  change.put(std::move(vm));
  change.accept(task);
  change.complete(task, VMTaskResult::kSuccess);
  settle_group(change, name);
}

// What its files have to say against the method.
std::optional<Error> refused_by_files(const ClusterState& state, const pb::Vm& vm,
                                      VmMethod method) {
  if (method == VmMethod::kSave && undo_action(state, vm) == UndoAction::kDiscard) {
    return Error{
        Code::kInvalidState,
        "VM '" + vm.name() + "' cannot be saved: its UndoAction discards what it has written.",
        "Turn it off, or set UndoAction to 1."};
  }
  const bool needs_files = method == VmMethod::kStartUp || method == VmMethod::kSave ||
                           method == VmMethod::kMergeUndoDisks;
  if (!needs_files) return std::nullopt;
  if (const pb::SharedVolume* lost = lost_volume(state, vm))
    return volume_unavailable(state, lost->name());
  const auto image = method == VmMethod::kStartUp ? lost_file(state, vm) : std::nullopt;
  return image ? volume_unavailable(state, image->volume) : std::nullopt;
}

}  // namespace

// The index of an entry depends on timing, so a seeded cluster uses the name instead.
std::string make_guid(const ClusterState& state, const std::string& name, Index index) {
  const std::uint64_t cluster = state.cluster().cluster_id();
  const std::uint64_t own = is_seeded(cluster) ? hash_bytes(name, kHashSeed) : index;
  const std::uint64_t high = hash_number(own, hash_number(cluster, kHashSeed));
  const std::uint64_t low = hash_number(high, kHashSeed);
  char text[64];
  std::snprintf(text, sizeof text, "%08X-%04X-4%03X-%04X-%012llX",
                static_cast<unsigned>(high >> 32), static_cast<unsigned>((high >> 16) & 0xffff),
                static_cast<unsigned>(high & 0xfff),
                static_cast<unsigned>(0x8000 | ((low >> 48) & 0x3fff)),
                static_cast<unsigned long long>(low & 0xffffffffffff));
  return text;
}

void note_persistent_state(Change& change, const std::string& group, bool online) {
  ClusterState& state = change.state();
  if (!state.is_set(ObjectKind::kGroup, group, "PersistentState")) return;
  state.put_property(ObjectKind::kGroup, group, "PersistentState", Value::dword(online ? 1 : 0));
}

VmMethod way_offline(const Change& change, const pb::Vm& vm) {
  constexpr VmMethod kByAction[] = {VmMethod::kTurnOff, VmMethod::kSave, VmMethod::kShutdown,
                                    VmMethod::kForceShutdown};
  const auto action = [&](std::string_view property) {
    return change.state().property(ObjectKind::kVm, vm.name(), property).number();
  };
  const std::uint64_t next = action("NextOfflineAction");
  const VmMethod method = kByAction[next < std::size(kByAction) ? next : action("OfflineAction")];
  // A paused guest cannot shut down. Saving it loses nothing.
  const bool saves = method != VmMethod::kTurnOff && state_of(vm) == VmState::kPaused;
  return saves ? VmMethod::kSavePaused : method;
}

void use_up_next_offline_action(Change& change, const std::string& vm) {
  constexpr std::string_view kNext = "NextOfflineAction";
  if (!change.state().is_set(ObjectKind::kVm, vm, kNext)) return;
  change.state().put_property(ObjectKind::kVm, vm, kNext,
                              default_value(*find(ObjectKind::kVm, kNext)));
}

Why why_no_room(const Change& change, const pb::Vm& vm, const std::string& obstacle) {
  if (waits_for_computer(change.state(), vm))
    return in_words(owner_out_of_reach(change.state(), vm).message);
  const bool has_owner = owner_lives(change.state(), vm);
  Why reason = why(obstacle.empty() ? Why::NO_FREE_MEMORY : Why::NO_ELIGIBLE_NODE, obstacle);
  reason.set_subject(has_owner ? "VM '" + vm.name() + "' cannot start, because "
                               : "The node of VM '" + vm.name() + "' is gone, and ");
  if (obstacle.empty()) reason.set_bytes(vm.config().memory_bytes());
  return reason;
}

Error no_room_for(const Change& change, const pb::Vm& vm, const std::string& obstacle) {
  if (waits_for_computer(change.state(), vm)) {
    Error error = owner_out_of_reach(change.state(), vm);
    error.code = Code::kNoPossibleOwner;
    return error;
  }
  return {Code::kNoPossibleOwner, stored_text(why_no_room(change, vm, obstacle)),
          "The VM starts when a node can take it. See why each node is rejected: 'failsim explain "
          "placement " +
              quoted_name(vm.name()) + "'."};
}

std::optional<Error> start_refused(const Change& change, const pb::Vm& vm, const pb::Node& node) {
  using enum planner::FilterId;
  const planner::Demand demand(change.state(), &vm, pb::TRIGGER_START, planner::Way::kStart);
  std::vector<planner::Refusal> refusals = planner::refusals(demand, node);
  if (auto error = planner::first_of(refusals, {kNotPaused, kMemory})) return error;
  // A VM may be started while its owner is Down. It then starts on the node that takes it over.
  std::erase_if(refusals,
                [](const planner::Refusal& refusal) { return refusal.filter == kNodeUp; });
  return refusals.empty() ? std::nullopt : std::optional(refusals.front().error);
}

void apply_create_vm(Change& change, const pb::Request::CreateVm& request) {
  ClusterState& state = change.state();
  if (const auto error = vm_name_refused(request.name())) return change.refuse(*error);
  if (auto error = vm_resource_name_taken(state, request.name())) return change.refuse(*error);
  const std::string known = state.vm_name(request.name());
  if (state.vm(known) != nullptr) {
    return change.refuse(
        {Code::kAlreadyExists, "A VM called '" + known + "' already exists.",
         "Choose another name, or run 'failsim vm delete " + quoted_name(known) + "'."});
  }
  if (state.group(known) != nullptr) {
    return change.refuse(
        {Code::kAlreadyExists,
         "A group called '" + known + "' already exists, and was created without a VM.",
         "Choose another name."});
  }
  if (const auto error = vm_config_refused(request.config())) return change.refuse(*error);

  NodeId owner = request.owner();
  const std::uint64_t memory = request.config().memory_bytes();
  if (owner == kNoNode) owner = emptiest_node(state, memory);
  const pb::Node* node = owner == kNoNode ? nullptr : state.node(owner);
  if (node == nullptr) {
    if (request.owner() != kNoNode) return change.refuse(no_such_node(node_name(request.owner())));
    return change.refuse({Code::kNoPossibleOwner,
                          "No node is Up with " + show_mebibytes(memory) +
                              " of memory free for VM '" + request.name() + "'.",
                          "Stop a VM, choose a smaller --memory, or start a node."});
  }
  if (node->state() != pb::NODE_UP) {
    return change.refuse(
        {Code::kNodeNotAvailable,
         "VM '" + request.name() + "' cannot be created on " + node->name() + ": it is not Up.",
         "Choose a node that is Up: 'failsim node list'."});
  }
  if (node->paused()) {
    return change.refuse(
        {Code::kNodePaused,
         "VM '" + request.name() + "' cannot be created on " + node->name() + ": it is paused.",
         "Choose another node, or run 'failsim node resume " + node->name() + "'."});
  }
  if (request.start() || memory > node->memory_bytes()) {
    if (const auto error = no_room(state, *node, memory)) return change.refuse(*error);
  }

  pb::Vm vm;
  vm.set_name(request.name());
  vm.set_vm_id(make_guid(state, vm.name(), change.index()));
  *vm.mutable_config() = request.config();
  vm.set_created_wall_ns(change.wall_time());
  vm.set_owner(owner);
  vm.set_owner_incarnation(node->incarnation());
  vm.set_state(static_cast<std::uint32_t>(VmState::kTurnedOff));
  vm.set_is_unclustered(request.unclustered());
  vm.set_volume(request.volume().empty() ? state.cluster().first_volume()
                                         : volume_called(state, request.volume()));
  if (!state.has(ObjectKind::kVolume, volume_of(vm)))
    return change.refuse(no_such_volume(request.volume()));
  if (const std::string& guest = request.guest_name(); !guest.empty() && guest != vm.name()) {
    if (const pb::Vm* other = state.vm_of_guest(guest)) {
      return change.refuse({Code::kAlreadyExists,
                            "The files of VM '" + other->name() + "' are called '" + guest + "'.",
                            "Choose another name for the files of VM '" + vm.name() + "'."});
    }
    vm.set_guest_name(guest);
  } else if (state.vm_of_guest(vm.name()) != nullptr) {
    // In a seeded cluster, the VM that had this name before its rename has the same GUID.
    vm.set_vm_id(
        make_guid(state, vm.name() + "," + std::to_string(change.index()), change.index()));
    vm.set_guest_name(spare_guest_name(vm.name(), vm.vm_id()));
  }
  if (!request.hardware().id().empty()) {
    Result<std::string> id = unused_vm_id(state, request.hardware().id());
    if (!id) return change.refuse(id.error());
    vm.set_vm_id(id.take());
  }
  std::optional<HardwareEdit> hardware;
  std::optional<pb::Disk> disk;
  if (request.hardware().ByteSizeLong() != 0) {
    hardware = begin_edit(state, vm);
    Result<std::optional<pb::Disk>> equipped = equip(change, *hardware, request.hardware());
    if (!equipped) return change.refuse(equipped.error());
    disk = equipped.take();
  }
  set_epoch(vm.mutable_epoch(), change.next_epoch());
  state.put_property(ObjectKind::kVm, vm.name(), "VmId", Value::sz(vm.vm_id()));
  state.put_property(ObjectKind::kVm, vm.name(), "StartMemory",
                     Value::dword(static_cast<std::uint32_t>(memory / kMebibyte)));
  if (request.undoable())
    state.put_property(ObjectKind::kVm, vm.name(), "Undoable", Value::dword(1));
  const TaskId task = change.create_task("create", "vm/" + vm.name());
  change.vm_event("vm-created", vm).text("vm_id", vm.vm_id()).number("memory_bytes", memory);
  if (vm.is_unclustered()) change.vm_event("vm-clustered", vm).flag("is_clustered", false);
  if (disk) put_new_disk(change, *std::move(disk));
  if (hardware) put_hardware(change, *std::move(hardware));
  change.accept(task);
  if (request.start()) {
    change.begin(vm, VmMethod::kStartUp, task);
  } else {
    change.complete(task, VMTaskResult::kSuccess);
  }
  change.put(std::move(vm));
}

void apply_delete_vm(Change& change, const pb::Request::DeleteVm& request) {
  const pb::Vm* vm = change.state().vm(request.vm());
  if (vm == nullptr) return change.refuse(no_such_vm(request.vm()));
  if (const auto error = vm_busy(*vm)) return change.refuse(*error);
  if (vm->want() != pb::GUEST_ABSENT) {
    return change.refuse({Code::kVmRunning,
                          "VM '" + vm->name() + "' is " + std::string(name(state_of(*vm))) +
                              " and cannot be deleted.",
                          "Stop it first: 'failsim vm turn-off " + quoted_name(vm->name()) + "'."});
  }
  const TaskId task = change.create_task("delete", "vm/" + vm->name());
  change.vm_event("vm-deleted", *vm).keeps_outages_of(*vm);
  end_waiting_migration(
      change, *vm, MigrationState::kCanceled, JobState::kTerminated, VMTaskResult::kCancelled,
      {Code::kOperationAborted,
       "VM '" + vm->name() + "' was deleted while its migration was queued.", ""});
  change.complete(vm->group_task(), VMTaskResult::kCancelled,
                  {Code::kOperationAborted, "VM '" + vm->name() + "' was deleted.", ""});
  change.applied().vms.insert({vm->name(), guest_name_of(*vm)});
  if (request.disks()) delete_disks_of(change, *vm);
  remove_resources(change, request.vm());
  forget_provider(change, request.vm());
  change.state().erase_group(request.vm());
  change.accept(task);
  change.complete(task, VMTaskResult::kSuccess);
}

void apply_vm_method(Change& change, const pb::Request::VmMethod& request) {
  const pb::Vm* found = change.state().vm(request.vm());
  if (found == nullptr) return change.refuse(no_such_vm(request.vm()));
  const auto method = vm_method_of(request.method());
  if (!method.has_value() || !is_asked_for(*method)) {
    return change.refuse({Code::kInvalidParameter,
                          "There is no method " + std::to_string(request.method()) + ".",
                          "Use start, save, reset, pause, resume or turn-off."});
  }
  const bool needs_owner = *method == VmMethod::kStartUp ? may_outlive_service(change.state(), *found)
                                                         : is_pinned(change.state(), *found);
  if (needs_owner && !owner_lives(change.state(), *found)) {
    return change.refuse(owner_out_of_reach(change.state(), *found));
  }
  const Work work = work_under_way(*found);
  if (*method == VmMethod::kTurnOff && work != Work::kNone && work != Work::kMerge) {
    return turn_off_at_work(change, *found);
  }
  if (const auto error = vm_busy(*found)) return change.refuse(*error);
  const bool is_turned_off = *method == VmMethod::kTurnOff || shuts_down(*method);
  if ((found->waits_for_room() && (*method == VmMethod::kStartUp || is_turned_off)) ||
      ((found->left_failed() || found->requested() == pb::REQUESTED_ONLINE) && is_turned_off)) {
    return ask_waiting(change, *found, *method);
  }
  const Result<const Plan*> plan = plan_of(*method, state_of(*found), found->name());
  if (!plan.ok()) return change.refuse(plan.error());
  if (const auto error = refused_by_files(change.state(), *found, *method)) {
    return change.refuse(*error);
  }
  // The cluster is going to start it, and would not wait for a merge.
  if (!holds_memory(*found) && *method != VmMethod::kStartUp && !is_off(*found)) {
    return change.refuse(
        {Code::kInvalidState, "VM '" + found->name() + "' is waiting to be started.",
         "'failsim vm turn-off " + quoted_name(found->name()) + "' keeps the VM off."});
  }
  const pb::Node* place = change.state().node(found->owner());
  if (*method == VmMethod::kStartUp) {
    const pb::Node* const chosen = change.state().node(request.place());
    const bool will_do = chosen != nullptr && chosen->state() == pb::NODE_UP && is_off(*found);
    if (will_do) place = chosen;
    const auto error = start_refused(change, *found, *place);
    const bool may_defer = is_off(*found);
    if (error.has_value() && !(may_defer && request.preempts())) return change.refuse(*error);
    const bool has_to_wait =
        error.has_value() ||
        starts_after_providers(change.state(), found->name()) > change.state().policy_time();
    if (may_defer && has_to_wait) return request_start(change, *found);
  }
  pb::Vm vm = *found;
  vm.set_left_failed(false);
  vm.clear_failed_until_ns();
  vm.clear_gives_up();
  vm.clear_retry_at_ns();
  vm.clear_requested();
  if (*method == VmMethod::kStartUp) {
    vm.clear_restarts_ns();  // somebody looks after it
    begin_retry_round(vm);
    vm.set_moved_by(pb::TRIGGER_START);
  }
  if (place->id() != vm.owner()) change.give(vm, *place, why(Why::MOVED_WHILE_OFF));
  const bool is_stopped = is_turned_off || *method == VmMethod::kSave;
  if (is_stopped || *method == VmMethod::kStartUp) {
    note_persistent_state(change, vm.name(), !is_stopped);
  }
  const TaskId task = change.create_task(verb(*method), "vm/" + vm.name());
  change.accept(task);
  change.begin(vm, *method, task);
  change.put(std::move(vm));
}

namespace {

// The VM whose operation still stands where the command saw it; null otherwise.
template <typename Command>
const pb::Vm* vm_at_step(Change& change, const Command& command) {
  const pb::Vm* vm = change.state().vm(command.vm());
  const bool stands =
      vm != nullptr && vm->has_operation() &&
      (change.makes(Mistake::kApplyUnguarded) ||
       (same_epoch(vm->epoch(), command.epoch()) && vm->boot_id() == command.boot_id() &&
        vm->operation().step() == command.step()));
  if (!stands) change.too_late();
  return stands ? vm : nullptr;
}

}  // namespace

void apply_preempt(Change& change, const pb::Command::Preempt& command) {
  const pb::Vm* found = change.state().vm(command.vm());
  const bool stands = found != nullptr && same_epoch(found->epoch(), command.epoch()) &&
                      !found->has_operation() && found->job() == 0 &&
                      state_of(*found) == VmState::kRunning;
  if (!stands) return change.too_late();
  // A priority may have changed since this was planned.
  const auto priority = [&state = change.state()](const std::string& group) {
    return state.property(ObjectKind::kGroup, group, "Priority").number();
  };
  if (change.state().group(command.by()) == nullptr ||
      priority(command.by()) <= priority(command.vm())) {
    return change.too_late();
  }
  pb::Vm vm = *found;
  change.vm_event("vm-preempted", vm).text("by", command.by());
  vm.set_is_preempted(true);
  const TaskId no_task = 0;
  change.begin(vm, way_offline(change, vm), no_task);
  use_up_next_offline_action(change, vm.name());
  change.put(std::move(vm));
}

void apply_vm_step(Change& change, const pb::Command::VmStep& command) {
  const pb::Vm* found = vm_at_step(change, command);
  if (found == nullptr) return;
  pb::Vm vm = *found;
  change.enter_step(vm, plan_under_way(vm), command.step() + 1);
  put_and_settle(change, std::move(vm));
}

// A start that failed leaves the VM off, with its saved state if it had one; a save that failed
// leaves it running.
void apply_vm_step_failed(Change& change, const pb::Command::VmStepFailed& command) {
  const pb::Vm* found = vm_at_step(change, command);
  if (found == nullptr) return;
  pb::Vm vm = *found;
  const VMTaskResult result =
      task_result_of(command.task_result()).value_or(VMTaskResult::kUnexpectedError);
  const Plan& plan = plan_under_way(vm);
  change.vm_event("vm-operation-failed", vm)
      .text("method", name(plan.method))
      .reason(change.reason());
  const bool saving = plan.method == VmMethod::kSave || plan.method == VmMethod::kSavePaused;
  const bool is_incompatible = result == VMTaskResult::kIncompatibleSavedStateError;
  const std::string next = is_incompatible
                               ? "'failsim vm discard-saved-state " + quoted_name(vm.name()) +
                                     "' lets the VM boot from its disk."
                               : "See why: failsim explain incident";
  // The restart policy covers a start for `group online` and the start that ends a planned move. A
  // restart would discard a saved state, which only an operator may do.
  const pb::Task* task = change.state().task(vm.operation().task());
  const bool ends_move = task != nullptr && task->kind() == "move" && is_moved_by_cluster(vm);
  const bool is_retried = plan.method == VmMethod::kStartUp && !vm.has_saved_state() &&
                          (vm.requested() == pb::REQUESTED_ONLINE || ends_move);
  if (vm.moves_to() != kNoNode) {
    note_failed_move(change, vm, vm.moves_to(), command.message(), false);
  }
  change.abandon(vm, result, error_of(failure_of(result, command.message(), next)));
  change.announce(vm, saving ? VmState::kRunning : VmState::kTurnedOff);
  vm.set_want(saving ? pb::GUEST_RUNNING : pb::GUEST_ABSENT);
  if (vm.has_saved_state()) vm.set_state(static_cast<std::uint32_t>(VmState::kSaved));
  if (is_retried) {
    vm.set_fails_because(command.message());
    recover_vm(change, vm, pb::RESOURCE_ONLINE_PENDING);
  }
  put_and_settle(change, std::move(vm));
}

}  // namespace failsim
