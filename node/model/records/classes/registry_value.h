#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::registry_value {

inline constexpr Field kFields[] = {
    {.name = "Kind",
     .help = "The type of the value.",
     .initial = R"("String")",
     .choices = "String|ExpandString|MultiString|DWord|QWord|Binary"},
    {.name = "String", .type = or_null(kText), .help = "The data of a String or an ExpandString."},
    {.name = "MultiString", .type = or_null(many(kText)), .help = "The data of a MultiString."},
    {.name = "DWord", .type = or_null(kSint32), .help = "The data of a DWord."},
    {.name = "QWord", .type = or_null(kSint64), .help = "The data of a QWord."},
    {.name = "Binary",
     .type = or_null(many(kUint16)),
     .help = "The bytes of a Binary.",
     .maximum = 255},
};

inline constexpr RecordClass kClass = {
    .name = "RegistryValue",
    .help = "A value that a script has written to HKLM.",
    .key = {.name = "Name", .help = "The path of the key, two backslashes, and the name."},
    .fields = kFields,
    .example = {R"(SOFTWARE\\Step#)", R"({"String": "drained"})"},
    .max_bytes = 61'440,
};

}  // namespace failsim::records::registry_value
