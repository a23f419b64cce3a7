// Validates and stores the properties that clients write.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

void apply_set_property(Change& change, const pb::Request::SetProperty& request);
// Call this after a property of the cluster has changed.
void raise_lease_bound(Change& change);

}  // namespace failsim
