#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::smb_client_configuration {

inline constexpr Field kFields[] = {
    {.name = "ConnectionCountPerRssNetworkInterface",
     .type = kUint32,
     .help = "The number of connections on each adapter that has RSS.",
     .initial = "4"},
    {.name = "EnableBandwidthThrottling",
     .type = kFlag,
     .help = "True if traffic is throttled on networks with a high latency.",
     .initial = "true"},
    {.name = "EnableMultiChannel",
     .type = kFlag,
     .help = "True if a session may use several connections.",
     .initial = "true"},
    {.name = "SessionTimeout",
     .type = kUint32,
     .help = "How many seconds the client waits for a response, as during a failover.",
     .initial = "60"},
};

inline constexpr BuiltIn kBuiltIn[] = {{"Client"}};

inline constexpr Cmdlet kCmdlets[] = {
    {.verb = "Get"},
    {.verb = "Set",
     .values = "ConnectionCountPerRssNetworkInterface|EnableBandwidthThrottling|"
               "EnableMultiChannel|SessionTimeout",
     .switches = "Force",
     .is_positional = false},
};

inline constexpr RecordClass kClass = {
    .name = "SmbClientConfiguration",
    .help = "The settings of the SMB client. They have no effect.",
    .fields = kFields,
    .built_in = kBuiltIn,
    .is_fixed = true,
    .example = {"Client", R"({"SessionTimeout": 12#})"},
    .cmdlets = kCmdlets,
    .term = "SMB client configuration",
};

}  // namespace failsim::records::smb_client_configuration
