// The Windows features that scripts have installed. node/model/computer/feature.cc reads them.
#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::added_feature {

inline constexpr RecordClass kClass = {
    .name = "AddedFeature",
    .help = "A role or feature that is installed besides those that every node has.",
    .key = {.name = "Name", .help = "The name in Server Manager."},
};

}  // namespace failsim::records::added_feature
