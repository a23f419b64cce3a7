#pragma once

#include <algorithm>

#include "node/model/records/record_class.h"

namespace failsim::records::vm_group {

inline constexpr Field kFields[] = {
    {.name = "Label", .help = "The name that people see."},
    {.name = "GroupType",
     .help = "The kind of members.",
     .initial = R"("VMCollectionType")",
     .choices = "VMCollectionType|ManagementCollectionType"},
};

inline bool is_guid(std::string_view text) {
  constexpr std::string_view kShape = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  return std::ranges::equal(text, kShape, [](char given, char wanted) {
    return std::string_view(wanted == '-' ? "-" : "0123456789abcdefABCDEF").find(given) !=
           std::string_view::npos;
  });
}

inline std::optional<Error> check(const Record& record, const RecordSet& /*after*/) {
  if (is_guid(record.key)) return std::nullopt;
  return Error{Code::kInvalidParameter, "The key of a VM group must be a GUID.", ""};
}

inline constexpr RecordClass kClass = {
    .name = "VMGroup",
    .help = "A group of VMs or of other groups. It does not affect placement.",
    .key = {.name = "Name", .help = "The GUID."},
    .fields = kFields,
    .check = check,
    .example = {"00000000-0000-0000-0000-00000000000#", R"({"Label": "web"})"},
    .host_object_kind = "VMGroup",
};

}  // namespace failsim::records::vm_group
