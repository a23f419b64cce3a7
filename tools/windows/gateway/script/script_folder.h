// The copy of a script's folder that the script gets in its sandbox.
#pragma once

#include "cluster/base/units.h"
#include "tools/windows/gateway/script/file_tree.h"

namespace failsim::remote {

// The copy has this name on the drive C:.
inline constexpr const char* kScriptFolder = "Scripts";
inline constexpr TreeLimits kScriptFolderLimits = {64 * kMebibyte, 5000};

// Leaves out .git, the directories of clusters, and the reports of earlier sweeps, as well as the
// folder `reports`. Scripts without a byte order mark are converted from `encoding` to UTF-8, and
// an invalid one is a usage error.
FileTree read_script_folder(const cli::fs::path& folder, const cli::fs::path& reports,
                            const std::string& encoding);

}  // namespace failsim::remote
