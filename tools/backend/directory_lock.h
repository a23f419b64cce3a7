// The lock that a process holds while it runs or deletes the cluster in a directory. A forked child
// shares it.
#pragma once

#include <optional>
#include <utility>

#include "storage/posix_file.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

class DirectoryLock {
 public:
  // Creates the directory if necessary. Throws a Failure if another process has the lock.
  static DirectoryLock take(const ClusterDirectory& directory);
  // Returns nothing if another process has the lock, or if the directory does not exist.
  static std::optional<DirectoryLock> try_take(const ClusterDirectory& directory);

 private:
  explicit DirectoryLock(FileDescriptor file) : file_(std::move(file)) {}

  FileDescriptor file_;
};

}  // namespace failsim::cli
