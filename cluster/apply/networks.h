// Applies what the leader has seen of the networks.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

void apply_networks_seen(Change& change, const pb::Command::NetworksSeen& command);

}  // namespace failsim
