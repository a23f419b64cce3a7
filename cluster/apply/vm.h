// Creates and deletes VMs, and takes them through the state diagram.
#pragma once

#include <optional>
#include <string>

#include "cluster/apply/change.h"

namespace failsim {

// Returns a GUID in upper case that every replica derives alike for the entry with this index.
std::string make_guid(const ClusterState& state, const std::string& name, Index index);

// Records an administrator's latest request, which decides whether the group starts with the
// cluster.
void note_persistent_state(Change& change, const std::string& group, bool online);
// Returns the method that takes the VM offline: its NextOfflineAction, or else its OfflineAction.
VmMethod way_offline(const Change& change, const pb::Vm& vm);
// Resets NextOfflineAction, which applies only once.
void use_up_next_offline_action(Change& change, const std::string& vm);
// Returns the error for a VM that should run, but fits on no node.
// `obstacle` is the planner's explanation if the cause is not memory.
Error no_room_for(const Change& change, const pb::Vm& vm, const std::string& obstacle = "");
Why why_no_room(const Change& change, const pb::Vm& vm, const std::string& obstacle);
// Returns an error if the VM cannot start on `node`, which is Up.
std::optional<Error> start_refused(const Change& change, const pb::Vm& vm, const pb::Node& node);

void apply_create_vm(Change& change, const pb::Request::CreateVm& request);
void apply_delete_vm(Change& change, const pb::Request::DeleteVm& request);
void apply_vm_method(Change& change, const pb::Request::VmMethod& request);
void apply_vm_step(Change& change, const pb::Command::VmStep& command);
// Stops the VM. It starts again when a node has room for it.
void apply_preempt(Change& change, const pb::Command::Preempt& command);
void apply_vm_step_failed(Change& change, const pb::Command::VmStepFailed& command);

}  // namespace failsim
