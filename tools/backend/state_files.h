// Writes the files through which a supervisor tells clients what runs, such as processes.json.
//
// A full disk must not leave these files stale. This class therefore keeps a little space in the
// cluster's directory for itself, and gives it up for a write that has failed. If that is not
// enough, the supervisor repeats the write at retry_due() until it succeeds.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <vector>

#include "storage/posix_file.h"
#include "tools/base/errors.h"
#include "tools/base/files.h"

namespace failsim::cli {

class StateFiles {
 public:
  using Clock = std::chrono::steady_clock;
  // Writes the current content of one file, or throws a Failure.
  using Write = std::function<void()>;

  StateFiles(fs::path directory, std::vector<Write> writes);

  // Tries every write, because the files can be on different disks. Returns the first failure.
  std::optional<Failure> write();
  // Schedules a write, because the files may have missed a change.
  void mark_stale();
  // Returns nothing while the files are up to date.
  std::optional<Clock::time_point> retry_due() const { return retry_due_; }

 private:
  void fill_reserve();
  bool release_reserve();

  const fs::path directory_;
  const std::vector<Write> writes_;
  FileDescriptor reserve_;  // This file has no name, so its space is freed with the process.
  off_t reserved_bytes_ = 0;
  std::optional<Clock::time_point> retry_due_;
};

}  // namespace failsim::cli
