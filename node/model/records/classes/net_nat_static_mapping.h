#pragma once

#include "node/model/records/record_set.h"

namespace failsim::records::net_nat_static_mapping {

inline constexpr Field kFields[] = {
    {.name = "StaticMappingID", .type = kUint32, .help = "The unique number.", .is_required = true},
    {.name = "NatName", .help = "The NAT network.", .is_required = true},
    {.name = "Protocol", .help = "The protocol.", .initial = R"("TCP")", .choices = "TCP|UDP"},
    {.name = "ExternalIPAddress", .help = "The external address."},
    {.name = "ExternalPort", .type = kUint16, .help = "The external port."},
    {.name = "InternalIPAddress", .help = "The internal address."},
    {.name = "InternalPort", .type = kUint16, .help = "The internal port."},
    {.name = "Active", .type = kFlag, .help = "True if the mapping is active.", .initial = "true"},
};

// Clients choose the next free number, so a duplicate is a conflict after which they try again.
inline std::optional<Error> check(const Record& record, const RecordSet& after) {
  for (const Record& other : after.list("NetNatStaticMapping", "")) {
    if (other.key != record.key &&
        other.number("StaticMappingID") == record.number("StaticMappingID")) {
      return Error{Code::kRevisionMismatch, "Another mapping has this StaticMappingID.",
                   "Choose another number."};
    }
  }
  return std::nullopt;
}

inline constexpr Cmdlet kCmdlets[] = {
    {.verb = "Get", .filters = "NatName|StaticMappingID"},
    {.verb = "Remove", .filters = "NatName|StaticMappingID"},
};

inline constexpr RecordClass kClass = {
    .name = "NetNatStaticMapping",
    .help = "A port mapping of a NAT network. It forwards nothing.",
    .key = {.name = "Name", .help = "The protocol, the external address and its port."},
    .fields = kFields,
    .check = check,
    .example = {"TCP 0.0.0.0:808#", R"({"StaticMappingID": #, "NatName": "nat"})"},
    .max_records = 1000,
    .host_object_kind = "NetNatStaticMapping",
    .cmdlets = kCmdlets,
    .term = "port mapping",
};

}  // namespace failsim::records::net_nat_static_mapping
