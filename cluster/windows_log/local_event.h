// A local event is a Windows event that a node writes by itself, because without quorum it cannot
// add to the replicated events. node/runtime/local_events.h stores each one as a line of text.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/state/cluster_state.h"
#include "cluster/windows_log/catalog.h"

namespace failsim {

struct LocalEvent {
  std::int64_t wall_time_ns = 0;
  std::uint16_t id = 0;
  // The node had applied the cluster events up to this number. Older releases did not record it.
  std::uint64_t after_event = 0;
  std::vector<std::string> data = {};

  bool operator==(const LocalEvent&) const = default;
};

// Returns kServiceStopped, kServiceHalted or kOverruled with its data.
LocalEvent service_end_event(std::uint16_t id);
// Sets the time and the position of events that a node with this state writes at this Unix time.
std::vector<LocalEvent> stamped(std::vector<LocalEvent> events, const ClusterState& state,
                                std::int64_t unix_ns);

// A line is "TIME ID after=NUMBER DATA...", with the quotes of a shell. Older releases wrote only
// "TIME ID".
std::string local_event_line(const LocalEvent& event);
std::optional<LocalEvent> parse_local_event(std::string_view line);

}  // namespace failsim
