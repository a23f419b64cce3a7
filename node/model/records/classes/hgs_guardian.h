#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::hgs_guardian {

inline constexpr Field kFields[] = {
    {.name = "HasPrivateSigningKey",
     .type = kFlag,
     .help = "True if the guardian can own a key protector.",
     .is_required = true,
     .parameter = "GenerateCertificates",
     .parameter_type = "switch"},
};

inline constexpr Cmdlet kCmdlets[] = {
    {.verb = "Get", .filters = "Name"},
    {.verb = "New", .values = "Name|HasPrivateSigningKey", .key_from = "Name"},
    {.verb = "Remove", .filters = "Name"},
};

inline constexpr RecordClass kClass = {
    .name = "HgsGuardian",
    .help = "A guardian of shielded VMs. It has no certificates.",
    .key = {.name = "Name", .help = "The name.", .is_required = true},
    .fields = kFields,
    .example = {"owner#", R"({"HasPrivateSigningKey": true})"},
    .host_object_kind = "HgsGuardian",
    .cmdlets = kCmdlets,
    .term = "guardian",
};

}  // namespace failsim::records::hgs_guardian
