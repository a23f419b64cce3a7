// A library that the sandbox preloads into PowerShell, so that the files of an account's disk have
// the paths of Windows.
//
// It replaces the functions of the C library with which .NET reaches files. Each one translates its
// path, and then calls the variant for a directory descriptor, which is not replaced. Paths outside
// the disk stay as they are. The library grants nothing: a script can reach the same files without
// it.
#include <cerrno>
#include <cstdarg>
#include <cstdint>
#include <cstdio>
#include <string>

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/windows/gateway/shell/path_translation.h"

namespace failsim::remote {
namespace {

// Calls `create` with a translated path, unless Windows would refuse the name.
template <typename Create>
int create_at(const std::string& path, const Create& create) {
  if (!has_forbidden_name(path)) return create(path.c_str());
  errno = EINVAL;
  return -1;
}

}  // namespace

// The labels give these functions the names of those that they replace.
int replace_access(const char* path, int mode) __asm__("access");
int replace_chdir(const char* path) __asm__("chdir");
int replace_chmod(const char* path, mode_t mode) __asm__("chmod");
int replace_link(const char* from, const char* to) __asm__("link");
int replace_mkdir(const char* path, mode_t mode) __asm__("mkdir");
int replace_open(const char* path, int flags, ...) __asm__("open64");
DIR* replace_opendir(const char* path) __asm__("opendir");
ssize_t replace_readlink(const char* path, char* buffer, std::size_t size) __asm__("readlink");
int replace_rename(const char* from, const char* to) __asm__("rename");
int replace_rmdir(const char* path) __asm__("rmdir");
int replace_statfs(const char* path, struct statfs* status) __asm__("statfs64");
int replace_symlink(const char* target, const char* path) __asm__("symlink");
int replace_watch(int queue, const char* path, std::uint32_t mask) __asm__("inotify_add_watch");
int replace_unlink(const char* path) __asm__("unlink");
int replace_utimensat(int folder, const char* path, const timespec* times,
                      int flags) __asm__("utimensat");
int replace_stat(const char* path, struct stat* status) __asm__("stat64");
int replace_lstat(const char* path, struct stat* status) __asm__("lstat64");
// Microsoft builds .NET and PowerShell for a C library before 2.33, which has these in their place.
int replace_old_stat(int version, const char* path, struct stat* status) __asm__("__xstat64");
int replace_old_lstat(int version, const char* path, struct stat* status) __asm__("__lxstat64");
[[gnu::alias("__xstat64")]] int alias_old_stat(int, const char*, struct stat*) __asm__("__xstat");
[[gnu::alias("__lxstat64")]] int alias_old_lstat(int, const char*,
                                                 struct stat*) __asm__("__lxstat");

int replace_access(const char* path, int mode) {
  return ::faccessat(AT_FDCWD, translated(path).c_str(), mode, 0);
}

int replace_chdir(const char* path) {
  return static_cast<int>(::syscall(SYS_chdir, translated(path).c_str()));
}

int replace_chmod(const char* path, mode_t mode) {
  return ::fchmodat(AT_FDCWD, translated(path).c_str(), mode, 0);
}

int replace_link(const char* from, const char* to) {
  return create_at(translated(to), [from](const char* name) {
    return ::linkat(AT_FDCWD, translated(from).c_str(), AT_FDCWD, name, 0);
  });
}

int replace_mkdir(const char* path, mode_t mode) {
  return create_at(translated(path),
                   [mode](const char* name) { return ::mkdirat(AT_FDCWD, name, mode); });
}

int replace_open(const char* path, int flags, ...) {
  mode_t mode = 0;
  if ((flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE) {
    std::va_list more;
    va_start(more, flags);
    mode = va_arg(more, mode_t);
    va_end(more);
  }
  return create_at(translated(path),
                   [=](const char* name) { return ::openat(AT_FDCWD, name, flags, mode); });
}

DIR* replace_opendir(const char* path) {
  return open_folder(translated(path).c_str());
}

ssize_t replace_readlink(const char* path, char* buffer, std::size_t size) {
  return ::readlinkat(AT_FDCWD, translated(path).c_str(), buffer, size);
}

// A rename may change only the letter case of a name.
int replace_rename(const char* from, const char* to) {
  const std::string source = translated(from);
  return create_at(translated(to, translated(to) == source), [&source](const char* name) {
    return ::renameat(AT_FDCWD, source.c_str(), AT_FDCWD, name);
  });
}

int replace_rmdir(const char* path) {
  return ::unlinkat(AT_FDCWD, translated(path).c_str(), AT_REMOVEDIR);
}

int replace_statfs(const char* path, struct statfs* status) {
  return static_cast<int>(::syscall(SYS_statfs, translated(path).c_str(), status));
}

int replace_symlink(const char* target, const char* path) {
  return create_at(translated(path), [target](const char* name) {
    return ::symlinkat(translated(target).c_str(), AT_FDCWD, name);
  });
}

int replace_watch(int queue, const char* path, std::uint32_t mask) {
  return static_cast<int>(::syscall(SYS_inotify_add_watch, queue, translated(path).c_str(), mask));
}

int replace_unlink(const char* path) {
  return ::unlinkat(AT_FDCWD, translated(path).c_str(), 0);
}

int replace_utimensat(int folder, const char* path, const timespec* times, int flags) {
  return static_cast<int>(::syscall(SYS_utimensat, folder, translated(path).c_str(), times, flags));
}

int replace_stat(const char* path, struct stat* status) {
  return ::fstatat(AT_FDCWD, translated(path).c_str(), status, 0);
}

int replace_lstat(const char* path, struct stat* status) {
  return ::fstatat(AT_FDCWD, translated(path).c_str(), status, AT_SYMLINK_NOFOLLOW);
}

int replace_old_stat(int, const char* path, struct stat* status) {
  return replace_stat(path, status);
}

int replace_old_lstat(int, const char* path, struct stat* status) {
  return replace_lstat(path, status);
}

}  // namespace failsim::remote
