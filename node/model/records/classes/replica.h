#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::replica {

inline constexpr Field kFields[] = {
    {.name = "ReplicationEnabled", .type = kFlag, .help = "True if the host is a replica server."},
    {.name = "AllowedAuthenticationType",
     .help = "How primary servers log in.",
     .initial = R"("Kerberos")",
     .choices = "Kerberos|Certificate|CertificateAndKerberos"},
    {.name = "ReplicationAllowedFromAnyServer",
     .type = kFlag,
     .help = "True if no authorization entry is needed."},
    {.name = "KerberosAuthenticationPort",
     .type = kUint16,
     .help = "The HTTP port.",
     .initial = "80"},
    {.name = "CertificateAuthenticationPort",
     .type = kUint16,
     .help = "The HTTPS port.",
     .initial = "443"},
    {.name = "CertificateThumbprint", .help = "The certificate."},
    {.name = "DefaultStorageLocation", .help = "The folder for replicas."},
};

inline constexpr BuiltIn kBuiltIn[] = {
    {"Replica server"},
};

inline constexpr RecordClass kClass = {
    .name = "Replica",
    .help = "The settings of the replica server, which receives no replicas.",
    .fields = kFields,
    .built_in = kBuiltIn,
    .is_fixed = true,
    .example = {"Replica server", R"({"ReplicationEnabled": true})"},
    .host_object_kind = "Replica",
};

}  // namespace failsim::records::replica
