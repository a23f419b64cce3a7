// The cluster under the names, labels and types of windows_exporter, so that boards and alerts made
// for a real one work. What failsim has no value for is left out.
#pragma once

#include "cluster/state/cluster_state.h"
#include "node/api/exposition.h"

namespace failsim::node {

// Without a quorum the collectors fail, and the cluster service counts as stopped.
void add_windows_metrics(const ClusterState& state, NodeId self, bool has_quorum, Exposition& out);

}  // namespace failsim::node
