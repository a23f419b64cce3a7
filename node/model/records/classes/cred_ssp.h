#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::cred_ssp {

inline constexpr Field kFields[] = {
    {.name = "Enabled", .type = kFlag, .help = "True if CredSSP is enabled.", .initial = "true"},
};

inline constexpr RecordClass kClass = {
    .name = "CredSSP",
    .help = "A CredSSP setting of WinRM. It has no effect.",
    .key = {.name = "Name", .help = "Either `client/` and a computer, or `server/any`."},
    .fields = kFields,
    .example = {"client/node-#", "{}"},
    .host_object_kind = "credssp-*",
};

}  // namespace failsim::records::cred_ssp
