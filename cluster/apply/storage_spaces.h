// Keeps the copies of Storage Spaces Direct (state/storage_spaces.h) in step with the nodes.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

// Runs after every command. It marks copies as stale, begins and ends repairs, and takes volumes
// offline or brings them back.
void settle_storage_spaces(Change& change);

}  // namespace failsim
