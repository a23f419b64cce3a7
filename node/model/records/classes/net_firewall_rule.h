#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::net_firewall_rule {

inline constexpr Field kFields[] = {
    {.name = "DisplayName", .help = "The name that people see.", .is_required = true},
    {.name = "DisplayGroup", .help = "The group of rules.", .aliases = "Group"},
    {.name = "Enabled",
     .help = "True if the rule is enabled.",
     .initial = R"("True")",
     .choices = "True|False"},
    {.name = "Profile",
     .help = "The profiles, separated by commas.",
     .initial = R"("Any")",
     .aliases = "Profiles",
     .parameter_type = "string[]"},
    {.name = "Direction",
     .help = "The direction of the traffic.",
     .initial = R"("Inbound")",
     .choices = "Inbound|Outbound"},
    {.name = "Action",
     .help = "What happens to matching traffic.",
     .initial = R"("Allow")",
     .choices = "Allow|Block"},
    {.name = "Description", .type = or_null(kText), .help = "The description."},
    {.name = "Protocol", .type = or_null(kText), .help = "The name or number of the protocol."},
    {.name = "LocalPort", .type = or_null(many(kText)), .help = "The local ports."},
    {.name = "RemotePort", .type = or_null(many(kText)), .help = "The remote ports."},
    {.name = "LocalAddress", .type = or_null(many(kText)), .help = "The local addresses."},
    {.name = "RemoteAddress", .type = or_null(many(kText)), .help = "The remote addresses."},
    {.name = "IcmpType", .type = or_null(many(kText)), .help = "The ICMP types."},
    {.name = "InterfaceAlias", .type = or_null(many(kText)), .help = "The adapters."},
    {.name = "Program", .type = or_null(kText), .help = "The path of the program."},
    {.name = "Service", .type = or_null(kText), .help = "The name of the service."},
};

inline constexpr BuiltIn kBuiltIn[] = {
    {"FailoverClustering-Clussvc-TCP-In", R"j({"DisplayName": "Failover Clusters (TCP-In)",)j"
                                          R"( "DisplayGroup": "Failover Clusters"})"},
    {"FPS-ICMP4-ERQ-In",
     R"j({"DisplayName": "File and Printer Sharing (Echo Request - ICMPv4-In)",)j"
     R"( "DisplayGroup": "File and Printer Sharing"})"},
    {"FPS-SMB-In-TCP", R"j({"DisplayName": "File and Printer Sharing (SMB-In)",)j"
                       R"( "DisplayGroup": "File and Printer Sharing"})"},
    {"RemoteDesktop-UserMode-In-TCP", R"j({"DisplayName": "Remote Desktop - User Mode (TCP-In)",)j"
                                      R"( "DisplayGroup": "Remote Desktop"})"},
    {"VIRT-MIGL-In-TCP-NoScope",
     R"j({"DisplayName": "Hyper-V (MIG-TCP-In)", "DisplayGroup": "Hyper-V"})j"},
    {"WINRM-HTTP-In-TCP", R"j({"DisplayName": "Windows Remote Management (HTTP-In)",)j"
                          R"( "DisplayGroup": "Windows Remote Management"})"},
    {"WMI-WINMGMT-In-TCP", R"j({"DisplayName": "Windows Management Instrumentation (WMI-In)",)j"
                           R"j( "DisplayGroup": "Windows Management Instrumentation (WMI)"})j"},
    {"VIRT-HVRHTTPL-In-TCP-NoScope",
     R"j({"DisplayName": "Hyper-V Replica HTTP Listener (TCP-In)",)j"
     R"( "DisplayGroup": "Hyper-V Replica HTTP", "Enabled": "False"})"},
    {"VIRT-HVRHTTPSL-In-TCP-NoScope",
     R"j({"DisplayName": "Hyper-V Replica HTTPS Listener (TCP-In)",)j"
     R"( "DisplayGroup": "Hyper-V Replica HTTPS", "Enabled": "False"})"},
};

inline constexpr std::string_view kFilters =
    "Name|DisplayName|DisplayGroup|Enabled|Direction|Action";

inline constexpr Cmdlet kCmdlets[] = {
    {.verb = "Get", .filters = kFilters},
    {.verb = "New",
     .values = "DisplayName|Name|DisplayGroup|Description|Enabled|Profile|Direction|Action|"
               "Protocol|LocalPort|RemotePort|LocalAddress|RemoteAddress|IcmpType|"
               "InterfaceAlias|Program|Service",
     .key_from = "Name",
     .is_positional = false},
    {.verb = "Set",
     .filters = "Name|DisplayName|DisplayGroup",
     .values = "Enabled|Action|Profile|LocalPort|RemotePort|LocalAddress|RemoteAddress",
     .needs_filter = true},
    {.verb = "Enable", .filters = kFilters},
    {.verb = "Disable", .filters = kFilters},
    {.verb = "Remove", .filters = kFilters},
};

inline constexpr RecordClass kClass = {
    .name = "NetFirewallRule",
    .help = "A rule of the firewall. It filters nothing.",
    .key = {.name = "Name", .help = "The unique name.", .aliases = "ID"},
    .fields = kFields,
    .built_in = kBuiltIn,
    .example = {"web#", R"({"DisplayName": "Web server #", "LocalPort": ["808#"]})"},
    .host_object_kind = "NetFirewallRule",
    .cmdlets = kCmdlets,
    .term = "firewall rule",
};

}  // namespace failsim::records::net_firewall_rule
