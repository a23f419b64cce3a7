#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::net_firewall_profile {

inline constexpr Field kFields[] = {
    {.name = "Enabled",
     .type = kFlag,
     .help = "True if the firewall is on.",
     .initial = "true",
     .parameter_type = "string"},
    {.name = "DefaultInboundAction",
     .help = "The action for other inbound traffic.",
     .initial = R"("NotConfigured")",
     .choices = "NotConfigured|Allow|Block"},
    {.name = "DefaultOutboundAction",
     .help = "The action for other outbound traffic.",
     .initial = R"("NotConfigured")",
     .choices = "NotConfigured|Allow|Block"},
};

inline constexpr BuiltIn kBuiltIn[] = {
    {"Domain"},
    {"Private"},
    {"Public"},
};

inline constexpr Cmdlet kCmdlets[] = {
    {.verb = "Get", .filters = "Name", .switches = "All"},
    {.verb = "Set",
     .filters = "Name",
     .values = "Enabled|DefaultInboundAction|DefaultOutboundAction",
     .switches = "All"},
};

inline constexpr RecordClass kClass = {
    .name = "NetFirewallProfile",
    .help = "A profile of the firewall. It filters nothing.",
    .key = {.name = "Name", .help = "The name.", .aliases = "Profile"},
    .fields = kFields,
    .built_in = kBuiltIn,
    .is_fixed = true,
    .example = {"Public", R"({"Enabled": false})"},
    .host_object_kind = "NetFirewallProfile",
    .cmdlets = kCmdlets,
    .term = "firewall profile",
};

}  // namespace failsim::records::net_firewall_profile
