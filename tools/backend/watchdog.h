// Starts the process that cleans up after the owner of a cluster (`up --exit-with`, tie.h).
//
// The watchdog has its own session and is no descendant of the owner, so it survives a signal to
// the owner's process group. It starts before the launch creates anything.
#pragma once

#include "storage/posix_file.h"
#include "tools/backend/directory_lock.h"
#include "tools/backend/launcher.h"
#include "tools/backend/tie.h"

namespace failsim::cli {

class Watchdog {
 public:
  // Starts nothing without `options.exit_with`. The calling process must have no other threads.
  explicit Watchdog(const LaunchOptions& options);

  // Locks the directory, and replaces or clears its tie.
  DirectoryLock lock_directory();
  // The supervisor's process calls this before it starts anything.
  void announce_supervisor();

 private:
  const LaunchOptions& options_;
  Tie tie_;
  FileDescriptor channel_;
};

}  // namespace failsim::cli
