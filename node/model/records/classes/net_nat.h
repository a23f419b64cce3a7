#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::net_nat {

inline constexpr Field kFields[] = {
    {.name = "ExternalIPInterfaceAddressPrefix",
     .help = "The external subnet.",
     .parameter_pattern = R"(^[\d.]+/\d+$)"},
    {.name = "InternalIPInterfaceAddressPrefix",
     .help = "The internal subnet.",
     .parameter_pattern = R"(^[\d.]+/\d+$)"},
    {.name = "Active", .type = kFlag, .help = "True if the network is active.", .initial = "true"},
};

inline constexpr Cmdlet kCmdlets[] = {
    {.verb = "Get", .filters = "Name"},
    {.verb = "New",
     .values = "Name|InternalIPInterfaceAddressPrefix|ExternalIPInterfaceAddressPrefix",
     .key_from = "Name"},
};

inline constexpr RecordClass kClass = {
    .name = "NetNat",
    .help = "A NAT network. It translates no addresses.",
    .key = {.name = "Name", .help = "The name.", .is_required = true},
    .fields = kFields,
    .host_object_kind = "NetNat",
    .cmdlets = kCmdlets,
    .term = "NAT network",
};

}  // namespace failsim::records::net_nat
