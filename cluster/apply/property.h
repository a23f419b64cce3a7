// Validates and stores the properties that clients write.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

void apply_set_property(Change& change, const pb::Request::SetProperty& request);

}  // namespace failsim
