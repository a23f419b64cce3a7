// Records in each event what led to it, as far as its command shows that.
#pragma once

#include "cluster/proto/command.pb.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

// Removes the context instead if the command's apply version has none.
void complete_context(pb::EventRecord& event, const pb::Command& command);

}  // namespace failsim
