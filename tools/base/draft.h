// Removes an unfinished file or folder, so that a failed operation gives its disk space back.
#pragma once

#include <filesystem>
#include <system_error>
#include <utility>

namespace failsim::cli {

// Removes the path when the scope ends, unless keep() was called. A draft that was renamed is not
// affected.
class DraftGuard {
 public:
  explicit DraftGuard(std::filesystem::path path) : path_(std::move(path)) {}
  ~DraftGuard() {
    std::error_code secondary;  // The caller reports the failure that left the draft.
    if (!is_kept_) std::filesystem::remove_all(path_, secondary);
  }
  DraftGuard(const DraftGuard&) = delete;
  DraftGuard& operator=(const DraftGuard&) = delete;

  void keep() { is_kept_ = true; }

 private:
  std::filesystem::path path_;
  bool is_kept_ = false;
};

}  // namespace failsim::cli
