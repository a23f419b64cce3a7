#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::vm_host_setting {

inline constexpr Field kFields[] = {
    {.name = "Interval",
     .help = "How often metering data is saved, as a .NET time span.",
     .initial = R"("01:00:00")"},
};

inline constexpr BuiltIn kBuiltIn[] = {
    {"Metering"},
};

inline constexpr RecordClass kClass = {
    .name = "VMHostSetting",
    .help = "A setting of the Hyper-V host that has no effect.",
    .fields = kFields,
    .built_in = kBuiltIn,
    .is_fixed = true,
    .example = {"Metering", R"({"Interval": "02:00:00"})"},
    .host_object_kind = "VMHost",
};

}  // namespace failsim::records::vm_host_setting
