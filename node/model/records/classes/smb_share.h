// The file shares, which Win32_Share and Get-SmbShare show.
#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::smb_share {

inline constexpr Field kFields[] = {
    {.name = "Path", .help = "The folder that is shared.", .is_required = true},
    {.name = "Special", .type = kFlag, .help = "True for an administrative share."},
    {.name = "ScopeName",
     .help = "The server name that the share belongs to.",
     .initial = R"("*")"},
    {.name = "Description", .help = "A free-form description."},
    {.name = "ContinuouslyAvailable",
     .type = kFlag,
     .help = "True if open files are to survive a failover."},
    {.name = "EncryptData", .type = kFlag, .help = "True if the traffic is to be encrypted."},
    {.name = "CachingMode",
     .help = "How clients may cache files offline.",
     .initial = R"("Manual")"},
    {.name = "FolderEnumerationMode",
     .help = "Which files a user is shown.",
     .initial = R"("Unrestricted")",
     .choices = "AccessBased|Unrestricted"},
};

inline constexpr BuiltIn kAdministrativeShares[] = {
    {"C$", R"({"Path": "C:\\", "Special": true})"},
    {"ADMIN$", R"({"Path": "C:\\Windows", "Special": true})"},
    {"ClusterStorage$", R"({"Path": "C:\\ClusterStorage", "Special": true})"},
};

inline std::optional<Error> check(const Record& share, const RecordSet& /*after*/) {
  if (share.key.find_first_of("\\/=;:") == std::string::npos) return std::nullopt;
  return Error{Code::kInvalidParameter, "The name of a share cannot contain \\, /, =, ; or :.", ""};
}

inline constexpr RecordClass kClass = {
    .name = "SmbShare",
    .help = "A file share. Its settings are stored, but nothing serves it.",
    .fields = kFields,
    .built_in = kAdministrativeShares,
    .check = check,
    .example = {"share#", R"({"Path": "C:\\data#"})"},
    .host_object_kind = "SmbShare",
};

}  // namespace failsim::records::smb_share
