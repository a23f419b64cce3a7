// Stops, fails and starts the witness's built-in resource (state/witness.h). The leader then
// changes the witness's vote like any other, so the quorum is never at risk (state/votes.h).
#pragma once

#include <optional>
#include <string>

#include "cluster/apply/change.h"

namespace failsim {

// Returns an error if the nodes that are Up need the witness's vote for their quorum.
std::optional<Error> witness_needed(const ClusterState& state);
// Answers a request to change the state of `resource`. Returns false if the request is not
// answered, because the resource is an ordinary one.
bool answer_for_witness(Change& change, const std::string& resource, pb::ResourceState to);
// Brings the built-in resource online, unless it is online.
void restart_witness(Change& change);

}  // namespace failsim
