#include "tools/analysis/watch/event_line.h"

#include "cluster/base/unicode.h"
#include "tools/base/table.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kClock = 12;  // 00:30:09.123
constexpr std::uint64_t kInformation = 4;

// "Running -> Paused, job_id 7"
std::string details_of(const json::object& event) {
  std::string text;
  const bool changes = event.contains("from") && event.contains("to");
  if (changes) text = plain_in(event, "from") + " -> " + plain_in(event, "to");
  for (const auto& field : event) {
    const std::string key(field.key().data(), field.key().size());
    const bool is_shown = key == "number" || key == "time" || key == "node" || key == "kind" ||
                          key == "object" || key == "vm" || key == "level" || key == "event_id" ||
                          key == "windows_event_ids" || key == "state_change_reason" ||
                          (changes && (key == "from" || key == "to"));
    if (!is_shown) text += (text.empty() ? "" : ", ") + key + " " + plain(field.value());
  }
  return text;
}

}  // namespace

std::string event_line(const json::object& event) {
  const std::string time = text_in(event, "time");
  const std::size_t t = time.find('T');
  const std::string clock = t < time.size() ? time.substr(t + 1, kClock) : "";
  const bool is_news = enum_value_in(event, "level") < kInformation;
  const std::string details = details_of(event);
  const std::string level = is_news ? enum_name_in(event, "level") : "";
  return as_one_line(padded(plain_in(event, "number"), 6) + padded(clock, kClock + 2) +
                     padded(plain_in(event, "node") + " ", 9) +
                     padded(plain_in(event, "kind") + " ", 20) +
                     padded(plain_in(event, "object") + " ", 14) + level +
                     (level.empty() || details.empty() ? "" : ": ") + details);
}

}  // namespace failsim::cli
