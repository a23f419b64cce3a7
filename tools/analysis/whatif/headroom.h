// Finds how many more VMs of one size a cluster can run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "tools/analysis/whatif/prediction.h"

namespace failsim::whatif {

inline constexpr std::size_t kMostHeadroom = 10'000;  // VMs; the search stops there

struct Headroom {
  std::uint64_t vm_bytes = 0;
  std::size_t fitting = 0;   // This many fit into the free memory.
  std::size_t survived = 0;  // With this many every case is survived, and with one more it is not.
  bool is_survived_now = true;
};

// Each new VM has the default settings, and starts on the node with the most free memory.
Result<Headroom> headroom_of(const Forecast& cluster, const std::vector<Case>& cases,
                             std::uint64_t vm_bytes);

}  // namespace failsim::whatif
