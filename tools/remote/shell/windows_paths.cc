// A library that the sandbox preloads into PowerShell, so that the files of an account's disk have
// the paths of Windows.
//
// It replaces the functions of the C library with which .NET reaches files. Each one translates its
// path, and then calls the variant for a directory descriptor, which is not replaced. Paths outside
// the disk stay as they are. The library grants nothing: a script can reach the same files without
// it.
#include <algorithm>
#include <cstdarg>
#include <cstdio>
#include <string>
#include <string_view>
#include <utility>

#include <dirent.h>
#include <fcntl.h>
#include <strings.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/remote/shell/sandbox_paths.h"

namespace failsim::remote {
namespace {

// The administrative shares of a node, and their folders on C:.
constexpr std::pair<const char*, const char*> kShares[] = {
    {"c$", ""}, {"admin$", "/Windows"}, {"clusterstorage$", "/ClusterStorage"}};

bool exists(const std::string& path) {
  return ::faccessat(AT_FDCWD, path.c_str(), F_OK, AT_SYMLINK_NOFOLLOW) == 0;
}

DIR* open_folder(const char* path) {
  const int descriptor = ::openat(AT_FDCWD, path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (descriptor < 0) return nullptr;
  DIR* const folder = ::fdopendir(descriptor);
  if (folder == nullptr) ::close(descriptor);
  return folder;
}

// Returns the entry of the folder that differs from `name` only in letter case, or else `name`.
std::string spelling_in(const std::string& path, std::string name) {
  DIR* const folder = exists(path + "/" + name) ? nullptr : open_folder(path.c_str());
  if (folder == nullptr) return name;
  while (const dirent* const entry = ::readdir(folder)) {
    if (::strcasecmp(entry->d_name, name.c_str()) != 0) continue;
    name = entry->d_name;
    break;
  }
  ::closedir(folder);
  return name;
}

// Removes the first name from the path, and returns it.
std::string take_name(std::string_view& path) {
  path.remove_prefix(std::min(path.find_first_not_of("/\\"), path.size()));
  const std::string_view name = path.substr(0, path.find_first_of("/\\"));
  path.remove_prefix(name.size());
  return std::string(name);
}

// .NET takes C:\x and \\NODE\C$\x for relative paths, and puts the current directory before them.
// So a drive or a share starts the path again wherever it appears. Returns null for any other name.
const char* folder_on_drive(const std::string& name) {
  if (name == "C:" || name == "c:") return "";
  for (const auto& [share, folder] : kShares) {
    if (::strcasecmp(name.c_str(), share) == 0) return folder;
  }
  return nullptr;
}

// PowerShell turns \\NODE\C$ into an absolute path.
bool is_on_disk(std::string_view path) {
  if (!path.starts_with('/')) return false;
  const std::string first = take_name(path);
  return "/" + first == kSandboxDisk ||
         (!exists("/" + first) && folder_on_drive(take_name(path)) != nullptr);
}

// With `keeps_name`, the last name keeps its letter case.
std::string translated(std::string_view path, bool keeps_name = false) {
  if (!is_on_disk(path)) return std::string(path);
  std::string result;
  for (std::string name = take_name(path); !name.empty(); name = take_name(path)) {
    if (const char* const folder = folder_on_drive(name)) {
      result = std::string(kSandboxDisk) + "/C" + folder;
    } else {
      result += "/" + (keeps_name && path.empty() ? name : spelling_in(result, name));
    }
  }
  return result;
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
  return ::linkat(AT_FDCWD, translated(from).c_str(), AT_FDCWD, translated(to).c_str(), 0);
}

int replace_mkdir(const char* path, mode_t mode) {
  return ::mkdirat(AT_FDCWD, translated(path).c_str(), mode);
}

int replace_open(const char* path, int flags, ...) {
  mode_t mode = 0;
  if ((flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE) {
    std::va_list more;
    va_start(more, flags);
    mode = va_arg(more, mode_t);
    va_end(more);
  }
  return ::openat(AT_FDCWD, translated(path).c_str(), flags, mode);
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
  return ::renameat(AT_FDCWD, source.c_str(), AT_FDCWD,
                    translated(to, translated(to) == source).c_str());
}

int replace_rmdir(const char* path) {
  return ::unlinkat(AT_FDCWD, translated(path).c_str(), AT_REMOVEDIR);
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
