#include "storage/conversion/older_reasons.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/event/event_record.h"

namespace failsim::conversion {
namespace {

bool has_words(std::string_view text, std::string_view words) {
  return text.find(words) != std::string_view::npos;
}

bool read_value(std::string_view name, const std::string& value, Why& reason) {
  if (name == "time") {
    const Result<Duration> time = parse_duration(value);
    if (time) reason.set_time_ns(time.value());
    return time.ok();
  }
  if (name == "size") {
    const Result<std::uint64_t> size = parse_size(value);
    if (size) reason.set_bytes(size.value());
    return size.ok();
  }
  if (name == "node") reason.add_nodes(value);
  if (name == "subject") reason.set_subject(value);
  if (name == "detail") reason.set_detail(value);
  return name != "node" || !has_words(value, " ");
}

// A value ends where the next fixed part of the pattern begins, or the last one ends the text.
std::optional<Why> matched(const ReasonRow& row, std::string_view text) {
  Why reason = why(row.code);
  std::string_view pattern = row.stored;
  for (std::size_t open = pattern.find('{'); open < pattern.size(); open = pattern.find('{')) {
    if (!text.starts_with(pattern.substr(0, open))) return std::nullopt;
    text.remove_prefix(open);
    const std::size_t close = pattern.find('}');
    const std::string_view name = pattern.substr(open + 1, close - open - 1);
    pattern.remove_prefix(close + 1);
    const std::string_view next = pattern.substr(0, pattern.find('{'));
    const std::size_t end = next.size() == pattern.size() ? text.rfind(next) : text.find(next);
    if (end == std::string_view::npos ||
        !read_value(name, std::string(text.substr(0, end)), reason))
      return std::nullopt;
    text.remove_prefix(end);
  }
  return text == pattern ? std::optional(reason) : std::nullopt;
}

// These codes have no words of their own, so only a phrase of the message tells them apart.
Why::Code code_of_message(const pb::EventRecord& event, std::string_view text) {
  if (is_event(event.kind(), "migration-failed")) return reason_of_older_migration(text);
  if (has_words(text, "FailoverThreshold")) return Why::FAILOVER_LIMIT;
  if (event.kind().ends_with("-left-failed") && has_words(text, "RestartThreshold"))
    return Why::RESTART_LIMIT;
  const bool is_of_hypervisor =
      is_event(event.kind(), "owner") ||
      (is_event(event.kind(), "vm-operation-failed") && has_words(text, "' on "));
  if (!is_of_hypervisor) return Why::OTHER;
  if (has_words(text, "lost quorum")) return Why::GUEST_LOST_QUORUM;
  return has_words(text, "memory") ? Why::GUEST_LACKS_MEMORY : Why::GUEST_FAILED;
}

}  // namespace

Why reason_in_older_text(std::string_view text) {
  const bool is_in_place = text.ends_with(kRestartedInPlace);
  if (is_in_place) text.remove_suffix(kRestartedInPlace.size());
  Why reason = in_words(std::string(text));
  for (const ReasonRow& row : reason_rows()) {
    std::optional<Why> found = row.stored == "{detail}" ? std::nullopt : matched(row, text);
    if (!found || stored_text(*found) != text) continue;
    reason = *std::move(found);
    break;
  }
  reason.set_is_in_place(is_in_place);
  return reason;
}

Why reason_in_older_event(const pb::EventRecord& event) {
  const std::string& text = (is_event(event.kind(), "queued") ? event_field(event, "detail")
                                                              : event_field(event, "reason"))
                                .text();
  if (text.empty()) return {};
  Why reason = reason_in_older_text(text);
  if (reason.code() == Why::OTHER) reason.set_code(code_of_message(event, text));
  if (reason.code() != Why::COPIES_MISSING && reason.code() != Why::POOL_WITHOUT_QUORUM)
    return reason;
  // Any word may be the name of a node without a copy.
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find_first_of(" ,", begin), text.size());
    reason.add_nodes(text.substr(begin, end - begin));
    begin = end + 1;
  }
  return reason;
}

Why::Code reason_of_older_migration(std::string_view error_message) {
  if (has_words(error_message, "the data port") || has_words(error_message, "the data connection"))
    return Why::CONNECTION_TIMED_OUT;
  return has_words(error_message, "the connection") ? Why::CONNECTION_RESET : Why::OTHER;
}

}  // namespace failsim::conversion
