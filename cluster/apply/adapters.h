// Applies the requests for the network adapters of VMs and the virtual switches of nodes.
#pragma once

#include <optional>
#include <string>

#include "cluster/apply/change.h"

namespace failsim {

struct HardwareEdit;

// Connects the adapter to a switch of the VM's node. An empty name disconnects the adapter.
std::optional<Error> connect(const ClusterState& state, HardwareEdit& edit, pb::Adapter& adapter,
                             const std::string& typed);

void apply_add_adapter(Change& change, const pb::Request::AddAdapter& request);
void apply_set_adapter(Change& change, const pb::Request::SetAdapter& request);
void apply_remove_adapter(Change& change, const pb::Request::RemoveAdapter& request);
void apply_add_switch(Change& change, const pb::Request::AddSwitch& request);
void apply_rename_switch(Change& change, const pb::Request::RenameSwitch& request);
void apply_remove_switch(Change& change, const pb::Request::RemoveSwitch& request);

}  // namespace failsim
