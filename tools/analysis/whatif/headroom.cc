#include "tools/analysis/whatif/headroom.h"

#include <algorithm>
#include <string>
#include <utility>

#include "cluster/base/units.h"

namespace failsim::whatif {

Result<Headroom> headroom_of(const Forecast& cluster, const std::vector<Case>& cases,
                             std::uint64_t vm_bytes) {
  Headroom headroom{vm_bytes, 0, 0, cluster.survives(cases)};
  for (const auto& [id, node] : cluster.state().nodes()) {
    if (node->state() != pb::NODE_UP || node->paused()) continue;
    headroom.fitting += cluster.state().memory_free(*node) / vm_bytes;
  }
  std::size_t too_many = std::min(headroom.fitting, kMostHeadroom) + 1;
  for (Forecast survivor = cluster; headroom.is_survived_now && headroom.survived + 1 < too_many;) {
    const std::size_t count = (headroom.survived + too_many) / 2;
    Forecast fuller = survivor;
    for (std::size_t number = headroom.survived + 1; number <= count; ++number) {
      const auto refused = fuller.change("add \"vm/new VM (" + std::to_string(number) +
                                         ")\" memory " + exact_size(vm_bytes));
      if (refused) return *refused;
    }
    if (fuller.survives(cases)) {
      headroom.survived = count;
      survivor = std::move(fuller);
    } else {
      too_many = count;
    }
  }
  return headroom;
}

}  // namespace failsim::whatif
