// The parts of GET /metrics: the numbers of the node that is asked, and those of the cluster.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "cluster/diagnosis/diagnosis.h"
#include "cluster/state/cluster_state.h"
#include "node/api/exposition.h"
#include "node/api/service.h"

namespace failsim::node {

// On the loop's thread. Events are counted when somebody asks, from the oldest that is kept.
class NodeMetrics {
 public:
  Exposition read(NodeService& node);

 private:
  void count_events(const ClusterState& state);

  std::uint64_t counted_ = 0;  // the number of the last event
  std::map<std::string, std::uint64_t> events_;
  std::uint64_t failovers_ = 0;
};

// Adds the number of VMs in each state and in each migration phase.
void add_vm_counts(const ClusterState& state, Exposition& out);
// Adds a series for each problem, and the number of problems of each severity.
void add_problem_metrics(const std::vector<diagnosis::Problem>& problems, Exposition& out);

// Adds the model's own metrics and those of windows_exporter's collector `mscluster`.
void add_model_metrics(const model::Snapshot& snapshot, Exposition& out);
// Without a quorum, windows_exporter's collectors fail, and the cluster service counts as stopped.
void add_windows_metrics(const ClusterState& state, NodeId self, bool has_quorum,
                         std::int64_t wall_time_ns, Exposition& out);

}  // namespace failsim::node
