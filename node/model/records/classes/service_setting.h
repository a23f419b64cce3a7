// What scripts have changed about the services of node/model/computer/service.cc.
#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::service_setting {

inline constexpr Field kFields[] = {
    {.name = "StartMode",
     .type = or_null(kText),
     .help = "The start mode, if it was changed.",
     .choices = "Auto|Manual|Disabled"},
    {.name = "State",
     .type = or_null(kText),
     .help = "The state, if the service was started or stopped.",
     .choices = "Running|Stopped"},
};

inline constexpr RecordClass kClass = {
    .name = "ServiceSetting",
    .help = "The changed settings of a Windows service. `Win32_Service` shows their effect.",
    .key = {.name = "Name", .help = "The name of the service."},
    .fields = kFields,
    .example = {"service#", R"({"StartMode": "Manual"})"},
};

}  // namespace failsim::records::service_setting
