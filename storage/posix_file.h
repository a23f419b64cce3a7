// Files by their descriptors: the few calls that durable writing needs, with errors as sentences.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "cluster/base/error.h"

namespace failsim {

// An open descriptor, closed when it dies.
class FileDescriptor {
 public:
  FileDescriptor() = default;
  explicit FileDescriptor(int fd) : fd_(fd) {}
  FileDescriptor(FileDescriptor&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}
  FileDescriptor& operator=(FileDescriptor&& other) noexcept {
    std::swap(fd_, other.fd_);
    return *this;
  }
  ~FileDescriptor();

  int get() const { return fd_; }
  bool valid() const { return fd_ >= 0; }
  // The caller has to close the result.
  int release() { return std::exchange(fd_, -1); }

 private:
  int fd_ = -1;
};

// Of the directory itself, however it is written: "/c1" of "/c1/node-2/".
std::string directory_above(const std::string& directory);

// The content of a file, which the system reads as it is looked at: however long it is, it takes no
// memory that others want. The file may grow meanwhile, and must not be cut.
class MappedFile {
 public:
  // Nothing if there is no such file.
  static Result<std::shared_ptr<const MappedFile>> open(const std::string& path);
  ~MappedFile();
  MappedFile(const MappedFile&) = delete;
  MappedFile& operator=(const MappedFile&) = delete;

  std::string_view bytes() const { return bytes_; }

 private:
  explicit MappedFile(std::string_view bytes) : bytes_(bytes) {}

  const std::string_view bytes_;
};

// "Cannot <what> <path>: <why>." with what to do next, from errno.
Error system_error(const std::string& what, const std::string& path);

Result<FileDescriptor> open_file(const std::string& path, int flags);
std::optional<Error> create_directory(const std::string& path);  // one that exists is fine
std::optional<Error> write_all(const FileDescriptor& file, const std::string& path,
                               std::uint64_t offset, std::string_view bytes);
std::optional<Error> append_all(const FileDescriptor& file, const std::string& path,
                                std::string_view bytes);
// Fewer bytes than asked for only at the end of the file.
Result<std::string> read_bytes(const std::string& path, std::uint64_t offset, std::uint64_t bytes);
// The whole file; no value if there is none.
Result<std::optional<std::string>> read_file(const std::string& path);
std::optional<Error> truncate_file(const FileDescriptor& file, const std::string& path,
                                   std::uint64_t bytes);
std::optional<Error> sync_file(const FileDescriptor& file, const std::string& path);
// Locks DIR/lock until the result is closed or its process ends, however it ends. `what` names the
// directory's user, such as "a node". Fails with kAlreadyExists if another process holds the lock.
Result<FileDescriptor> lock_directory(const std::string& directory, const std::string& what);
// Makes the names in a directory durable.
std::optional<Error> sync_directory(const std::string& path);
std::optional<Error> rename_file(const std::string& from, const std::string& to);
// Returns true if the disk that holds the path has too little space left for a process to work.
bool is_disk_full(const std::string& path);
// A file that is not there is fine.
std::optional<Error> remove_file(const std::string& path);
// Writes the file beside its place, synced, and moves it there; sync_directory makes that durable.
std::optional<Error> replace_file(const std::string& path, std::string_view bytes);

}  // namespace failsim
