// Generates random cluster files for tests and benchmarks.
#pragma once

#include <cstdint>
#include <string>

namespace failsim::whatif {

struct RandomClusterShape {
  std::uint32_t nodes = 3;
  std::uint32_t vms = 10;
  std::uint32_t percent_in_use = 60;  // of the memory of a node, about
  std::uint32_t sites = 1;
  bool has_equal_nodes = true;  // as those of the virtual world are
  // This adds volumes, disks, switches, addresses, group sets and Storage Spaces Direct. Such a
  // cluster has the default heartbeat settings.
  bool has_dependencies = false;
};

// Generates VMs of four sizes. Some are off, and a third have a priority, owner lists or
// anti-affinity. A node is declared Down after 750 ms.
std::string drawn_cluster(std::uint64_t seed, const RandomClusterShape& shape);

// 2 to 6 nodes, from half empty to nearly full.
RandomClusterShape small_shape(std::uint64_t seed);

}  // namespace failsim::whatif
