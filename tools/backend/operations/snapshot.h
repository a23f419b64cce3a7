// Implements `failsim snapshot` and `failsim reset --to`.
//
// A snapshot has every member's cluster database and the files of the Cluster Shared Volumes, but
// not the memory of running VMs. A reset kills all processes and starts them from these files, so
// the guests boot again. The nodes take over the saved rows unchanged
// (cluster/apply/snapshot_mark.h). Every refusal is thrown as a Failure. Concurrent calls take
// turns.
#pragma once

#include <string>

#include "tools/backend/client/client.h"

namespace failsim::cli {

// Waits until the cluster is at rest, and saves it. The VMs keep running. A snapshot of the same
// name is replaced. `name` must be valid as the name of a cluster. Returns a row as in the list.
json::object save_snapshot(Client& client, const std::string& name);

// Returns when the cluster is at rest in the saved state.
json::object reset_to_snapshot(Client& client, const std::string& name);

// Returns a row for each snapshot: name, time, nodes and vms. Only the name is set if the manifest
// is unreadable.
json::array list_snapshots(const ClusterDirectory& directory);

// Returns the name, as a row.
json::object delete_snapshot(const ClusterDirectory& directory, const std::string& name);

}  // namespace failsim::cli
