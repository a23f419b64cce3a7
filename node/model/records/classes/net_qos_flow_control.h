#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::net_qos_flow_control {

inline constexpr Field kFields[] = {
    {.name = "Priority", .type = kUint16, .help = "The 802.1p priority.", .maximum = 7},
    {.name = "Enabled", .type = kFlag, .help = "True if flow control is enabled."},
};

inline constexpr BuiltIn kBuiltIn[] = {
    {"Priority 0", R"({"Priority": 0})"}, {"Priority 1", R"({"Priority": 1})"},
    {"Priority 2", R"({"Priority": 2})"}, {"Priority 3", R"({"Priority": 3})"},
    {"Priority 4", R"({"Priority": 4})"}, {"Priority 5", R"({"Priority": 5})"},
    {"Priority 6", R"({"Priority": 6})"}, {"Priority 7", R"({"Priority": 7})"},
};

inline constexpr Cmdlet kCmdlets[] = {
    {.verb = "Get", .filters = "Priority"},
    {.verb = "Enable", .filters = "Priority"},
    {.verb = "Disable", .filters = "Priority"},
};

inline constexpr RecordClass kClass = {
    .name = "NetQosFlowControl",
    .help = "The flow control of one priority. It has no effect.",
    .fields = kFields,
    .built_in = kBuiltIn,
    .is_fixed = true,
    .example = {"Priority #", R"({"Enabled": true})"},
    .host_object_kind = "NetQosFlowControl",
    .cmdlets = kCmdlets,
    .term = "flow control setting",
};

}  // namespace failsim::records::net_qos_flow_control
