// Creates and retires the databases and processes of members, after the cluster has changed them.
#pragma once

#include "tools/backend/client/client.h"
#include "tools/backend/operations/operation_lock.h"

namespace failsim::cli {

// A command holds this lock while it creates, retires, copies or replaces the members' directories.
// A command that also needs lock_snapshots() takes that lock first.
[[nodiscard]] OperationLock lock_members(const ClusterDirectory& directory);

// Implements control::Cluster::admit_members().
void admit_members(Client& client, const std::string& asked_for);

}  // namespace failsim::cli
