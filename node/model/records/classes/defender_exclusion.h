#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::defender_exclusion {

inline constexpr Field kFields[] = {
    {.name = "Enabled", .type = kFlag, .help = "True if the exclusion applies.", .initial = "true"},
};

inline constexpr RecordClass kClass = {
    .name = "DefenderExclusion",
    .help = "An exclusion of Microsoft Defender, which scans nothing.",
    .key = {.name = "Name", .help = "Extension, Path or Process, a slash, and the excluded item."},
    .fields = kFields,
    .example = {"Extension/vhd#", "{}"},
    .host_object_kind = "Exclusion*",
};

}  // namespace failsim::records::defender_exclusion
