// Starts and stops that cannot begin with the operator's request, because they have to wait for
// providers, for preemption or for another operation. The request records the intent, and the
// planner later proposes the start or the stop.
#pragma once

#include <string>

#include "cluster/apply/change.h"

namespace failsim {

// Marks the group's offline providers, and theirs, to be started.
void request_providers(Change& change, const std::string& group);
// Accepts the request with a task that ends when the VM runs or cannot be started.
void request_start(Change& change, pb::Vm vm);
// The VM goes offline as soon as it can. The row is not stored.
void request_stop(pb::Vm& vm);
// The VM is no longer going to be started. The row is not stored.
void give_up_start(pb::Vm& vm);
void apply_start_group(Change& change, const pb::Command::StartGroup& command);
void apply_stop_group(Change& change, const pb::Command::StopGroup& command);

}  // namespace failsim
