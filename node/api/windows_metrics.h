// Exports the cluster with the metric names, labels and types of windows_exporter, so that
// dashboards and alerts written for a real cluster work. Metrics that failsim does not simulate are
// omitted.
#pragma once

#include "cluster/state/cluster_state.h"
#include "node/api/exposition.h"

namespace failsim::node {

// Without a quorum the collectors fail, and the cluster service counts as stopped.
void add_windows_metrics(const ClusterState& state, NodeId self, bool has_quorum,
                         std::int64_t wall_time_ns, Exposition& out);

}  // namespace failsim::node
