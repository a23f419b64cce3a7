#pragma once

#include <algorithm>
#include <set>

#include "node/model/records/record_set.h"

namespace failsim::records::net_qos_traffic_class {

inline constexpr Field kFields[] = {
    {.name = "Algorithm",
     .help = "The transmission selection algorithm.",
     .choices = "ETS|Strict",
     .is_required = true},
    {.name = "BandwidthPercentage", .type = kUint16, .help = "The share of the bandwidth."},
    {.name = "Priority",
     .type = many(kUint16),
     .help = "The 802.1p priorities.",
     .maximum = 7,
     .is_required = true},
};

// The classes divide the bandwidth and the priorities among themselves.
inline std::optional<Error> check(const Record& record, const RecordSet& after) {
  std::uint64_t bandwidth = 100;
  std::set<int> unused = {0, 1, 2, 3, 4, 5, 6, 7};
  for (const Record& other : after.list("NetQosTrafficClass", "")) {
    if (other.key == record.key) continue;
    bandwidth -= std::min(bandwidth, other.number("BandwidthPercentage"));
    for (const json::value& priority : other.fields.at("Priority").as_array()) {
      unused.erase(priority.to_number<int>());
    }
  }
  const auto is_unused = [&](const json::value& one) {
    return unused.contains(one.to_number<int>());
  };
  if (record.number("BandwidthPercentage") <= bandwidth &&
      std::ranges::all_of(record.fields.at("Priority").as_array(), is_unused)) {
    return std::nullopt;
  }
  std::string list;
  for (const int priority : unused) list += (list.empty() ? "" : ", ") + std::to_string(priority);
  return Error{Code::kInvalidParameter,
               "Only " + std::to_string(bandwidth) + " % and the priorities " + list + " are free.",
               "Remove another traffic class."};
}

inline constexpr Cmdlet kCmdlets[] = {
    {.verb = "New", .values = "Name|Algorithm|Priority|BandwidthPercentage", .key_from = "Name"},
    {.verb = "Remove", .filters = "Name"},
};

inline constexpr RecordClass kClass = {
    .name = "NetQosTrafficClass",
    .help = "A traffic class of Data Center Bridging. It shapes no traffic.",
    .key = {.name = "Name", .help = "The name.", .is_required = true},
    .fields = kFields,
    .check = check,
    .example = {"storage#", R"({"Algorithm": "ETS", "Priority": [#]})"},
    .max_records = 8,
    .host_object_kind = "NetQosTrafficClass",
    .cmdlets = kCmdlets,
    .term = "traffic class",
};

}  // namespace failsim::records::net_qos_traffic_class
