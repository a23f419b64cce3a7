#include "tools/guest/disk/vm_root.h"

#include <algorithm>

#include <sys/mount.h>
#include <sys/syscall.h>

#include "tools/base/files.h"
#include "tools/guest/disk/special_files.h"
#include "tools/guest/kernel.h"

namespace failsim::cli::guest {
namespace {

// The disk is mounted here first. Every system has this folder, and its copy has been taken.
constexpr const char* kStage = "/dev";

FileDescriptor copy_of_tree(const fs::path& path, bool is_read_only) {
  FileDescriptor tree(static_cast<int>(
      must(::syscall(kOpenTree, AT_FDCWD, path.c_str(), kCloneTree | kRecursive | O_CLOEXEC),
           "Copying the mount of " + path.string())));
  const std::uint64_t attributes[4] = {is_read_only ? 1U : 0U};
  must(::syscall(kMountSetattr, tree.get(), "", AT_EMPTY_PATH | kRecursive, attributes,
                 sizeof attributes),
       "Protecting " + path.string());
  return tree;
}

bool is_below(const fs::path& path, const fs::path& folder) {
  return (path / "").string().starts_with((folder / "").string());
}

// The working directory is the new root. Only the new /dev/shm can lack the mount point.
void attach(const fs::path& path, const FileDescriptor& tree) {
  const fs::path target = "." / path.relative_path();
  if (is_below(path, "/dev/shm")) make_directories(target);
  must(::syscall(kMoveMount, tree.get(), "", AT_FDCWD, target.c_str(), kFromEmptyPath),
       "Mounting " + path.string());
}

}  // namespace

void mount_processes(const char* path) {
  must(::mount("proc", path, "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr), "Mounting /proc");
}

VmRoot::VmRoot(const std::vector<fs::path>& shares) {
  system_.emplace_back(kHostTree, copy_of_tree("/", true));
  for (const char* folder : kSystemFolders) {
    if (fs::is_directory(fs::symlink_status(folder)))
      system_.emplace_back(folder, copy_of_tree(folder, true));
  }
  for (const fs::path& share : shares) shared_.emplace_back(share, copy_of_tree(share, false));
}

FileDescriptor VmRoot::mount_disk() const {
  FileDescriptor device(must(::open("/dev/fuse", O_RDWR | O_CLOEXEC), "Opening /dev/fuse"));
  const std::string options = "fd=" + std::to_string(device.get()) +
                              ",rootmode=40000,user_id=" + std::to_string(::geteuid()) +
                              ",group_id=" + std::to_string(::getegid()) +
                              (::geteuid() == 0 ? ",allow_other" : "");
  must(::mount("failsim", kStage, "fuse", MS_NOSUID | MS_NODEV, options.c_str()),
       "Mounting the disk");
  return device;
}

void VmRoot::enter(const fs::path& directory) const {
  must(::chdir(kStage), "Entering the disk");
  const bool is_covered = std::ranges::any_of(
      system_, [&directory](const auto& tree) { return is_below(directory, tree.first); });
  const FileDescriptor uncovered =
      is_covered ? copy_of_tree(directory.relative_path(), false) : FileDescriptor();
  for (const auto& [path, tree] : system_) attach(path, tree);
  mount_processes("proc");
  must(::mount("tmpfs", "dev/shm", "tmpfs", MS_NOSUID | MS_NODEV, nullptr), "Mounting /dev/shm");
  if (is_covered) attach(directory, uncovered);
  for (const auto& [path, tree] : shared_) attach(path, tree);
  must(::syscall(SYS_pivot_root, ".", "."), "Changing the root");
  must(::umount2(".", MNT_DETACH), "Leaving the former root");
  must(::chdir(directory.c_str()), "Entering " + directory.string());
}

}  // namespace failsim::cli::guest
