// Derives the entries that Windows would write to the event logs of one node, from the replicated
// events and the node's local events. The values and the record ID of an entry do not depend on
// what happened later.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cluster/state/cluster_state.h"
#include "cluster/windows_log/catalog.h"
#include "cluster/windows_log/local_event.h"

namespace failsim {

struct WindowsLogEntry {
  std::int64_t wall_time_ns;
  const WindowsEvent* event;
  const pb::EventRecord* source;  // It is null for a local event.
  std::uint64_t record_id;        // It increases within each log, with gaps.
  std::string message;
  std::vector<std::string> data;  // These are the named values of `event`, in order.
};

// Returns the entries of all logs, the oldest first.
std::vector<WindowsLogEntry> windows_log(const ClusterState& state, NodeId node,
                                         const std::vector<LocalEvent>& local);
// Returns the ascending numbers of the cluster events during which the node was an active member.
std::vector<std::uint64_t> events_seen_by(const ClusterState& state, NodeId node);
// Returns an empty text if the ID is unknown.
std::string message_of(const LocalEvent& event);

}  // namespace failsim
