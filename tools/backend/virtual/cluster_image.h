// The snapshot of a virtual cluster: copies of all its disks as of one instant. As on real
// processes, a cluster that is reset to it starts cold from these disks.
#pragma once

#include <map>
#include <memory>

#include "tools/backend/client/directory.h"
#include "tools/backend/simulation/world.h"

namespace failsim::cli {

struct ClusterImage {
  std::map<NodeId, std::unique_ptr<MemoryStore>> databases;
  VolumeMemory volume;
  ClusterState state;
  std::int64_t wall_time_ns = 0;
};

ClusterImage take_image(sim::World& world, std::int64_t wall_time_ns);
// No process of `world` may have started. The directory must have been restored already.
void restore_image(const ClusterImage& image, const ClusterDirectory& directory, sim::World& world);

}  // namespace failsim::cli
