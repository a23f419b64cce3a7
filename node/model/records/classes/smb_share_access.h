// The rights on file shares, which Get-SmbShareAccess shows.
#pragma once

#include "node/model/records/record_set.h"

namespace failsim::records::smb_share_access {

inline constexpr Field kFields[] = {
    {.name = "Right",
     .help = "What the account may do.",
     .choices = "Full|Change|Read",
     .is_required = true},
};

inline constexpr BuiltIn kAdministrators[] = {
    {R"(C$/BUILTIN\Administrators)", R"({"Right": "Full"})"},
    {R"(ADMIN$/BUILTIN\Administrators)", R"({"Right": "Full"})"},
    {R"(ClusterStorage$/BUILTIN\Administrators)", R"({"Right": "Full"})"},
};

inline std::optional<Error> check(const Record& right, const RecordSet& after) {
  const std::size_t slash = right.key.find('/');
  if (slash < right.key.size() - 1 && after.find("SmbShare", right.key.substr(0, slash)))
    return std::nullopt;
  return Error{Code::kNotFound, "'" + right.key + "' does not name a share and an account.", ""};
}

inline constexpr RecordClass kClass = {
    .name = "SmbShareAccess",
    .help = "The right of an account on a file share. It is stored, but not enforced.",
    .key = {.name = "Name", .help = "The share, a slash and the account."},
    .fields = kFields,
    .built_in = kAdministrators,
    .check = check,
    .example = {"C$/user#", R"({"Right": "Read"})"},
    .host_object_kind = "SmbAccess:*",
};

}  // namespace failsim::records::smb_share_access
