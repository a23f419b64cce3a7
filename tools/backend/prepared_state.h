// Computes the state from which an imported cluster starts, for both backends. This file is pure.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "cluster/base/durable.h"
#include "cluster/state/cluster_state.h"
#include "storage/proto/volume.pb.h"

namespace failsim::cli {

struct InitialState {
  ClusterState state;
  Index applied = 0;              // the number of commands that were applied to `state`
  std::int64_t wall_time_ns = 0;  // the Unix time of these commands
};

// Receives the state in which all nodes are Up, and applies further commands to it.
using PrepareState = std::function<void(InitialState&)>;

inline constexpr std::uint32_t kLargestInstanceBase = UINT32_MAX - kLastMember;

// The state names the first process of each node. Its instance is `instance_base` plus the node's
// ID.
InitialState prepared_state(const pb::Bootstrap& bootstrap, std::uint32_t instance_base,
                            std::int64_t wall_time_ns, const PrepareState& prepare);

// Returns the content of every node's database, as after the installation of a Raft snapshot.
Recovered as_database(const InitialState& initial);

// Returns the requests that write the files of the saved VMs to the shared volume.
std::vector<pb::VolumeRequest> saved_state_writes(const ClusterState& state);

}  // namespace failsim::cli
