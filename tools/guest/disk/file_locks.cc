#include "tools/guest/disk/file_locks.h"

#include <sys/file.h>

namespace failsim::cli::guest {
namespace {

constexpr std::chrono::milliseconds kLockRetry{5};

}  // namespace

void FileLocks::flock(fuse_req_t request, const fuse_file_info& file, int operation) {
  acquire(
      request,
      [descriptor = static_cast<int>(file.fh), operation] {
        return ::flock(descriptor, operation | LOCK_NB);
      },
      (operation & LOCK_NB) == 0);
}

void FileLocks::test(fuse_req_t request, Inode& inode, const fuse_file_info& file,
                     struct flock range) {
  range.l_pid = 0;
  checked(::fcntl(descriptor_for(inode, file), F_OFD_GETLK, &range));
  range.l_pid = 0;
  fuse_reply_lock(request, &range);
}

void FileLocks::set(fuse_req_t request, Inode& inode, const fuse_file_info& file,
                    struct flock range, bool waits) {
  range.l_pid = 0;
  acquire(
      request,
      [this, &inode, file, range] {
        return ::fcntl(descriptor_for(inode, file), F_OFD_SETLK, &range);
      },
      waits);
}

int FileLocks::descriptor_for(Inode& inode, const fuse_file_info& file) {
  Owner& owner = owners_[{inode.id, file.lock_owner}];
  if (owner.file.get() >= 0) return owner.file.get();
  owner.handle = file.fh;
  const std::string path = "/proc/self/fd/" + std::to_string(file.fh);
  owner.file = FileDescriptor(::open(path.c_str(), O_RDWR | O_CLOEXEC));
  if (owner.file.get() < 0) owner.file = FileDescriptor(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  // The program may no longer have the right to open the file.
  return owner.file.get() < 0 ? static_cast<int>(file.fh) : owner.file.get();
}

void FileLocks::acquire(fuse_req_t request, Attempt attempt, bool waits) {
  const int error = attempt() == 0 ? 0 : errno;
  if (error == EAGAIN && waits) {
    waiting_.emplace_back(request, std::move(attempt));
  } else {
    fuse_reply_err(request, error);
  }
  retry();
}

void FileLocks::retry() {
  std::erase_if(waiting_, [](const auto& waiting) {
    const auto& [request, attempt] = waiting;
    const int error = fuse_req_interrupted(request) != 0 ? EINTR : attempt() == 0 ? 0 : errno;
    if (error != EAGAIN) fuse_reply_err(request, error);
    return error != EAGAIN;
  });
  if (waiting_.empty()) return;
  timer_.expires_after(kLockRetry);
  timer_.async_wait([this](const boost::system::error_code& canceled) {
    if (!canceled) retry();
  });
}

void FileLocks::release_owner(const Inode& inode, std::uint64_t owner) {
  if (owners_.erase({inode.id, owner}) != 0) retry();
}

// The owner of an open file description lock is the handle, which closes no descriptor itself.
void FileLocks::release_handle(const Inode& inode, std::uint64_t handle) {
  for (auto owner = owners_.lower_bound({inode.id, 0});
       owner != owners_.end() && owner->first.first == inode.id;)
    owner = owner->second.handle == handle ? owners_.erase(owner) : std::next(owner);
  retry();
}

void FileLocks::clear() {
  for (const auto& [request, attempt] : std::exchange(waiting_, {})) fuse_reply_err(request, EINTR);
  owners_.clear();
}

}  // namespace failsim::cli::guest
