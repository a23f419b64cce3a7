// Records what caused an event, so that nobody has to guess it from times or sentences.
#pragma once

#include <string>

#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// Adds what follows from the command.
void complete_context(pb::EventRecord& event, const pb::Command& command,
                      const ClusterState& state);
// Returns the ID of the request that the command is or carries out, or an empty string.
std::string request_behind(const pb::Command& command, const ClusterState& state);

}  // namespace failsim
