// Keeps the bounds of the leases (cluster/state/leases.h), and records that a role lease has ended.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

// Follows a change of the cluster's properties. A longer lease binds at once, but a shorter one
// only after the leader has waited (cluster/leader/lease_bound_watch.h).
void raise_lease_bound(Change& change);
void apply_set_lease_bound(Change& change, const pb::Command::SetLeaseBound& command);
// Keeps the core groups on an isolated node while its role lease may be valid. The row is
// not stored.
void hold_core_groups(const Change& change, const pb::Command::NodeDown& command, pb::Node& node);
void apply_role_lease_over(Change& change, const pb::Command::RoleLeaseOver& command);

}  // namespace failsim
