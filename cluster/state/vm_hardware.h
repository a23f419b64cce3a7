// Reads the hardware of a VM, which has no row while it is the default.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cluster/base/error.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// Both return the row, or the default.
const pb::Hardware& hardware_row(const ClusterState& state, const std::string& vm);
const RowPtr<pb::Hardware>& shared_hardware(const ClusterState& state, const std::string& vm);

std::string switch_of(const ClusterState& state, const std::string& vm, const pb::Adapter& adapter);
// By default, only an unclustered VM is started by its node. The cluster starts the others.
pb::StartAction start_action_of(const pb::Vm& vm, const pb::Hardware& hardware);
// Returns the folder that Hyper-V shows as the VM's Path.
std::string configuration_folder(const ClusterState& state, const pb::Vm& vm,
                                 const pb::Hardware& hardware);

// Returns the value of a JSON property, if it is a view of rows.
std::optional<Value> hardware_view(const ClusterState& state, const std::string& object,
                                   std::string_view property);

}  // namespace failsim
