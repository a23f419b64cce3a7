#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::vm_group_member {

inline constexpr Field kFields[] = {
    {.name = "IsMember", .type = kFlag, .help = "True for a member.", .initial = "true"},
};

inline constexpr RecordClass kClass = {
    .name = "VMGroupMember",
    .help = "A membership in a VM group.",
    .key = {.name = "Name", .help = "The GUID of the group, a slash, and that of the member."},
    .fields = kFields,
    .example = {"00000000-0000-0000-0000-00000000000#/11111111-1111-1111-1111-11111111111#", "{}"},
    .host_object_kind = "VMGroupMember-*",
};

}  // namespace failsim::records::vm_group_member
