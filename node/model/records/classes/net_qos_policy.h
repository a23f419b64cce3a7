#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::net_qos_policy {

inline constexpr Field kFields[] = {
    {.name = "Owner",
     .help = "The source of the policy.",
     .initial = R"j("Group Policy (Machine)")j"},
    {.name = "NetworkProfile", .help = "The network profile.", .initial = R"("All")"},
    {.name = "Precedence", .type = kUint32, .help = "The rank among policies.", .initial = "127"},
    {.name = "Template",
     .help = "The built-in filter.",
     .initial = R"("None")",
     .choices = "None|Cluster|Default|FCOE|iSCSI|LiveMigration|NFS|SMB"},
    {.name = "NetDirectPort", .type = or_null(kUint16), .help = "The RDMA port."},
    {.name = "NetDirectPortMatchCondition", .type = or_null(kUint16), .help = "The RDMA port."},
    {.name = "IPProtocol",
     .type = or_null(kText),
     .help = "The protocol.",
     .choices = "TCP|UDP|Both"},
    {.name = "IPProtocolMatchCondition",
     .type = or_null(kText),
     .help = "The protocol.",
     .choices = "TCP|UDP|Both"},
    {.name = "IPDstPort", .type = or_null(kUint16), .help = "The destination port."},
    {.name = "IPDstPortMatchCondition", .type = or_null(kUint16), .help = "The destination port."},
    {.name = "IPPort", .type = or_null(kUint16), .help = "The port at either end."},
    {.name = "IPPortMatchCondition", .type = or_null(kUint16), .help = "The port at either end."},
    {.name = "IPDstPrefix", .type = or_null(kText), .help = "The destination subnet."},
    {.name = "IPDstPrefixMatchCondition",
     .type = or_null(kText),
     .help = "The destination subnet."},
    {.name = "AppPathName", .type = or_null(kText), .help = "The program."},
    {.name = "AppPathNameMatchCondition", .type = or_null(kText), .help = "The program."},
    {.name = "PriorityValue",
     .type = or_null(kUint16),
     .help = "The 802.1p priority.",
     .maximum = 7},
    {.name = "PriorityValue8021Action",
     .type = or_null(kUint16),
     .help = "The 802.1p priority.",
     .maximum = 7},
    {.name = "DSCP", .type = or_null(kUint16), .help = "The DSCP value.", .maximum = 63},
    {.name = "DSCPAction", .type = or_null(kUint16), .help = "The DSCP value.", .maximum = 63},
    {.name = "MinBandwidthWeight",
     .type = or_null(kUint16),
     .help = "The bandwidth weight.",
     .maximum = 100},
    {.name = "MinBandwidthWeightAction",
     .type = or_null(kUint16),
     .help = "The bandwidth weight.",
     .maximum = 100},
    {.name = "ThrottleRate", .type = or_null(kUint64), .help = "The limit in bits per second."},
    {.name = "ThrottleRateActionBitsPerSecond",
     .type = or_null(kUint64),
     .help = "The limit in bits per second."},
};

inline constexpr Cmdlet kCmdlets[] = {
    {.verb = "Get", .filters = "Name"},
    {.verb = "Remove", .filters = "Name"},
};

inline constexpr RecordClass kClass = {
    .name = "NetQosPolicy",
    .help =
        "A QoS policy, which has each condition and action under a short and a long name. It "
        "shapes no traffic.",
    .fields = kFields,
    .host_object_kind = "NetQosPolicy",
    .cmdlets = kCmdlets,
    .term = "QoS policy",
};

}  // namespace failsim::records::net_qos_policy
