// Passes a loss or a recovery on to the groups that depend on it (cluster/state/needs.h).
//
// Most effects are functions of the state, so it is enough to mark the affected groups as changed.
// The leader and the owner nodes then look at those groups, and at no others.
#pragma once

#include <string>

#include "cluster/apply/change.h"

namespace failsim {

void mark_vms_on_volume(Change& change, const std::string& volume);
// Call this after an interface of the node has failed or recovered.
void settle_links_on(Change& change, NodeId node);

// Runs at the end of each command. It records which VMs are disconnected, and warns of a VM that
// has left a local file behind.
void settle_needs(Change& change);

}  // namespace failsim
