// The property `program` of a VM, which shows the user's own program in it.
#pragma once

#include "node/model/model.h"

namespace failsim::model {

extern const Class kGuestProgram;

bool has_program(const Snapshot& snapshot, const pb::Vm& vm);
// Returns null if the VM has had no program.
Value program_of_vm(const Object& vm);

}  // namespace failsim::model
