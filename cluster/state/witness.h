// The resource that stands for the witness. The witness votes only while that resource works.
//
// It is either a disk that an administrator has moved into the Cluster Group, or the built-in
// resource of resource_view.h.
#pragma once

#include <string>

#include "cluster/state/cluster_state.h"

namespace failsim {

// Returns the disk in the Cluster Group that stands for the disk witness, or null.
const pb::Resource* witness_disk(const ClusterState& state);
bool stands_for_witness(const ClusterState& state, const std::string& resource);
// Returns the state of the built-in resource, provided that the witness is reachable.
pb::ResourceState built_in_witness_state(const pb::Cluster& cluster);
// Returns true if the resource has failed or was taken offline. A move of the Cluster Group does
// not count: quorum must never wait for a group, whose moves need quorum.
bool is_witness_stopped(const ClusterState& state);

}  // namespace failsim
