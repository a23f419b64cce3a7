// Makes the disk the root of a VM's mount namespace, so that no write of the program escapes it.
//
// The system's folders are read-only mounts, which are faster than the disk. /proc and /dev/shm are
// new. The user's shared folders bypass the disk. Every method throws a Failure.
#pragma once

#include <filesystem>
#include <utility>
#include <vector>

#include "storage/posix_file.h"

namespace failsim::cli::guest {

inline constexpr const char* kSystemFolders[] = {"/usr", "/etc",  "/sys", "/dev",
                                                 "/bin", "/sbin", "/lib", "/lib64"};

void mount_processes(const char* path);

class VmRoot {
 public:
  // The caller must be in the new mount namespace. The paths are canonical.
  explicit VmRoot(const std::vector<std::filesystem::path>& shares);

  // Returns the descriptor of /dev/fuse, which the server needs.
  FileDescriptor mount_disk() const;
  // Process 1 calls this, and the server has to answer meanwhile. The working directory is on the
  // disk even if it is in a system folder.
  void enter(const std::filesystem::path& directory) const;

 private:
  using Trees = std::vector<std::pair<std::filesystem::path, FileDescriptor>>;

  Trees system_;
  Trees shared_;
};

}  // namespace failsim::cli::guest
