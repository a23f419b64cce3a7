// Replacements for functions that are newer than glibc 2.28, the oldest on which failsim runs.
#pragma once

#include <array>
#include <charconv>
#include <cstddef>
#include <cstring>

#include <dirent.h>
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace failsim {

// Like gettid.
inline pid_t current_thread_id() {
  return static_cast<pid_t>(::syscall(SYS_gettid));
}

// Calls `visit` with each descriptor from `lowest` on that may be open. It allocates nothing, so it
// is safe between fork and exec.
void for_each_descriptor(int lowest, const auto& visit) {
  const int folder = ::open("/proc/self/fd", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (folder < 0) {
    const long limit = ::sysconf(_SC_OPEN_MAX);
    for (int descriptor = lowest; descriptor < limit; ++descriptor) visit(descriptor);
    return;
  }
  std::array<char, 4096> entries{};
  for (long size = 0;
       (size = ::syscall(SYS_getdents64, folder, entries.data(), entries.size())) > 0;) {
    decltype(dirent64::d_reclen) length = 0;
    for (const char* entry = entries.data(); entry < entries.data() + size; entry += length) {
      std::memcpy(&length, entry + offsetof(dirent64, d_reclen), sizeof length);
      int descriptor = -1;  // The names "." and ".." leave it unchanged.
      std::from_chars(entry + offsetof(dirent64, d_name), entry + length, descriptor);
      if (descriptor >= lowest && descriptor != folder) visit(descriptor);
    }
  }
  ::close(folder);
}

// Like closefrom.
inline void close_descriptors_from(int lowest) {
  constexpr long kCloseRange = 436;  // Linux has this call from version 5.9 on.
  if (::syscall(kCloseRange, lowest, ~0U, 0) == 0) return;
  for_each_descriptor(lowest, [](int descriptor) { ::close(descriptor); });
}

}  // namespace failsim
