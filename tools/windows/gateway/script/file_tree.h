// A copy of a folder in memory, from which a script's disk is restored before each run.
//
// These functions run outside the sandbox, while a script may still change its disk. They therefore
// never follow a symbolic link below the folder. A link is copied as a link, so its target is
// resolved inside the sandbox.
#pragma once

#include <cstdint>
#include <ctime>
#include <functional>
#include <string>
#include <vector>

#include "tools/base/files.h"

namespace failsim::remote {

struct FileTree {
  enum class Kind : std::uint8_t { kFolder, kFile, kLink };

  std::string name;
  Kind kind = Kind::kFolder;
  std::string content = {};  // A link contains its target.
  timespec modified = {};
  std::vector<FileTree> entries = {};  // They are sorted by name.
};

struct TreeLimits {
  std::uint64_t bytes = 0;
  std::uint64_t entries = 0;
};

// Leaves out devices, sockets, pipes, and what this user may not read. Throws a usage error as soon
// as a limit is exceeded.
FileTree read_tree(const cli::fs::path& folder, TreeLimits limits,
                   const std::function<bool(const cli::fs::path&)>& is_left_out = nullptr);

// Replaces the content of the folder.
void write_tree(const FileTree& tree, const cli::fs::path& folder);

}  // namespace failsim::remote
