#include "node/runtime/local_events.h"

#include <algorithm>
#include <fstream>
#include <span>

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
  for (std::string line; std::getline(file, line);) {
    if (auto event = parse_local_event(line)) events.push_back(std::move(*event));
  }
  return events;
}

std::optional<Error> add_local_events(const std::string& directory,
                                      const std::vector<LocalEvent>& added) {
  if (added.empty()) return std::nullopt;
  std::vector<LocalEvent> events = read_local_events(directory);
  events.insert(events.end(), added.begin(), added.end());
  std::string text;
  for (const LocalEvent& one : std::span(events).last(std::min(events.size(), kLocalEventsKept))) {
    text += local_event_line(one) + "\n";
  }
  return write_file_atomically(local_events_file(directory), text);
}

}  // namespace failsim::node
