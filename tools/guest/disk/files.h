// Performs a program's changes on the files of this machine, and records them in the undo log.
//
// Each change stamps the files that it touches. A file whose stamp differs before the next change
// has another writer, and is abandoned. The methods throw a FileError if the kernel refuses.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "tools/guest/disk/inodes.h"
#include "tools/guest/disk/undo_log.h"

namespace failsim::cli::guest {

class Files {
 public:
  explicit Files(std::optional<std::uint64_t> seed) : log_(seed), inodes_(log_) {}

  UndoLog& log() { return log_; }
  Inodes& inodes() { return inodes_; }

  // `make` gets the descriptor of the directory, and returns the result of its system call.
  Inode& create(Inode& directory, const std::string& name, const std::function<int(int)>& make);
  void link(Inode& file, Inode& directory, const std::string& name);
  // The flags are those of unlinkat and of renameat2.
  void remove(Inode& directory, const std::string& name, int flags);
  void rename(Inode& from, const std::string& name, Inode& to, const std::string& new_name,
              unsigned flags);

  // `descriptor` is open for writing, and for reading unless the file forbids that. Without an
  // offset, write() appends. It returns the number of bytes that were written.
  std::size_t write(Inode& file, int descriptor, std::optional<std::uint64_t> offset,
                    std::string_view data);
  void truncate(Inode& file, int descriptor, std::uint64_t size);
  void allocate(Inode& file, int descriptor, int mode, std::uint64_t offset, std::uint64_t bytes);
  // A crash does not undo such a change.
  void change_attributes(Inode& file, const std::function<void()>& change);

  // Returns the status of the inode, and abandons it if another process has changed it.
  struct stat examine(Inode& inode);
  // Makes all names durable if that frees the space of a removed file, and then returns true.
  bool free_removed_files();
  // Call it after each operation.
  void tidy();

 private:
  Inode& entry(Inode& directory, const std::string& name);
  struct stat stamp(Inode& inode);
  bool is_recorded(const Inode& file, const struct stat& status) const;
  std::optional<std::string> pages_of(Inode& file, int descriptor, std::uint64_t size,
                                      std::uint64_t begin, std::uint64_t end);
  void erase(Inode& file, int descriptor, std::uint64_t begin, std::uint64_t end,
             const std::function<int()>& call);

  UndoLog log_;
  Inodes inodes_;
};

// Returns fewer bytes only at the end of the file.
std::string read_at(int descriptor, std::uint64_t offset, std::uint64_t bytes);

}  // namespace failsim::cli::guest
