#include "cluster/windows_log/local_event.h"

#include <limits>

#include "cluster/base/units.h"
#include "cluster/request/words.h"

namespace failsim {
namespace {

constexpr std::string_view kAfterEventKey = "after=";

}  // namespace

LocalEvent service_end_event(std::uint16_t id) {
  constexpr const char* kInternalError = "1359";
  LocalEvent event{.id = id};
  if (id == kServiceHalted) event.data.emplace_back(kInternalError);
  return event;
}

std::vector<LocalEvent> stamped(std::vector<LocalEvent> events, const ClusterState& state,
                                std::int64_t unix_ns) {
  for (LocalEvent& event : events) {
    event.wall_time_ns = unix_ns + state.cluster().passed_ns();
    event.after_event = state.cluster().last_event();
  }
  return events;
}

std::string local_event_line(const LocalEvent& event) {
  std::vector<std::string> words = {
      std::to_string(event.wall_time_ns), std::to_string(event.id),
      std::string(kAfterEventKey) + std::to_string(event.after_event)};
  words.insert(words.end(), event.data.begin(), event.data.end());
  return join_shell_words(words);
}

std::optional<LocalEvent> parse_local_event(std::string_view line) {
  constexpr std::uint64_t kLargest = std::numeric_limits<std::int64_t>::max();
  const auto split = split_shell_words(line);
  if (!split || split.value().size() < 2) return std::nullopt;
  const std::vector<std::string>& words = split.value();
  const auto time = parse_count(words[0], 0, kLargest);
  const auto id = parse_count(words[1], 1, std::numeric_limits<std::uint16_t>::max());
  if (!time || !id) return std::nullopt;
  LocalEvent event{static_cast<std::int64_t>(time.value()), static_cast<std::uint16_t>(id.value())};
  if (words.size() == 2) return event;
  if (!words[2].starts_with(kAfterEventKey)) return std::nullopt;
  const auto after = parse_count(words[2].substr(kAfterEventKey.size()), 0, kLargest);
  if (!after) return std::nullopt;
  event.after_event = after.value();
  event.data.assign(words.begin() + 3, words.end());
  return event;
}

}  // namespace failsim
