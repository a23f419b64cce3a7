// Tells a hypervisor how fast the source of a migration may send.
#pragma once

#include <cstdint>

#include "cluster/effects.h"
#include "cluster/migration/bandwidth.h"

namespace failsim {

// Returns 0 if nothing limits the transfer. `own_link` is the speed of the hypervisor's link, or 0.
// It applies unless MigrationLinkSpeed is set, whose share is already in the order's limit.
inline std::uint64_t bandwidth_of(const TransferOrder& order, std::uint64_t own_link) {
  return smaller_bandwidth(
      order.parameters.bandwidth_bytes_per_second(),
      order.link_bytes_per_second == 0 ? bandwidth_share(own_link, order.link_sharers) : 0);
}

}  // namespace failsim
