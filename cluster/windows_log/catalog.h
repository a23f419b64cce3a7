// Declares every Windows event that failsim writes: its log, its data, its message, the cluster
// events that it stands for, and the nodes that write it. node_log.h makes entries from this table,
// and docs/reference/events.md is generated from it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/event/event_table.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

struct EventOrigin {
  std::string_view provider;
  std::string_view provider_guid;
  std::string_view log;
  bool is_of_cluster = false;  // The provider knows only clustered VMs.
  bool has_user_data = false;  // The XML has UserData/VmlEventLog instead of EventData.
};

struct EventTask {
  std::uint16_t value = 0;
  std::string_view name = {};
};

// Holds everything that an entry is made of. It has no reference to the state, which changes.
struct EntryFacts {
  const pb::EventRecord& event;
  const pb::LogData& data;
  std::string node;  // The event happened on this node.
  const pb::LogData::Role* role = nullptr;
};

struct WindowsEvent {
  enum class Writer : std::uint8_t {
    kItsNode,
    kPreviousNode,
    kTargetNode,
    kOtherNodes,
    kAllNodes,
    kLocal,  // See local_event.h.
  };
  struct Value {
    std::string_view name;  // A value without a name appears only in the message.
    std::string (*read)(const EntryFacts&) = nullptr;  // A local event has stored its values.
  };

  std::uint16_t id;
  EventLevel level;
  EventOrigin origin;
  EventTask task;
  Writer writer;
  // Returns true if the cluster event stands for this Windows event. So does each cluster event to
  // which event_table.h gives this ID.
  bool (*matches)(const pb::EventRecord&);
  std::string_view meaning;
  std::string_view message;  // %1 stands for the first value.
  std::vector<Value> values = {};

  std::uint64_t keywords() const;
};

inline constexpr std::uint16_t kServiceStopped = 1063;
inline constexpr std::uint16_t kServiceHalted = 1073;
inline constexpr std::uint16_t kNodeRemoved = 1135;
inline constexpr std::uint16_t kRoleNotDrained = 1137;
inline constexpr std::uint16_t kResourceHostEnded = 1146;
inline constexpr std::uint16_t kQuorumLost = 1177;
inline constexpr std::uint16_t kDatabaseOutdated = 1561;
inline constexpr std::uint16_t kSelfQuarantined = 1676;
inline constexpr std::uint16_t kOverruled = 5396;
inline constexpr std::uint16_t kCannotForm = 5398;

// The events are sorted by ID.
std::span<const WindowsEvent> windows_events();
// Returns null if there is no such event.
const WindowsEvent* find_windows_event(std::uint16_t id);
std::vector<const WindowsEvent*> windows_events_of(const pb::EventRecord& event);

}  // namespace failsim
