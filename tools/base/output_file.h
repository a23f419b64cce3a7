// Guards the files that a user names as the output of a command. An output replaces only an empty
// file or an earlier output of its own kind, and never one of the command's inputs.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/base/files.h"

namespace failsim::cli {

struct OutputKind {
  const char* name;  // The name is for messages, as in "a ready file".
  // Recognizes an earlier output by its first 64 KiB. If it is null, none may be replaced.
  bool (*is_earlier_output)(std::string_view beginning);
  // An atomic output is renamed into place, so it cannot go to a link, a pipe or a device.
  bool is_atomic;
};

// Throws a Failure unless writing to `path` would destroy nothing.
void check_replaceable(const fs::path& path, const OutputKind& kind);

// A command creates this object before it starts its work, so that it reports a wrong path at once.
class OutputFile {
 public:
  // Throws a Failure if the path cannot be written, may not be replaced, or is among `inputs`.
  OutputFile(fs::path path, const OutputKind& kind, const std::vector<std::string>& inputs = {});

  const fs::path& path() const { return path_; }

  // Checks the path again, because a file may have appeared during the work.
  void write(std::string_view content) const;

 private:
  fs::path path_;
  OutputKind kind_;
};

}  // namespace failsim::cli
