// The event log of one node, as Windows would write it.
//
// Most entries are derived from the cluster's replicated events: a table says which Windows event
// IDs each of them stands for, and which nodes write them. A node without quorum cannot add to the
// replicated events, so it keeps a few local events itself (node/runtime/local_events.h).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/event/event_table.h"
#include "cluster/membership/quorum_view.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

struct WindowsEvent {
  enum class Writer : std::uint8_t {
    kItsNode,       // the node on which the cluster event happened
    kPreviousNode,  // the node that owned the group before
    kOtherNodes,    // every other node that is Up
    kAllNodes,      // every node that is Up
    kLocal,         // a node by itself, also without quorum
  };

  std::uint16_t id;
  EventLevel level;
  Writer writer;
  std::string_view meaning;
  // Returns true if the cluster event stands for this Windows event. Null if the event table gives
  // the ID to a kind of event, and for local events.
  bool (*matches)(const pb::EventRecord&) = nullptr;

  std::string_view provider() const;
  std::string_view log_name() const;
};

// Sorted by ID.
std::span<const WindowsEvent> windows_events();
// Returns null if there is no such event.
const WindowsEvent* find_windows_event(std::uint16_t id);
std::vector<const WindowsEvent*> windows_events_of(const pb::EventRecord& event);

struct LocalEvent {
  std::int64_t wall_time_ns = 0;
  std::uint16_t id = 0;
};
inline constexpr std::uint16_t kServiceStopped = 1063;
inline constexpr std::uint16_t kServiceHalted = 1073;
inline constexpr std::uint16_t kQuorumLost = 1177;
inline constexpr std::uint16_t kDatabaseOutdated = 1561;
inline constexpr std::uint16_t kOverruled = 5396;
inline constexpr std::uint16_t kCannotForm = 5398;

// Turns one process's view of the quorum into local events. Each is reported once per outage.
class QuorumEvents {
 public:
  void has_quorum();
  // `since_start` is how long the process has run. `detection_time` is how long it waits for
  // others.
  std::optional<std::uint16_t> has_no_leader(const QuorumView& view, Duration since_start,
                                             Duration detection_time);

 private:
  bool has_had_quorum_ = false;
  std::uint16_t reported_ = 0;
};

struct WindowsLogEntry {
  std::int64_t wall_time_ns;
  const WindowsEvent* event;
  const pb::EventRecord* source;  // null for a local event
};
// Returns the values that Windows inserts into the message: the name of the object, for events of
// Hyper-V also the GUID of the VM, and for 20415 and 20417 the blackout in seconds.
std::vector<std::string> properties_of(const WindowsLogEntry& entry, const ClusterState& state);
// Returns the entries of the node's log, the oldest first.
std::vector<WindowsLogEntry> windows_log(const ClusterState& state, NodeId node,
                                         const std::vector<LocalEvent>& local);

}  // namespace failsim
