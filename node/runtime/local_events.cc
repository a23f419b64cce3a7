#include "node/runtime/local_events.h"

#include <fstream>

#include "node/runtime/node_files.h"

namespace failsim::node {
namespace {

constexpr std::size_t kLocalEventsKept = 1000;

std::string local_events_file(const std::string& directory) {
  return directory + "/local-events";
}

}  // namespace

std::vector<LocalEvent> read_local_events(const std::string& directory) {
  std::vector<LocalEvent> events;
  std::ifstream file(local_events_file(directory));
  for (LocalEvent event; file >> event.wall_time_ns >> event.id;) events.push_back(event);
  return events;
}

std::optional<Error> add_local_event(const std::string& directory, const LocalEvent& event) {
  std::vector<LocalEvent> events = read_local_events(directory);
  if (events.size() >= kLocalEventsKept) events.erase(events.begin());
  events.push_back(event);
  std::string text;
  for (const LocalEvent& one : events) {
    text += std::to_string(one.wall_time_ns) + " " + std::to_string(one.id) + "\n";
  }
  return write_file_atomically(local_events_file(directory), text);
}

}  // namespace failsim::node
