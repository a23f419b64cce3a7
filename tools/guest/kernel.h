// What the computer of a VM needs of Linux 5.12 or later. The headers of glibc 2.28, with which the
// archive is built, lack these definitions. The new system calls have one number on all processors.
#pragma once

#include <cstdint>
#include <string>

#include <fcntl.h>
#include <linux/ioctl.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <unistd.h>

#include "storage/posix_file.h"
#include "tools/base/errors.h"

namespace failsim::cli::guest {

inline constexpr int kNewTime = 0x80;  // CLONE_NEWTIME

inline constexpr long kOpenTree = 428;
inline constexpr long kMoveMount = 429;
inline constexpr long kOpenProcess = 434;     // pidfd_open
inline constexpr long kCopyDescriptor = 438;  // pidfd_getfd
inline constexpr long kMountSetattr = 442;
inline constexpr unsigned kCloneTree = 1;  // OPEN_TREE_CLONE
inline constexpr unsigned kRecursive = 0x8000;
inline constexpr unsigned kFromEmptyPath = 4;

inline constexpr unsigned kNewListener = 8;  // SECCOMP_FILTER_FLAG_NEW_LISTENER
inline constexpr std::uint32_t kNotifyUser = 0x7fc00000;
inline constexpr std::uint32_t kContinueCall = 1;
struct CallNotice {
  std::uint64_t id = 0;
  std::uint32_t thread = 0;
  std::uint32_t flags = 0;
  seccomp_data call = {};
};
struct CallResult {
  std::uint64_t id = 0;
  std::int64_t value = 0;
  std::int32_t error = 0;
  std::uint32_t flags = 0;
};
inline constexpr unsigned long kReceiveCall = _IOWR('!', 0, CallNotice);
inline constexpr unsigned long kAnswerCall = _IOWR('!', 1, CallResult);

// Throws a Failure if the system call has failed. `what` is the subject of that sentence.
template <typename Result>
Result must(Result result, const std::string& what) {
  if (result < 0) fail_errno(what + " failed", "");
  return result;
}

inline void write_setting(const std::string& path, const std::string& value) {
  const FileDescriptor file(must(::open(path.c_str(), O_WRONLY | O_CLOEXEC), "Opening " + path));
  must(::write(file.get(), value.data(), value.size()), "Writing " + path);
}

// Moves this process into a new namespace, and if it lacks the right, also into a user namespace.
inline void create_namespace(int kind) {
  if (::unshare(kind) == 0) return;
  const std::string user = std::to_string(::geteuid());
  const std::string group = std::to_string(::getegid());
  must(::unshare(CLONE_NEWUSER | kind), "Creating a user namespace");
  write_setting("/proc/self/setgroups", "deny");
  write_setting("/proc/self/uid_map", user + " " + user + " 1");
  write_setting("/proc/self/gid_map", group + " " + group + " 1");
}

}  // namespace failsim::cli::guest
