#include "tools/scenario/pinned_events.h"

#include <algorithm>
#include <deque>
#include <map>
#include <set>

namespace failsim::scenario {
namespace {

// A line begins with the event's kind and object. The name of an object may contain spaces, so
// this returns the longest of `objects` that fits, or an empty string.
std::string object_in_line(const std::string& line, const std::set<std::string>& objects) {
  std::string object = line.substr(line.find(' ') + 1);
  while (!objects.contains(object)) {
    const std::size_t space = object.rfind(' ');
    if (space == std::string::npos) return "";
    object.resize(space);
  }
  return object;
}

}  // namespace

std::optional<EventDifference> first_event_difference(const std::vector<std::string>& expected,
                                                      const Outcome& outcome) {
  const std::vector<std::string>& events = outcome.events;
  std::map<std::string, std::deque<std::size_t>> unmatched;
  for (std::size_t event = 0; event < events.size(); ++event) {
    unmatched[object_in_line(events[event], outcome.event_objects)].push_back(event);
  }
  for (std::size_t line = 0; line < expected.size(); ++line) {
    auto& of_object = unmatched[object_in_line(expected[line], outcome.event_objects)];
    const std::string wanted = "Expected " + expected[line];
    if (of_object.empty()) {
      return EventDifference{line, events.size(), wanted + ", but its object had no more events."};
    }
    const std::size_t event = of_object.front();
    if (events[event] != expected[line]) {
      return EventDifference{line, event, wanted + ", but got " + events[event] + "."};
    }
    of_object.pop_front();
  }
  std::size_t extra = events.size();
  for (const auto& [object, of_object] : unmatched) {
    if (!of_object.empty()) extra = std::min(extra, of_object.front());
  }
  if (extra == events.size()) return std::nullopt;
  return EventDifference{expected.size(), extra,
                         "Expected no more events of its object, but got " + events[extra] + "."};
}

}  // namespace failsim::scenario
