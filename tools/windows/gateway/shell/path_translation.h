// Translates the Windows paths of a script into those of its account's disk in the sandbox.
//
// This code runs inside the preloaded library, so it must not call a function that the library
// replaces.
#pragma once

#include <string>
#include <string_view>

#include <dirent.h>

namespace failsim::remote {

// The account's disk. Its folder C is the drive C:.
inline constexpr const char* kSandboxDisk = "/disk";

// Like opendir().
DIR* open_folder(const char* path);

// Resolves drives and administrative shares, and gives each name the letter case that it has on the
// disk. With `keeps_name`, the last name keeps its own. A path outside the disk is returned as it
// is, and so is one that is too long for the kernel.
std::string translated(std::string_view path, bool keeps_name = false);

// Returns true if a translated path is on the disk, and has a character that Windows does not allow
// in the name of a file.
bool has_forbidden_name(std::string_view path);

}  // namespace failsim::remote
