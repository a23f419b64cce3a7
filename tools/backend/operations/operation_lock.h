// Named locks with which the commands that work on one cluster take turns.
//
// A lock is a file in the cluster's directory. The kernel releases it when its holder exits, so a
// command that is killed blocks no other command. The locks work between threads, too.
#pragma once

#include <cstdint>
#include <string>

#include "storage/posix_file.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

fs::path locks_folder(const ClusterDirectory& directory);

class OperationLock {
 public:
  enum class Mode : std::uint8_t { kExclusive, kShared };

  // Waits until the lock is available. Throws a Failure if its file cannot be used.
  OperationLock(const ClusterDirectory& directory, const std::string& name,
                Mode mode = Mode::kExclusive);

  // Waits for the exclusive lock of the directory itself. It creates no file, so a command that
  // only reads can take it on a full disk.
  explicit OperationLock(const ClusterDirectory& directory);

  // Takes the lock briefly to find out, so two callers must not ask at the same time.
  static bool is_held(const ClusterDirectory& directory, const std::string& name);

 private:
  FileDescriptor file_;
};

}  // namespace failsim::cli
