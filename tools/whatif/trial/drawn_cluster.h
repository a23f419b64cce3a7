// Clusters by chance, as their files.
#pragma once

#include <cstdint>
#include <string>

namespace failsim::whatif {

struct DrawnShape {
  std::uint32_t nodes = 3;
  std::uint32_t vms = 10;
  std::uint32_t percent_in_use = 60;  // of the memory of a node, about
  std::uint32_t sites = 1;
  bool has_equal_nodes = true;  // as those of the virtual world are
};

// VMs of four sizes, of which some are off and a third have a priority, owners or others to be
// apart from. A node is Down after 750 ms.
std::string drawn_cluster(std::uint64_t seed, const DrawnShape& shape);

// 2 to 6 nodes, from half empty to nearly full.
DrawnShape small_shape(std::uint64_t seed);

}  // namespace failsim::whatif
