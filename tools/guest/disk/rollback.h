// Takes the files of this machine back to what a crash leaves of them.
//
// These are the user's real files, so only the program's own changes are undone. A file that
// another process has changed or has open for writing stays as it is, with its names. No existing
// name is replaced. Whatever stays for such a reason is reported.
#pragma once

#include <filesystem>

#include "node/model/program_status.h"
#include "tools/guest/disk/files.h"

namespace failsim::cli::guest {

// The disk must have closed the program's files. Paths below `base` are reported relative to it.
// Another process that opens a file meanwhile sends this one SIGIO, so that signal must be blocked.
DiskLoss roll_back(Files& files, const std::filesystem::path& base);

}  // namespace failsim::cli::guest
