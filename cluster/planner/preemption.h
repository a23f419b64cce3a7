// Finds the VMs to stop so that a VM with a higher Priority can start (MinimumPreemptorPriority,
// MinimumNeverPreemptPriority). One object serves one state, and reads each node at most once.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "cluster/planner/placement.h"

namespace failsim::planner {

class Preemption {
 public:
  explicit Preemption(const ClusterState& state) : state_(state) {}

  // Returns the VMs to stop, or nothing if preemption cannot help. The list is empty if the VMs
  // that are being stopped already will free enough memory.
  std::optional<std::vector<const pb::Vm*>> victims(const Placement& placement,
                                                    const Demand& demand);

 private:
  struct Reserve {
    // Negative if the node's VMs use memory that RootMemoryReserved now claims.
    std::int64_t free_bytes = 0;
    std::vector<std::pair<std::uint64_t, const pb::Vm*>> stoppable;  // the lowest priority first
  };
  const Reserve& reserve_of(const pb::Node& node);

  const ClusterState& state_;
  std::optional<std::uint64_t> lowest_priority_;
  std::map<NodeId, Reserve> reserves_;
};

}  // namespace failsim::planner
