// Takes VMs out of the cluster and into it, and keeps the rows of unclustered VMs in step with
// their nodes. cluster/state/unclustered.h defines the terms.
#pragma once

#include <optional>

#include "cluster/apply/change.h"

namespace failsim {

// The owner of a VM has this long to acknowledge a LeaseChange.
inline constexpr Duration kLeaseChangeLimit = 10 * kSecond;

std::optional<Error> clustering_refused(const Change& change, const pb::Vm& vm, bool is_clustered);
// Changes the row, but does not put it. If the row then has a LeaseChange, the request is complete
// only when the task of that change is.
void set_clustered(Change& change, pb::Vm& vm, bool is_clustered);
void apply_end_lease_change(Change& change, const pb::Command::EndLeaseChange& command);

// Hands the node's unclustered VMs to the next incarnation of the same computer boot. They keep
// their epochs and guests. Call it before the node's row gets the new incarnation.
void adopt_unclustered_vms(Change& change, NodeId node, Incarnation next);
// Ends the tasks that wait for an owner in vain, or no longer have to. Every command ends with it.
void settle_unclustered_vms(Change& change);

}  // namespace failsim
