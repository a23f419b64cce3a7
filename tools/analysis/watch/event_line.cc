#include "tools/analysis/watch/event_line.h"

#include "cluster/base/unicode.h"
#include "tools/base/table.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kClock = 12;  // 00:30:09.123
constexpr std::uint64_t kInformation = 4;

std::string clock_of_event(const json::object& event) {
  const std::string time = text_in(event, "time");
  const std::size_t t = time.find('T');
  return padded(t < time.size() ? time.substr(t + 1, kClock) : "", kClock + 2);
}

}  // namespace

std::string event_line(const json::object& event) {
  const bool shows_level = enum_value_in(event, "level") < kInformation;
  return as_one_line(
      padded(plain_in(event, "number") + " ", 6) + clock_of_event(event) +
      padded(plain_in(event, "node") + " ", 9) + padded(plain_in(event, "kind") + " ", 20) +
      padded(plain_in(event, "object") + " ", 14) +
      (shows_level ? enum_name_in(event, "level") + ": " : "") + text_in(event, "message"));
}

std::string short_event_line(const json::object& event) {
  return as_one_line(clock_of_event(event) + text_in(event, "message"));
}

}  // namespace failsim::cli
