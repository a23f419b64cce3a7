// The files of this machine that a VM's disk has shown to its guest, each under a fixed number.
//
// An inode is reached through a descriptor with O_PATH. A program may look at millions of files, so
// the descriptors that nothing needs are closed, and opened again by their last known names.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include <sys/stat.h>

#include "storage/posix_file.h"
#include "tools/guest/disk/undo_log.h"

namespace failsim::cli::guest {

// The classes of the disk throw this, and the program gets the number as its errno.
struct FileError {
  int number = errno;
};

template <typename Result>
Result checked(Result result) {
  if (result < 0) throw FileError();
  return result;
}

// Any change of a file changes its stamp, unless the clock of the file system has not ticked.
struct Stamp {
  explicit Stamp(const struct stat& status)
      : size(status.st_size), changed(status.st_ctim.tv_sec * kSecond + status.st_ctim.tv_nsec) {}
  bool operator==(const Stamp&) const = default;

  off_t size;
  std::int64_t changed;
};

using Identity = std::pair<dev_t, ino_t>;
inline Identity identity_of(const struct stat& status) {
  return {status.st_dev, status.st_ino};
}

struct Inode {
  FileId id = kNoFile;
  Identity identity;
  mode_t type = 0;
  std::shared_ptr<Inode> parent = {};  // With `name`, this is where it was seen last.
  std::string name = {};
  FileDescriptor descriptor = {};

  std::uint64_t lookups = 0;  // The kernel has so many references.
  std::uint64_t handles = 0;
  bool is_nameless = false;         // The program has removed `name`.
  std::optional<Stamp> stamp = {};  // The program's last change left this.
  std::int64_t moved_ns = kNever;   // The program first renamed it at this change time.
  // This is set for a socket or a FIFO that the program has made (special_files.h).
  mode_t special_mode = 0;
};

class Inodes {
 public:
  static constexpr FileId kRoot = 1;

  // The inodes to which `log` refers stay open.
  explicit Inodes(const UndoLog& log);

  Inode& at(FileId id) const { return *inodes_.at(id); }
  const auto& all() const { return inodes_; }
  // Returns null if the directory has no such entry.
  Inode* find(Inode& directory, const std::string& name, struct stat& status);
  // Returns null unless the file has an inode here.
  Inode* known(const struct stat& status) const;
  // Returns an empty directory that belongs to no file of this machine.
  Inode& add_mount_point();
  void move(Inode& inode, Inode& directory, const std::string& name);

  int descriptor_of(Inode& inode);
  // Opening this path opens the inode, whatever has become of its names.
  std::string handle_path(Inode& inode);
  struct stat status_of(Inode& inode);
  static std::string path_of(const Inode& inode);

  // The next tidy() forgets the inode unless something needs it.
  void release(FileId id) { released_.push_back(id); }
  // Call it between operations, because it closes descriptors.
  void tidy();

 private:
  Inode& add(const struct stat& status);
  bool must_stay_open(const Inode& inode) const;

  const UndoLog& log_;
  FileId last_id_ = 0;
  std::unordered_map<FileId, std::shared_ptr<Inode>> inodes_;
  std::map<Identity, FileId> ids_;
  std::vector<FileId> released_;
  std::vector<std::weak_ptr<Inode>> opened_;
  std::size_t needed_descriptors_ = 0;  // The last cleaning left so many in `opened_`.
};

}  // namespace failsim::cli::guest
