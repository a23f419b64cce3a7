// Records the faults that clients have injected, and advances policy time.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

void apply_note_fault(Change& change, const pb::Request::NoteFault& request);
void apply_advance_time(Change& change, const pb::Request::AdvanceTime& request);

}  // namespace failsim
