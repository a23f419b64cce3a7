#include "tools/backend/directory_lock.h"

#include <cerrno>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>

#include "tools/base/errors.h"

namespace failsim::cli {

DirectoryLock DirectoryLock::take(const ClusterDirectory& directory) {
  make_directories(directory.path());
  if (std::optional<DirectoryLock> lock = try_take(directory)) return std::move(*lock);
  fail(Code::kAlreadyExists, "The cluster in " + directory.path().string() + " is already running.",
       "Use it, stop it with `failsim down`, or choose another directory with --dir.");
}

std::optional<DirectoryLock> DirectoryLock::try_take(const ClusterDirectory& directory) {
  const fs::path path = directory.lock_file();
  FileDescriptor file(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
  if (file.get() < 0) {
    if (errno == ENOENT) return std::nullopt;
    fail_errno("Opening " + path.string() + " failed", "Choose a writable directory.");
  }
  if (::flock(file.get(), LOCK_EX | LOCK_NB) != 0) return std::nullopt;
  // The previous holder may have deleted the file after it was opened here.
  struct stat status = {};
  if (::fstat(file.get(), &status) != 0 || status.st_nlink == 0) return std::nullopt;
  return DirectoryLock(std::move(file));
}

}  // namespace failsim::cli
