// The installed updates, which Win32_QuickFixEngineering shows.
#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::hot_fix {

inline constexpr Field kFields[] = {
    {.name = "InstalledOn", .help = "The date of the installation, such as 2025-01-01."},
};

inline constexpr RecordClass kClass = {
    .name = "HotFix",
    .help = "An installed update. A new computer has one, KB9000000.",
    .key = {.name = "HotFixID", .help = "The ID of the update."},
    .fields = kFields,
    .example = {"KB800000#", R"({"InstalledOn": "2025-02-01"})"},
};

}  // namespace failsim::records::hot_fix
