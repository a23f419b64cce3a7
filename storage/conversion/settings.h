// The cluster properties that older releases stored, and that no longer exist.
//
// Eighteen of them chose between a rule of Windows and a more convenient one. `Realistic` selected
// the rules and the times of Windows, and the newest profile unless another one was set.
#pragma once

#include <string_view>
#include <vector>

#include "cluster/base/durable.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim::conversion {

// Both functions ignore letter case.
bool is_dropped_property(std::string_view name);
bool chooses_newest_profile(std::string_view name, bool is_on);

pb::Bootstrap converted_bootstrap(pb::Bootstrap bootstrap);
std::vector<RowChange> converted_settings(std::vector<RowChange> rows);

}  // namespace failsim::conversion
