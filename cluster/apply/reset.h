// Returns the cluster database to the state that its bootstrap describes, for `failsim reset`.
//
// One request does all that is possible at once. A VM can be deleted only when its guest has
// stopped, so the client repeats the request until the reply names nothing that remains. The
// reply's task, if any, is worth waiting for before that. The members, the witness, the failure
// counts, the events, the tasks and the cluster time are kept.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

void apply_reset(Change& change, const pb::Request::Reset& request);

}  // namespace failsim
