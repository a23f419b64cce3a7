// Takes the two resources of a VM offline and online separately. While its configuration resource
// is offline, a VM is not registered with Hyper-V (is_registered() in
// cluster/state/resource_view.h).
#pragma once

#include <optional>
#include <string>

#include "cluster/apply/change.h"

namespace failsim {

// Returns the error if the request is one for Hyper-V, and its VM is not registered.
std::optional<Error> unregistered_refusal(const ClusterState& state, const pb::Request& request);

// The group has been told to go offline. Its configuration resource follows when the VM is off.
void stop_configuration(Change& change, const std::string& group);
// Returns true if the VM needs its configuration: it starts, could not be stopped or has no role.
bool needs_configuration(const pb::Vm& vm);

// These perform the request for a resource of a VM. They return false if they leave it to the
// caller.
bool bring_vm_resource_online(Change& change, const std::string& resource);
bool take_vm_resource_offline(Change& change, const std::string& resource);

}  // namespace failsim
