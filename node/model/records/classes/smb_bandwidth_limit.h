#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::smb_bandwidth_limit {

inline constexpr Field kFields[] = {
    {.name = "Category",
     .help = "The kind of traffic.",
     .choices = "Default|VirtualMachine|LiveMigration|StorageReplication",
     .is_required = true},
    {.name = "BytesPerSecond", .type = kUint64, .help = "The limit.", .is_required = true},
};

inline constexpr Cmdlet kCmdlets[] = {
    {.verb = "Get", .filters = "Category"},
    {.verb = "Set", .values = "Category|BytesPerSecond", .key_from = "Category"},
};

inline constexpr RecordClass kClass = {
    .name = "SmbBandwidthLimit",
    .help =
        "A limit on SMB traffic. It has no effect; the node property MigrationBandwidthLimit "
        "limits migrations.",
    .fields = kFields,
    .example = {"limit#", R"({"Category": "LiveMigration", "BytesPerSecond": 1048576})"},
    .host_object_kind = "SmbBandwidthLimit",
    .cmdlets = kCmdlets,
    .term = "SMB bandwidth limit",
};

}  // namespace failsim::records::smb_bandwidth_limit
