#include "tools/whatif/durations.h"

#include <algorithm>

namespace failsim::whatif {

Duration time_of_step(const ClusterState& /*state*/, const pb::Vm& /*vm*/) {
  return 2 * kMillisecond;
}

Duration time_of_migration(const ClusterState& state, const pb::Vm& vm,
                           std::uint64_t link_bytes_per_second) {
  const std::uint64_t limit =
      state.property(ObjectKind::kNode, node_name(vm.owner()), "MigrationBandwidthLimit").number();
  const std::uint64_t rate = std::min(link_bytes_per_second, limit == 0 ? UINT64_MAX : limit);
  const std::uint64_t milliseconds = vm.config().memory_bytes() * 1000 / rate;
  return static_cast<Duration>(std::min<std::uint64_t>(milliseconds, 24 * kHour / kMillisecond)) *
         kMillisecond;
}

}  // namespace failsim::whatif
