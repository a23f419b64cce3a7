// Begins and ends the rounds of VM load balancing (state/balancing.h).
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

// Called at the end of every entry. `before` is the policy time of the previous entry.
void begin_balancing_if_due(Change& change, Duration before);
void apply_end_balancing(Change& change);

}  // namespace failsim
