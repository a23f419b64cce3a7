// From the YAML of a cluster to what it is born with, and the requests that follow.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "tools/backend/cluster_file/cluster_file.h"

namespace failsim::whatif {

// Fills all but the state. It checks the form of everything; whether the parts go together is the
// cluster's to say.
std::vector<scenario::Problem> read_steps(std::string_view text, std::uint64_t node_memory_bytes,
                                          const ProfileChoice& profile, ClusterFile& file);

}  // namespace failsim::whatif
