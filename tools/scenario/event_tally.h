// Counts cluster events for conditions such as `event(1135, node-2).count`. Each runner adds the
// events that occur after the cluster is ready.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"

namespace failsim::scenario {

// The text between the parentheses of event(): a kind or a Windows event ID, and optionally the
// object of the event.
struct EventSelector {
  std::string kind;      // empty if `id` is given
  std::uint64_t id = 0;  // 0 if `kind` is given
  std::string object;    // "node/node-2" or "node-2"; empty for any object
};

// Returns kInvalidParameter if no event has that kind or ID.
Result<EventSelector> parse_event_selector(std::string_view text);
// Returns true if the valid selector names an event that a node writes without quorum.
bool is_quorum_event(const std::string& selector);

class EventTally {
 public:
  // `ids` are the Windows event IDs. An event that a node writes by itself has no kind.
  void add(std::string kind, std::vector<std::uint64_t> ids, std::string object);
  // Returns the field `occurred` or `count` for a valid selector. It reads each event only once.
  std::string look(const std::string& selector, std::string_view field) const;

 private:
  struct Event {
    std::string kind;
    std::vector<std::uint64_t> ids;
    std::string object;

    bool matches(const EventSelector& selector) const;
  };
  struct Count {
    EventSelector selector;
    std::size_t read = 0;
    std::uint64_t matches = 0;
  };

  std::vector<Event> events_;
  mutable std::map<std::string, Count> counts_;
};

}  // namespace failsim::scenario
