// Reads the fields of a VM's row (pb::Vm) as the types of the core.
#pragma once

#include <optional>
#include <string>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/state/cluster_state.h"
#include "cluster/vm/lifecycle.h"
#include "cluster/vm/task_result.h"
#include "cluster/vm/vm_state.h"

namespace failsim {

bool same_epoch(const pb::Epoch& a, const pb::Epoch& b);
Epoch epoch_of(const pb::Epoch& epoch);
void set_epoch(pb::Epoch* to, const Epoch& epoch);

VmState state_of(const pb::Vm& vm);
// Returns the plan of the VM's current operation. The VM must have one.
const Plan& plan_under_way(const pb::Vm& vm);
// Returns true if the current operation ends in Running: a start, a reset or a restart.
bool is_starting(const pb::Vm& vm);
// Returns true if the VM is starting from its saved state.
bool is_restoring(const pb::Vm& vm);
// Returns true if the VM does not run, and the cluster will not start it.
bool is_off(const pb::Vm& vm);
// Returns true if the group keeps its node from counting as drained.
bool keeps_node_in_use(const ClusterState& state, const pb::Vm& group);
// Returns the error for a request while an operation or a migration of the VM is under way.
std::optional<Error> vm_busy(const pb::Vm& vm);

// A pb::Failure stores how a task is going to end. An empty one means success.
pb::Failure failure_of(VMTaskResult result, std::string message, std::string next);
VMTaskResult result_of(const pb::Failure& failure);
Error error_of(const pb::Failure& failure);

}  // namespace failsim
