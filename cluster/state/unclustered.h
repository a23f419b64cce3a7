// Derives from the replicated state what is known about the guest of an unclustered VM.
//
// Such a guest is "unleased": it executes without a lease, and outlives the Cluster service of its
// computer. No timeout can therefore prove that it has stopped.
// Its VM is "pinned" until the owner acknowledges otherwise or the computer is known to have ended.
// docs/internals/safety.md has the argument.
#pragma once

#include "cluster/base/error.h"
#include "cluster/state/cluster_state.h"
#include "cluster/vm/vm_state.h"

namespace failsim {

// Returns true if the owner, once it has applied this state, runs the guest without a lease.
bool is_unleased(const pb::Vm& vm);
// Returns true if a guest that the owner has, or gets, may be unleased and alive.
bool may_outlive_service(const ClusterState& state, const pb::Vm& vm);
// Returns true if a guest may be executing without a lease, even on an owner that lags behind.
bool is_pinned(const ClusterState& state, const pb::Vm& vm);
// Returns true if the VM is pinned to a node that is not Up, so its row may be outdated.
bool is_out_of_reach(const ClusterState& state, const pb::Vm& vm);
// Returns the error for a request that needs the owner of such a VM.
Error owner_out_of_reach(const ClusterState& state, const pb::Vm& vm);
// Returns the state for clients. It is Invalid if the guest may as well be alive as dead.
VmState shown_state(const ClusterState& state, const pb::Vm& vm);

}  // namespace failsim
