// The files of guest programs in a cluster's directory. Each VM that has had one has a folder:
//
//   programs/VM_ID/status.json   a ProgramStatus, which the keeper replaces at each change
//   programs/VM_ID/lock          held until the keeper and all processes of the program have ended
//
// tools/guest/program_folder.h adds the files that the nodes do not read. A snapshot does
// not include the folder, because the program's own files are not restored either.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "node/model/program_status.h"

namespace failsim::node {

inline constexpr const char* kProgramsFolder = "programs";
inline constexpr const char* kProgramStatusFile = "status.json";
inline constexpr const char* kProgramLockFile = "lock";

// `folder` is that of one VM.
bool is_program_kept(const std::filesystem::path& folder);
// Returns nothing if the VM has had no program, or if a power failure has damaged the file.
std::optional<ProgramStatus> read_program(const std::filesystem::path& folder);
std::vector<ProgramStatus> read_programs(const std::filesystem::path& cluster_directory);

}  // namespace failsim::node
