// Adds and removes generic resources, and takes them through their states.
#pragma once

#include <string>

#include "cluster/apply/change.h"

namespace failsim {

// Returns the row of a resource. If it has none, this refuses the request and returns null. For the
// resource of a VM, the refusal recommends the command `instead`.
const pb::Resource* resource_row(Change& change, const std::string& name,
                                 const std::string& instead);
std::optional<Error> new_resource_name_refused(const ClusterState& state, const std::string& name);
Error witness_is_fixed(const std::string& resource);

void apply_add_resource(Change& change, const pb::Request::AddResource& request);
void apply_remove_resource(Change& change, const pb::Request::RemoveResource& request);
void apply_move_resource(Change& change, const pb::Request::MoveResource& request);
void apply_online_resource(Change& change, const pb::Request::OnlineResource& request);
void apply_offline_resource(Change& change, const pb::Request::OfflineResource& request);
void apply_fail_resource(Change& change, const pb::Request::FailResource& request);
void apply_depend_resource(Change& change, const pb::Request::DependResource& request);
void apply_resource_step(Change& change, const pb::Command::ResourceStep& command);
// Applies the restart policy of the VM's resource after its guest has failed and is off. The VM is
// restarted on its node, fails over, or stays failed.
void recover_vm(Change& change, pb::Vm& vm, pb::ResourceState from = pb::RESOURCE_ONLINE);
void remove_resources(Change& change, const std::string& group);

// Requests the resource to go online or offline. A failed resource starts afresh.
void want(Change& change, pb::Resource resource, bool online);

}  // namespace failsim
