// Copies the folder of a service file, so that no command can change the user's files by a
// relative path.
#pragma once

#include <cstdint>

#include "cluster/base/units.h"
#include "tools/base/files.h"

namespace failsim::cli::sweep {

inline constexpr std::uint64_t kMostCopiedBytes = 512 * kMebibyte;
inline constexpr std::uint64_t kMostCopiedFiles = 20'000;

// `to` must not exist. Git's folder, clusters and reports are left out. A link that leads out of
// the folder becomes a copy, unless a VM sees its target as read-only. Throws a Failure.
void copy_service_folder(const fs::path& from, const fs::path& to);

}  // namespace failsim::cli::sweep
