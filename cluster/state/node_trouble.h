// Nodes in trouble: isolated ones, and those in quarantine.
//
// A node that is not heard and is not proven dead is isolated while its leases may be in force: it
// is Down, and its VMs are left alone. The VM lease is longer than the detection time by
// ResiliencyDefaultPeriod. A node that fails QuarantineThreshold times within an hour may not join
// for QuarantineDuration; no more than a quarter of the nodes, but always one, are kept out in this
// way. In the profile `fast`, isolation and quarantine are off by default.
#pragma once

#include <cstdint>
#include <string>

#include "cluster/base/time.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// StatusInformation of a node, beside the bits of its drain (clusapi.h).
inline constexpr std::uint32_t kNodeIsolated = 0x1;
inline constexpr std::uint32_t kNodeQuarantined = 0x2;

// "Isolated, Drain Completed"; "Normal" if no bit is set.
std::string node_status_text(std::uint32_t bits);

// `policy_now`: as policies count time.
bool is_quarantined(const pb::Node& node, Duration policy_now);

// It was Up and has failed: whether that puts it in quarantine. Changes `node` alone.
bool note_departure(const ClusterState& state, pb::Node& node);

}  // namespace failsim
