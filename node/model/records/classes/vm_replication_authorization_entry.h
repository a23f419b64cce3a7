#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::vm_replication_authorization_entry {

inline constexpr Field kFields[] = {
    {.name = "AllowedPrimaryServer", .help = "The primary server."},
    {.name = "ReplicaStorageLocation", .help = "The folder for its replicas."},
    {.name = "TrustGroup", .help = "The trust group."},
};

inline constexpr RecordClass kClass = {
    .name = "VMReplicationAuthorizationEntry",
    .help = "A permission to replicate to the host. It has no effect.",
    .fields = kFields,
    .host_object_kind = "VMReplicationAuthorizationEntry",
};

}  // namespace failsim::records::vm_replication_authorization_entry
