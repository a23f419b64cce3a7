// Reports how far the drain of a node is, for the diagnosis and the object model.
#pragma once

#include <string>
#include <vector>

#include "cluster/state/cluster_state.h"

namespace failsim::diagnosis {

// Both lists are empty unless the node is draining. The queue begins with the highest priority.
std::vector<std::string> moving_roles(const ClusterState& state, const pb::Node& node);
std::vector<std::string> queued_roles(const ClusterState& state, const pb::Node& node);

// Returns a phrase such as "3 of 10 roles moved, 2 moving, 5 queued".
std::string drain_progress(const ClusterState& state, const pb::Node& node);

}  // namespace failsim::diagnosis
