#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::power_plan {

inline constexpr Field kFields[] = {
    {.name = "ElementName", .help = "The name."},
    {.name = "IsActive", .type = kFlag, .help = "True for the selected plan."},
};

inline constexpr BuiltIn kBuiltIn[] = {
    {R"(Microsoft:PowerPlan\{8c5e7fda-e8bf-4a96-9a85-a6e23a8c635c})",
     R"({"ElementName": "High performance", "IsActive": true})"},
    {R"(Microsoft:PowerPlan\{381b4222-f694-41f0-9685-ff5bb260df2e})",
     R"({"ElementName": "Balanced"})"},
    {R"(Microsoft:PowerPlan\{a1841308-3541-4fab-bc81-f71556f20b4a})",
     R"({"ElementName": "Power saver"})"},
};

inline constexpr RecordClass kClass = {
    .name = "PowerPlan",
    .help = "A power plan. It has no effect.",
    .key = {.name = "InstanceID", .help = "The ID, which contains the GUID."},
    .fields = kFields,
    .built_in = kBuiltIn,
    .is_fixed = true,
    .example = {kBuiltIn[1].key, R"({"ElementName": "Everyday"})"},
    .wmi_namespace = "root/cimv2/power",
    .wmi_name = "Win32_PowerPlan",
};

}  // namespace failsim::records::power_plan
