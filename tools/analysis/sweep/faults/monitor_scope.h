// Infers from a monitor's reads which parts of the cluster it watches. That decides which faults
// the monitor gets, and which of them it must show.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

// This is a set of the following bits.
using ClusterParts = std::uint32_t;
inline constexpr ClusterParts kMemberPart = 1;  // The members are the nodes and the witness.
inline constexpr ClusterParts kRolePart = 2;
inline constexpr ClusterParts kVolumePart = 4;
inline constexpr ClusterParts kNetworkPart = 8;

struct MonitorScope {
  ClusterParts watched = 0;  // The monitor asks for these parts. The set is never empty.
  ClusterParts visible = 0;  // These also include the parts of a summary that it reads.
};

// Takes a run without faults. Parts in which nothing can fail are left out.
MonitorScope monitor_scope_of(const Run& run);

// These return what can fail in the cluster. If `node` is not empty, only its own objects count.
std::vector<std::string> online_roles(const EndState& state, const std::string& node);
std::vector<std::string> online_volumes(const EndState& state, const std::string& node);
// Returns a network without which the nodes still reach each other, or 0.
NetworkId redundant_network(const EndState& state);

}  // namespace failsim::cli::sweep
