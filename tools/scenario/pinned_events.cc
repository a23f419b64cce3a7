#include "tools/scenario/pinned_events.h"

#include <algorithm>
#include <cassert>
#include <deque>
#include <map>
#include <set>
#include <string_view>

#include "cluster/event/event_record.h"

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

// The two ends of a change are shown as one.
bool is_shown(const EventKind& kind, std::string_view name) {
  const auto is_pinned = [name](const EventField& field) {
    return field.name == name && field.is_pinned;
  };
  return name != "from" && name != "to" &&
         std::any_of(kind.fields().begin(), kind.fields().end(), is_pinned);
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

std::string event_text(const pb::EventRecord& event, const ClusterNames& names) {
  const EventKind* kind = find_event_kind(event.kind());
  assert(kind != nullptr);
  std::string line = event.kind() + " " + event.object();
  const std::string to = field_text(event_field(event, "to"));
  if (!to.empty()) line += " " + field_text(event_field(event, "from")) + " -> " + to;
  if (event.node() != kNoNode) line += " @" + names.node(event.node());
  for (const pb::EventRecord::Field& field : event.fields()) {
    if (is_shown(*kind, field.name())) line += " " + field.name() + "=" + field_text(field);
  }
  return line;
}

}  // namespace failsim::scenario
