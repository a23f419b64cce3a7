#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::registry_key {

inline constexpr Field kFields[] = {
    {.name = "Path", .help = "The path below HKLM.", .is_required = true},
};

inline constexpr RecordClass kClass = {
    .name = "RegistryKey",
    .help = "A key that a script has added to HKLM.",
    .key = {.name = "Name", .help = "The path of the parent, two backslashes, and the name."},
    .fields = kFields,
    .example = {R"(SOFTWARE\\App#)", R"({"Path": "SOFTWARE\\App#"})"},
};

}  // namespace failsim::records::registry_key
