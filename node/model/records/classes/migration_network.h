#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::migration_network {

inline constexpr Field kFields[] = {
    {.name = "Priority", .type = kUint32, .help = "The rank among subnets."},
};

inline constexpr RecordClass kClass = {
    .name = "MigrationNetwork",
    .help = "A subnet on which the host accepts migrations. The cluster chooses its own networks.",
    .key = {.name = "Name", .help = "The subnet."},
    .fields = kFields,
    .example = {"10.0.#.0/24", "{}"},
    .host_object_kind = "MigrationNetwork",
};

}  // namespace failsim::records::migration_network
