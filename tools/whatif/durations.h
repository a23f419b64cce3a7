// How long that takes which the cluster has ordered and a host performs.
#pragma once

#include <cstdint>

#include "cluster/state/cluster_state.h"
#include "cluster/time.h"
#include "cluster/units.h"

namespace failsim::whatif {

// About what a link of 10 Gbit/s carries.
inline constexpr std::uint64_t kUsualLinkBytesPerSecond = kGibibyte;

// Until the guest has done the step that the VM's operation waits for: booted, saved, shut down.
Duration time_of_step(const ClusterState& state, const pb::Vm& vm);

// Until the VM's memory has left its node once, if it has the link for itself.
Duration time_of_migration(const ClusterState& state, const pb::Vm& vm,
                           std::uint64_t link_bytes_per_second);

}  // namespace failsim::whatif
