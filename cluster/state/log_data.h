// Collects the values that the Windows event logs need beyond an event's own fields. Apply stores
// them with the event, so that no rename, deletion or move changes an entry afterwards.
#pragma once

#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// Returns the values for an event that `command` is writing now.
pb::LogData log_data_of(const ClusterState& state, const pb::EventRecord& event,
                        const pb::Command& command);
// Returns only the values that seldom change, such as a GUID, so `state` may be a later one.
pb::LogData lasting_log_data(const ClusterState& state, const pb::EventRecord& event);

}  // namespace failsim
