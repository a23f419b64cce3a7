#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::defender_update {

inline constexpr Field kFields[] = {
    {.name = "UpdatedAt", .type = kUint64, .help = "The time in milliseconds since 1970."},
};

inline constexpr RecordClass kClass = {
    .name = "DefenderUpdate",
    .help = "The last update of Microsoft Defender.",
    .key = {.name = "Name", .help = "The updated part, which is Signatures."},
    .fields = kFields,
    .host_object_kind = "Defender",
};

}  // namespace failsim::records::defender_update
