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

std::optional<Error> add_adapter(const Change& change, HardwareEdit& edit,
                                 const pb::Request::AddAdapter& request);
std::optional<Error> set_adapter(const Change& change, HardwareEdit& edit,
                                 const pb::Request::SetAdapter& request);
std::optional<Error> remove_adapter(const Change& change, HardwareEdit& edit,
                                    const pb::Request::RemoveAdapter& request);
void apply_add_switch(Change& change, const pb::Request::AddSwitch& request);
void apply_rename_switch(Change& change, const pb::Request::RenameSwitch& request);
void apply_remove_switch(Change& change, const pb::Request::RemoveSwitch& request);

}  // namespace failsim
