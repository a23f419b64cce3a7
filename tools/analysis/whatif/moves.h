// Proposes moves of VMs that gather a cluster's free memory where a failover needs it. Like the
// other remedies, they are guesses that advice.h checks.
#pragma once

#include <optional>
#include <vector>

#include "tools/analysis/whatif/remedies.h"

namespace failsim::whatif {

// Returns moves of which each alone might let the case's VMs fit into the memory that is free.
std::vector<Remedy> single_moves_for(const Forecast& cluster, const Outcome& outcome);

// Returns the next move of a series that empties one node for the largest VM that lacks memory.
// `after` is the state in which the case ends. No VM of the `earlier` moves is moved again.
std::optional<Remedy> next_move_for(const Forecast& cluster, const Outcome& outcome,
                                    const ClusterState& after, const std::vector<Remedy>& earlier);

}  // namespace failsim::whatif
