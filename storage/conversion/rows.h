// Turns the rows and commands that older releases stored into today's. This file is pure.
//
// A cluster that was upgraded earlier contains rows of several ages. Each step therefore recognises
// an old row by its shape, and changes nothing in a row of today's shape. To change what a row
// means, add a step to the list in rows.cc.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cluster/base/durable.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim::conversion {

// A store without rows has the state that follows from its bootstrap record.
ClusterState converted_state(const pb::Bootstrap& bootstrap, const std::vector<RowChange>& rows);

// Returns nothing for a log entry that has no effect today, such as the raising of the functional
// level.
std::optional<pb::Command> converted_command(const std::string& bytes);

}  // namespace failsim::conversion
