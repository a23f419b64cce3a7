#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::net_qos_dcbx_setting {

inline constexpr Field kFields[] = {
    {.name = "Willing",
     .type = kFlag,
     .help = "True if the settings of a switch are accepted.",
     .initial = "true"},
};

inline constexpr BuiltIn kBuiltIn[] = {
    {"Global"},
};

inline constexpr RecordClass kClass = {
    .name = "NetQosDcbxSetting",
    .help = "A DCBX setting. It has no effect.",
    .key = {.name = "Name", .help = "The adapter, or Global."},
    .fields = kFields,
    .built_in = kBuiltIn,
    .host_object_kind = "NetQosDcbxSetting",
};

}  // namespace failsim::records::net_qos_dcbx_setting
