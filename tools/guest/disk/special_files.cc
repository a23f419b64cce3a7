#include "tools/guest/disk/special_files.h"

#include <climits>

#include <fcntl.h>
#include <fnmatch.h>
#include <unistd.h>

namespace failsim::cli::guest {

std::string target_of(int descriptor) {
  std::string target(PATH_MAX, '\0');
  target.resize(static_cast<std::size_t>(
      checked(::readlinkat(descriptor, "", target.data(), target.size()))));
  return target;
}

// The dots change nothing for the kernel. They mark the link, and say what it stands for.
std::string link_into_vm(pid_t init, const std::string& path, mode_t mode) {
  return "/proc/" + std::to_string(init) + (S_ISSOCK(mode) ? "/root/." : "/./root/.") + path;
}

mode_t type_behind_link(const std::string& target) {
  if (::fnmatch("/proc/[0-9]*/./root/./*", target.c_str(), 0) == 0) return S_IFIFO;
  return ::fnmatch("/proc/[0-9]*/root/./*", target.c_str(), 0) == 0 ? S_IFSOCK : 0;
}

// A link that cannot be replaced still looks right to the next program.
void replace_links_into_vm(Inodes& inodes) {
  for (const auto& [id, inode] : inodes.all()) {
    if (inode->special_mode == 0 || inode->is_nameless) continue;
    try {
      const int directory = inodes.descriptor_of(*inode->parent);
      const char* const name = inode->name.c_str();
      struct stat link = {};
      checked(::fstatat(directory, name, &link, AT_SYMLINK_NOFOLLOW));
      if (identity_of(link) != identity_of(inodes.status_of(*inode))) continue;
      checked(::unlinkat(directory, name, 0));
      checked(::mknodat(directory, name, inode->special_mode, 0));
      checked(::fchownat(directory, name, link.st_uid, link.st_gid, AT_SYMLINK_NOFOLLOW));
    } catch (const FileError&) {
      continue;
    }
  }
}

}  // namespace failsim::cli::guest
