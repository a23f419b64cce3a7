#include "cluster/windows_log/event_data.h"

#include <algorithm>

#include <google/protobuf/util/time_util.h>

#include "cluster/event/event_record.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/volumes.h"
#include "cluster/windows_log/migration_code.h"

namespace failsim::event_data {
namespace {

std::string hex_digits(std::uint64_t number, std::string_view digits = "0123456789abcdef") {
  std::string text(1, digits[number % 16]);
  for (number /= 16; number != 0; number /= 16) text.insert(text.begin(), digits[number % 16]);
  return text;
}

std::string decimal_seconds(Duration time, std::size_t decimals) {
  return std::to_string(time / kSecond) + "." +
         std::to_string(kSecond + (time % kSecond)).substr(1, decimals);
}

Duration blackout_of(const EntryFacts& facts) {
  return static_cast<Duration>(event_field(facts.event, "downtime_us").number()) * 1000;
}

// Returns a UTC time such as "2024/02/29-23:59:59.007".
std::string date_and_time(std::int64_t unix_ns) {
  const std::int64_t time = std::max<std::int64_t>(unix_ns, 0);
  using google::protobuf::util::TimeUtil;
  std::string text = TimeUtil::ToString(TimeUtil::SecondsToTimestamp(time / kSecond));
  std::ranges::replace(text, '-', '/');
  std::ranges::replace(text, 'T', '-');
  return text.substr(0, text.find('Z')) + decimal_seconds(time % kSecond, 3).substr(1);
}

}  // namespace

std::string object_name(const EntryFacts& facts) {
  return facts.event.object().substr(facts.event.object().find('/') + 1);
}

std::string cluster_name(const EntryFacts& facts) {
  return facts.data.cluster_name();
}

std::string role_name(const EntryFacts& facts) {
  if (facts.role != nullptr) return facts.role->name();
  if (is_event(facts.event.kind(), "drain-ended")) return "";
  if (is_event(facts.event.kind(), "witness-unreachable")) return std::string(kClusterGroup);
  return has_fields(facts.event, {"group"}) ? event_field(facts.event, "group").text()
                                            : object_name(facts);
}

std::string role_names(const EntryFacts& facts) {
  std::string names;
  for (const pb::LogData::Role& role : facts.data.roles())
    names += (names.empty() ? "" : ", ") + role.name();
  return names;
}

std::string preempting_role(const EntryFacts& facts) {
  return event_field(facts.event, "by").text();
}

std::string resource_name(const EntryFacts& facts) {
  return vm_of(facts.event).empty() ? object_name(facts) : vm_resource(object_name(facts));
}

std::string resource_type(const EntryFacts& facts) {
  return vm_of(facts.event).empty() ? facts.data.resource_type() : std::string(kVmType);
}

std::string resource_error(const EntryFacts&) {
  return "0x" + hex_digits(static_cast<std::uint32_t>(Code::kResourceFailed));
}

std::string share_path(const EntryFacts& facts) {
  return facts.data.share_path();
}

std::string vm_guid(const EntryFacts& facts) {
  return facts.data.vm_id();
}

std::string network_name(const EntryFacts& facts) {
  return event_field(facts.event, "network").text();
}

std::string interface_name(const EntryFacts& facts) {
  return object_name(facts) + " - " + network_name(facts);
}

std::string volume_resource(const EntryFacts& facts) {
  return volume_resource_name(object_name(facts));
}

std::string volume_status(const EntryFacts& facts) {
  const bool is_paused = new_value(facts) == "Paused";
  return is_paused ? "STATUS_CONNECTION_DISCONNECTED(c000020c)" : "ERROR_NOT_READY(21)";
}

std::string failure_count(const EntryFacts& facts) {
  return facts.data.failures() == 0 ? "" : std::to_string(facts.data.failures());
}

std::string quarantine_end(const EntryFacts& facts) {
  const std::uint64_t seconds = event_field(facts.event, "for_s").number();
  return date_and_time(facts.event.wall_time_ns() + (static_cast<Duration>(seconds) * kSecond));
}

std::string drain_error(const EntryFacts& facts) {
  return "0x" + hex_digits(facts.role == nullptr
                               ? static_cast<std::uint32_t>(Code::kHostNodeNotAvailable)
                               : facts.role->error());
}

std::string migration_error(const EntryFacts& facts) {
  const auto code = static_cast<std::uint32_t>(event_field(facts.event, "code").number());
  return "0x" + hex_digits(migration_hresult(code, reason_code(facts.event)), "0123456789ABCDEF");
}

std::string migration_failure(const EntryFacts& facts) {
  const std::string target = new_value(facts);
  return "Live migration of '" + resource_name(facts) + "' failed. " +
         (target.empty() ? "There was no target" : "The target was '" + target + "'") + " (" +
         migration_error(facts) + ")." + cause(facts);
}

std::string migration_seconds(const EntryFacts& facts) {
  return decimal_seconds(facts.data.migration_ns(), 3);
}

std::string blackout_seconds(const EntryFacts& facts) {
  return decimal_seconds(blackout_of(facts) + (50 * kMillisecond), 1);
}

std::string reason_text(const EntryFacts& facts) {
  return event_field(facts.event, "reason").text();
}

std::string cause(const EntryFacts& facts) {
  return reason_text(facts).empty() ? "" : " Cause: " + reason_clause(reason_of(facts.event)) + ".";
}

std::string old_value(const EntryFacts& facts) {
  return has_fields(facts.event, {"from"}) ? field_text(event_field(facts.event, "from"))
                                           : facts.node;
}

std::string new_value(const EntryFacts& facts) {
  return has_fields(facts.event, {"to"}) ? field_text(event_field(facts.event, "to"))
                                         : event_field(facts.event, "target").text();
}

}  // namespace failsim::event_data
