#include "tools/backend/program/namespaces.h"

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/wait.h>
#include <unistd.h>

#include "storage/posix_file.h"

namespace failsim::cli {
namespace {

bool write_setting(const char* path, const char* text) {
  const FileDescriptor file(::open(path, O_WRONLY | O_CLOEXEC));
  return ::write(file.get(), text, std::strlen(text)) >= 0;
}

bool map_to_itself(const char* path, unsigned id) {
  std::array<char, 32> line{};
  return std::snprintf(line.data(), line.size(), "%u %u 1", id, id) > 0 &&
         write_setting(path, line.data());
}

bool succeeds_in_child(bool (*step)()) {
  const pid_t child = ::fork();
  if (child == 0) ::_exit(step() ? 0 : 1);
  int status = 1;
  while (child > 0 && ::waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  return status == 0;
}

}  // namespace

bool can_create_namespaces() {
  return succeeds_in_child([] { return unshare_processes() && succeeds_in_child(mount_own_proc); });
}

bool unshare_processes() {
  if (::unshare(CLONE_NEWPID) == 0) return true;
  const uid_t user = ::geteuid();
  const gid_t group = ::getegid();
  return ::unshare(CLONE_NEWUSER | CLONE_NEWPID) == 0 &&
         write_setting("/proc/self/setgroups", "deny") &&
         map_to_itself("/proc/self/uid_map", user) && map_to_itself("/proc/self/gid_map", group);
}

// Without MS_SLAVE, the new /proc could propagate to the whole machine.
bool mount_own_proc() {
  return ::unshare(CLONE_NEWNS) == 0 &&
         ::mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) == 0 &&
         ::mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr) == 0;
}

}  // namespace failsim::cli
