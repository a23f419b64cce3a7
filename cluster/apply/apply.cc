#include "cluster/apply/apply.h"

#include <cassert>
#include <string>
#include <utility>
#include <vector>

#include "cluster/apply/adapters.h"
#include "cluster/apply/balancing.h"
#include "cluster/apply/change.h"
#include "cluster/apply/checkpoints.h"
#include "cluster/apply/configuration.h"
#include "cluster/apply/core_groups.h"
#include "cluster/apply/disks.h"
#include "cluster/apply/drain.h"
#include "cluster/apply/drives.h"
#include "cluster/apply/group.h"
#include "cluster/apply/guest.h"
#include "cluster/apply/hardware_edit.h"
#include "cluster/apply/host_actions.h"
#include "cluster/apply/intent.h"
#include "cluster/apply/job.h"
#include "cluster/apply/leases.h"
#include "cluster/apply/members.h"
#include "cluster/apply/migration.h"
#include "cluster/apply/needs.h"
#include "cluster/apply/networks.h"
#include "cluster/apply/node.h"
#include "cluster/apply/note.h"
#include "cluster/apply/operation_needs.h"
#include "cluster/apply/outages.h"
#include "cluster/apply/property.h"
#include "cluster/apply/references.h"
#include "cluster/apply/registration.h"
#include "cluster/apply/rename.h"
#include "cluster/apply/reset.h"
#include "cluster/apply/resource.h"
#include "cluster/apply/snapshot_mark.h"
#include "cluster/apply/storage_move.h"
#include "cluster/apply/storage_spaces.h"
#include "cluster/apply/unclustered.h"
#include "cluster/apply/vm.h"
#include "cluster/apply/vm_settings.h"
#include "cluster/apply/volume.h"
#include "cluster/state/configuration.h"
#include "cluster/state/networks.h"
#include "cluster/state/object_name.h"
#include "cluster/state/resource_view.h"

