// How long the pages of a post-copy may take, as the source of it may send now.
#pragma once

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// post_copy_limit() at what is left to this job when its source sends as many as it may at a time.
Duration post_copy_limit(const ClusterState& state, const pb::Vm& vm, const pb::MigrationJob& job);

// Follows a change of the bandwidth limits. A post-copy that now needs more time than it was
// granted gets the difference. No deadline becomes earlier.
void extend_post_copies(ClusterState& state);

}  // namespace failsim
