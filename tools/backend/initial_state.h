// Lets a new cluster start from a prepared state instead of an empty one, as `up --import` does.
//
// The state is computed once, and every node's database is formatted with it as with a Raft
// snapshot. The state already names the first process of each node as the owner of its groups. The
// processes therefore start their guests without any Raft log entry. Any later process has another
// incarnation, and takes over the groups as after every restart.
//
// All functions throw a Failure if a file cannot be read or written.
#pragma once

#include <cstdint>
#include <optional>

#include "cluster/state/cluster_state.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/prepared_state.h"

namespace failsim::cli {

// Writes the state to the directory's initial_state_file(), for `failsim-node format`, and the
// files of saved VMs to the volume. Returns the state. With a start time, nothing in it is random.
ClusterState write_initial_state(const ClusterDirectory& directory, const pb::Bootstrap& bootstrap,
                                 const PrepareState& prepare,
                                 std::optional<std::int64_t> start_time_ns);

// Returns the instance that the node's next process must have, until the cluster has been ready.
std::optional<std::uint32_t> reserved_instance(const ClusterDirectory& directory, NodeId node);
bool has_reserved_instances(const ClusterDirectory& directory);
void release_reserved_instances(const ClusterDirectory& directory);

}  // namespace failsim::cli