namespace failsim {
namespace {

// An unclustered VM has the row of a group, but requests for groups must not find it.
std::optional<Error> unclustered_refusal(const ClusterState& state, const pb::Request& request) {
  const bool is_of_group = request.set_property().kind() == name(ObjectKind::kGroup);
  const std::string& group = request.has_move_group()      ? request.move_group().group()
                             : request.has_online_group()  ? request.online_group().group()
                             : request.has_offline_group() ? request.offline_group().group()
                             : request.has_rename_group()  ? request.rename_group().group()
                             : request.has_move_resource() ? request.move_resource().group()
                             : is_of_group                 ? request.set_property().object()
                                                           : request.add_resource().group();
  const pb::Vm* vm = group.empty() ? nullptr : state.vm(group);
  if (vm == nullptr || !vm->is_unclustered()) return std::nullopt;
  return not_clustered(group);
}

void perform(Change& change, const pb::Request& request) {
  if (const auto error = unclustered_refusal(change.state(), request)) return change.refuse(*error);
  if (const auto error = unmet_need_of(change.state(), request)) return change.refuse(*error);
  if (const pb::Node* host = change.state().node(change.command().unacknowledged_by()))
    return change.refuse(not_acknowledged_by(*host));
  if (auto error = unregistered_refusal(change.state(), request)) return change.refuse(*error);
  switch (request.body_case()) {
    case pb::Request::kCreateVm:
      return apply_create_vm(change, request.create_vm());
    case pb::Request::kDeleteVm:
      return apply_delete_vm(change, request.delete_vm());
    case pb::Request::kVmMethod:
      return apply_vm_method(change, request.vm_method());
    case pb::Request::kMigrate:
      return apply_migrate(change, request.migrate());
    case pb::Request::kCancelMigration:
      return apply_cancel_migration(change, request.cancel_migration());
    case pb::Request::kRequestStateChange:
      return apply_request_state_change(change, request.request_state_change());
    case pb::Request::kSetProperty:
      return apply_set_property(change, request.set_property());
    case pb::Request::kCancelTask:
      return apply_cancel_task(change, request.cancel_task());
    case pb::Request::kNoteFault:
      return apply_note_fault(change, request.note_fault());
    case pb::Request::kAdvanceTime:
      return apply_advance_time(change, request.advance_time());
    case pb::Request::kPauseNode:
      return apply_pause_node(change, request.pause_node());
    case pb::Request::kResumeNode:
      return apply_resume_node(change, request.resume_node());
    case pb::Request::kClearQuarantine:
      return apply_clear_quarantine(change, request.clear_quarantine());
    case pb::Request::kAddNode:
      return apply_add_node(change, request.add_node());
    case pb::Request::kEvictNode:
      return apply_evict_node(change, request.evict_node());
    case pb::Request::kSetQuorum:
      return apply_set_quorum(change, request.set_quorum());
    case pb::Request::kCreateGroup:
      return apply_create_group(change, request.create_group());
    case pb::Request::kDeleteGroup:
      return apply_delete_group(change, request.delete_group());
    case pb::Request::kMoveGroup:
      return apply_move_group(change, request.move_group());
    case pb::Request::kOnlineGroup:
      return apply_online_group(change, request.online_group());
    case pb::Request::kOfflineGroup:
      return apply_offline_group(change, request.offline_group());
    case pb::Request::kAddResource:
      return apply_add_resource(change, request.add_resource());
    case pb::Request::kRemoveResource:
      return apply_remove_resource(change, request.remove_resource());
    case pb::Request::kOnlineResource:
      return apply_online_resource(change, request.online_resource());
    case pb::Request::kOfflineResource:
      return apply_offline_resource(change, request.offline_resource());
    case pb::Request::kFailResource:
      return apply_fail_resource(change, request.fail_resource());
    case pb::Request::kDependResource:
      return apply_depend_resource(change, request.depend_resource());
    case pb::Request::kHangGuest:
      return apply_hang_guest(change, request.hang_guest());
    case pb::Request::kFailApplication:
      return apply_fail_application(change, request.fail_application());
    case pb::Request::kRecoverGuest:
      return apply_recover_guest(change, request.recover_guest());
    case pb::Request::kRestartGuest:
      return apply_restart_guest(change, request.restart_guest());
    case pb::Request::kShutDownGuest:
      return apply_shut_down_guest(change, request.shut_down_guest());
    case pb::Request::kGrowGuest:
      return apply_grow_guest(change, request.grow_guest());
    case pb::Request::kAddVolume:
      return apply_add_volume(change, request.add_volume());
    case pb::Request::kRemoveVolume:
      return apply_remove_volume(change, request.remove_volume());
    case pb::Request::kOnlineVolume:
      return apply_online_volume(change, request.online_volume());
    case pb::Request::kOfflineVolume:
      return apply_offline_volume(change, request.offline_volume());
    case pb::Request::kMoveVolume:
      return apply_move_volume(change, request.move_volume());
    case pb::Request::kMoveStorage:
      return apply_move_storage(change, request.move_storage());
    case pb::Request::kRenameVm:
      return apply_rename_vm(change, request.rename_vm());
    case pb::Request::kRenameGroup:
      return apply_rename_group(change, request.rename_group());
    case pb::Request::kRenameResource:
      return apply_rename_resource(change, request.rename_resource());
    case pb::Request::kRenameNetwork:
      return apply_rename_network(change, request.rename_network());
    case pb::Request::kRenameVolume:
      return apply_rename_volume(change, request.rename_volume());
    case pb::Request::kSetNode:
      return apply_set_node(change, request.set_node());
    case pb::Request::kSetVm:
      return edit_hardware(change, request.set_vm(), "set", set_vm);
    case pb::Request::kSetGuestData:
      return edit_hardware(change, request.set_guest_data(), "set-data", set_guest_data);
    case pb::Request::kCreateDisk:
      return apply_create_disk(change, request.create_disk());
    case pb::Request::kSetDisk:
      return apply_set_disk(change, request.set_disk());
    case pb::Request::kResizeDisk:
      return apply_resize_disk(change, request.resize_disk());
    case pb::Request::kDeleteDisk:
      return apply_delete_disk(change, request.delete_disk());
    case pb::Request::kAddDrive:
      return edit_hardware(change, request.add_drive(), "add-drive", add_drive);
    case pb::Request::kSetDrive:
      return edit_hardware(change, request.set_drive(), "set-drive", set_drive);
    case pb::Request::kRemoveDrive:
      return edit_hardware(change, request.remove_drive(), "remove-drive", remove_drive);
    case pb::Request::kAddAdapter:
      return edit_hardware(change, request.add_adapter(), "add-adapter", add_adapter);
    case pb::Request::kSetAdapter:
      return edit_hardware(change, request.set_adapter(), "set-adapter", set_adapter);
    case pb::Request::kRemoveAdapter:
      return edit_hardware(change, request.remove_adapter(), "remove-adapter", remove_adapter);
    case pb::Request::kAddSwitch:
      return apply_add_switch(change, request.add_switch());
    case pb::Request::kRemoveSwitch:
      return apply_remove_switch(change, request.remove_switch());
    case pb::Request::kCreateCheckpoint:
      return edit_hardware(change, request.create_checkpoint(), "create-checkpoint",
                           create_checkpoint);
    case pb::Request::kRestoreCheckpoint:
      return edit_hardware(change, request.restore_checkpoint(), "restore-checkpoint",
                           restore_checkpoint);
    case pb::Request::kDeleteCheckpoint:
      return edit_hardware(change, request.delete_checkpoint(), "delete-checkpoint",
                           delete_checkpoint);
    case pb::Request::kCreateObject:
      return apply_create_object(change, request.create_object());
    case pb::Request::kDeleteObject:
      return apply_delete_object(change, request.delete_object());
    case pb::Request::kRenameObject:
      return apply_rename_object(change, request.rename_object());
    case pb::Request::kMoveResource:
      return apply_move_resource(change, request.move_resource());
    case pb::Request::kRenameSwitch:
      return apply_rename_switch(change, request.rename_switch());
    case pb::Request::kRenameCheckpoint:
      return edit_hardware(change, request.rename_checkpoint(), "rename-checkpoint",
                           rename_checkpoint);
    case pb::Request::kReset:
      return apply_reset(change, request.reset());
    case pb::Request::kStopUnclusteredVms:
      return apply_stop_unclustered_vms(change, request.stop_unclustered_vms());
    case pb::Request::kMarkSnapshot:
      return apply_mark_snapshot(change, request.mark_snapshot());
    case pb::Request::BODY_NOT_SET:
      return change.refuse({Code::kInvalidParameter, "The request is empty, or of an unknown kind.",
                            "Send a request that this version of failsim supports."});
  }
}

// Replaces the names in a request's message with those that the objects have. The name of a field
// says which kind of object it refers to.
void use_known_names(const ClusterState& state, google::protobuf::Message& body) {
  const google::protobuf::Reflection& fields = *body.GetReflection();
  for (int i = 0; i < body.GetDescriptor()->field_count(); ++i) {
    const google::protobuf::FieldDescriptor* field = body.GetDescriptor()->field(i);
    const std::string& what = field->name();
    if (what == "vm" || what == "group") {
      fields.SetString(&body, field, state.vm_name(fields.GetString(body, field)));
    } else if (what == "resource" || what == "on" || what == "depends_on") {
      fields.SetString(&body, field, resource_called(state, fields.GetString(body, field)));
    }
  }
}

void use_known_names(const ClusterState& state, pb::Request::SetProperty& request) {
  const std::optional<ObjectKind> kind = object_kind_named(request.kind());
  if (kind) request.set_object(known_name(state, {*kind, request.object()}));
  use_own_names(state.names(), request);
  use_exact_members(state, request);
}

// A node finds the guest of a renamed VM by the guest's name.
void add_guest_names(Change& change) {
  std::set<std::string>& changed = change.applied().vms;
  for (const std::string& vm : std::set(changed)) changed.insert(guest_name_of(change.state(), vm));
}

// A repeated request is answered with its first answer and performed once.
void apply_request(Change& change, const pb::Request& request) {
  const pb::Reply* known = change.state().reply(request.client(), request.sequence());
  if (known != nullptr && !change.makes(Mistake::kForgetReplies)) {
    change.applied().reply = *known;
    return;
  }
  perform(change, with_known_names(change.state(), request));
  assert(change.applied().reply.has_value());
  pb::StoredReply stored;
  stored.set_client(request.client());
  stored.set_sequence(request.sequence());
  stored.set_order(change.index());
  *stored.mutable_reply() = *change.applied().reply;
  change.state().put(std::move(stored));
  change.state().trim_replies(kRepliesKept);
}

void perform(Change& change, const pb::Command& command) {
  switch (command.body_case()) {
    case pb::Command::kRequest:
      return apply_request(change, command.request());
    case pb::Command::kNodeJoined:
      return apply_node_joined(change, command.node_joined());
    case pb::Command::kNodeDown:
      return apply_node_down(change, command.node_down());
    case pb::Command::kNodeUp:
      return apply_node_up(change, command.node_up());
    case pb::Command::kFailover:
      return apply_failover(change, command.failover());
    case pb::Command::kOutOfRoom:
      return apply_out_of_room(change, command.out_of_room());
    case pb::Command::kMove:
      return apply_move(change, command.move());
    case pb::Command::kDrainStep:
      return apply_drain_step(change, command.drain_step());
    case pb::Command::kResourceStep:
      return apply_resource_step(change, command.resource_step());
    case pb::Command::kGroupStays:
      return apply_group_stays(change, command.group_stays());
    case pb::Command::kPreempt:
      return apply_preempt(change, command.preempt());
    case pb::Command::kVmStep:
      return apply_vm_step(change, command.vm_step());
    case pb::Command::kVmStepFailed:
      return apply_vm_step_failed(change, command.vm_step_failed());
    case pb::Command::kAdvanceMigration:
      return apply_advance_migration(change, command.advance_migration());
    case pb::Command::kCompleteMigration:
      return apply_complete_migration(change, command.complete_migration());
    case pb::Command::kAbortMigration:
      return apply_abort_migration(change, command.abort_migration());
    case pb::Command::kFinishMigration:
      return apply_finish_migration(change, command.finish_migration());
    case pb::Command::kReportDigest:
      return apply_report_digest(change, command.report_digest());
    case pb::Command::kReportNotConverging:
      return apply_report_not_converging(change, command.report_not_converging());
    case pb::Command::kPagesComplete:
      return apply_pages_complete(change, command.pages_complete());
    case pb::Command::kKeepRounds:
      return apply_keep_rounds(change, command.keep_rounds());
    case pb::Command::kSetLeaseBound:
      return apply_set_lease_bound(change, command.set_lease_bound());
    case pb::Command::kNodeJoining:
      return apply_node_joining(change, command.node_joining());
    case pb::Command::kRoleLeaseOver:
      return apply_role_lease_over(change, command.role_lease_over());
    case pb::Command::kIsolationOver:
      return apply_isolation_over(change, command.isolation_over());
    case pb::Command::kChangeSeat:
      return apply_change_seat(change, command.change_seat());
    case pb::Command::kForceQuorum:
      return apply_force_quorum(change, command.force_quorum());
    case pb::Command::kNetworksSeen:
      return apply_networks_seen(change, command.networks_seen());
    case pb::Command::kTurns:
      return apply_turns(change, command.turns());
    case pb::Command::kStartGroup:
      return apply_start_group(change, command.start_group());
    case pb::Command::kStopGroup:
      return apply_stop_group(change, command.stop_group());
    case pb::Command::kEndBalancing:
      return apply_end_balancing(change);
    case pb::Command::kWitnessSeen:
      return apply_witness_seen(change, command.witness_seen());
    case pb::Command::kRecordPauses:
      return apply_record_pauses(change, command.record_pauses());
    case pb::Command::kQuorumGap:
      return apply_quorum_gap(change, command.quorum_gap());
    case pb::Command::kStorageSeen:
      return apply_storage_seen(change, command.storage_seen());
    case pb::Command::kEndLeaseChange:
      return apply_end_lease_change(change, command.end_lease_change());
    case pb::Command::kCheckState:
      return;  // about the state, not of it: the member compares
    case pb::Command::BODY_NOT_SET:
      // Skipping an unknown command would fork the state, so the node stops.
      assert(command.body_case() != pb::Command::BODY_NOT_SET);
      return;
  }
}

// Any change of a group may be the one that its task has been waiting for.
void settle_waiting_tasks(Change& change) {
  std::vector<std::string> waiting;
  for (const std::string& name : change.applied().vms) {
    const pb::Vm* group = change.state().group(name);
    if (group != nullptr && group->group_task() != 0) waiting.push_back(name);
  }
  for (const std::string& name : waiting) settle_group(change, name);
}

}  // namespace

std::string known_name(const ClusterState& state, const ObjectName& object) {
  switch (object.kind) {
    case ObjectKind::kVm:
    case ObjectKind::kGroup:
      return state.vm_name(object.name);
    case ObjectKind::kResource:
      return resource_called(state, object.name);
    case ObjectKind::kVolume:
      return volume_called(state, object.name);
    case ObjectKind::kNode:
      return state.names().canonical(object.name);
    case ObjectKind::kNetwork: {
      const NetworkId id = find_network(state, object.name);
      return id == 0 ? object.name : state.names().network(id);
    }
    case ObjectKind::kCluster:
      return object.name;
    case ObjectKind::kSwitch:
      return switch_called(state, object.name).value_or(object.name);
    default:
      return configuration_called(state, object.kind, object.name);
  }
}

pb::Request with_known_names(const ClusterState& state, pb::Request request) {
  if (request.has_set_property()) {
    use_known_names(state, *request.mutable_set_property());
  } else if (const auto* body = pb::Request::descriptor()->FindFieldByNumber(request.body_case())) {
    use_known_names(state, *pb::Request::GetReflection()->MutableMessage(&request, body));
  }
  return request;
}

Applied apply(ClusterState& state, const pb::Command& command, Index index, Mistakes mistakes) {
  const Duration time_before = state.policy_time();
  Change change(state, command, index, mistakes);
  const bool is_restore =
      command.has_node_joined() && has_snapshot_mark(state, command.node_joined().node());
  perform(change, command);
  if (change.applied().nodes) end_forced_quorum(change);
  settle_storage_spaces(change);
  settle_core_groups(change);
  settle_unclustered_vms(change);
  end_waits_on_evicted_nodes(change);
  if (change.slots_noted()) begin_due_migrations(change);
  settle_needs(change);
  settle_waiting_tasks(change);
  if (!is_restore) begin_balancing_if_due(change, time_before);
  if (state.has_related_groups() && !change.applied().vms.empty() &&
      !state.objects_with(ObjectKind::kAffinityRule, "Volumes").empty()) {
    change.applied().volumes = true;  // A volume may have to follow a group.
  }
  settle_outages(change);
  if (state.has_renamed_vms()) add_guest_names(change);
  return std::move(change.applied());
}

}  // namespace failsim
