// Collects the evidence of a simulation, for the account of its incidents.
#pragma once

#include "node/incident/evidence.h"
#include "tools/backend/simulation/world.h"

namespace failsim::sim {

// Returns the newest state that any member has had.
const ClusterState& newest_state(const World& world);

incident::Evidence evidence_of(const World& world);

}  // namespace failsim::sim
