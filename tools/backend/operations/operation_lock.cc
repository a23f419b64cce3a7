#include "tools/backend/operations/operation_lock.h"

#include <cerrno>

#include <fcntl.h>
#include <sys/file.h>

#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

FileDescriptor open_lock_file(const ClusterDirectory& directory, const std::string& name) {
  make_directories(locks_folder(directory));
  const fs::path path = locks_folder(directory) / name;
  FileDescriptor file(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
  if (file.get() < 0) fail_errno("Opening " + path.string() + " failed", "Check the permissions.");
  return file;
}

// Returns false if the operation has LOCK_NB and the lock is held.
bool take_file_lock(const FileDescriptor& file, int operation) {
  while (::flock(file.get(), operation) != 0) {
    if (errno == EWOULDBLOCK) return false;
    if (errno == EINTR) continue;
    fail_errno("Locking a file of the cluster failed", "Use a file system that supports flock.");
  }
  return true;
}

}  // namespace

fs::path locks_folder(const ClusterDirectory& directory) {
  return directory.path() / "operation-locks";
}

OperationLock::OperationLock(const ClusterDirectory& directory, const std::string& name, Mode mode)
    : file_(open_lock_file(directory, name)) {
  take_file_lock(file_, mode == Mode::kShared ? LOCK_SH : LOCK_EX);
}

OperationLock::OperationLock(const ClusterDirectory& directory)
    : file_(::open(directory.path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)) {
  if (file_.get() < 0)
    fail_errno("Opening " + directory.path().string() + " failed", "Check the permissions.");
  take_file_lock(file_, LOCK_EX);
}

bool OperationLock::is_held(const ClusterDirectory& directory, const std::string& name) {
  return !take_file_lock(open_lock_file(directory, name), LOCK_EX | LOCK_NB);
}

}  // namespace failsim::cli
