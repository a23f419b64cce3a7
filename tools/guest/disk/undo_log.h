// Everything that a program has changed on its disk and not synced: content, and names.
//
// A sync, the passing of time and the limits make changes durable, which removes them from the log.
// Without a seed, any sync makes all names durable, as on ext4. With a seed, only a sync of their
// directory does, as POSIX allows. The class is pure, and rollback.h applies it to the files.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/units.h"
#include "tools/guest/disk/file_undo.h"

namespace failsim::cli::guest {

using FileId = std::uint64_t;
inline constexpr FileId kNoFile = 0;

// This is the default of vm.dirty_expire_centisecs in Linux.
inline constexpr Duration kWriteBackAfter = 30 * kSecond;
inline constexpr std::uint64_t kMostUndoBytes = 256 * kMebibyte;
// The disk holds a descriptor for each file in the log, and this includes the directories.
inline constexpr std::size_t kMostUnsyncedFiles = 4096;
inline constexpr std::size_t kMostUnsyncedNames = 8192;

struct Name {
  FileId directory = kNoFile;
  std::string text = {};

  explicit operator bool() const { return directory != kNoFile; }
  auto operator<=>(const Name&) const = default;
};

// A new name has no `from`, and a removal has no `to`.
struct NameChange {
  FileId file = kNoFile;
  Name from = {};
  Name to = {};
  FileId replaced = kNoFile;  // It had the name `to`.
  bool is_exchange = false;   // The replaced file now has the name `from`.
  bool is_directory = false;
  bool is_new_file = false;
};

class UndoLog {
 public:
  struct Crash {
    std::vector<std::pair<FileId, const FileUndo*>> contents;  // in the order of their first writes
    std::vector<NameChange> names;                             // The newest comes first.
    std::optional<Tearing> tearing;
  };

  explicit UndoLog(std::optional<std::uint64_t> seed) : seed_(seed) {}

  // `size` is that of the file before the change. See FileUndo for the other parameters.
  void overwrite(FileId file, std::uint64_t size, std::uint64_t offset, std::string_view data,
                 std::string_view pages);
  void resize(FileId file, std::uint64_t size, std::uint64_t new_size);
  void record(NameChange change);

  // From now on, a crash must leave the file alone. `why` is a clause. The mark lasts while the log
  // refers to the file.
  void abandon(FileId file, std::string why);
  // Returns null unless the file was abandoned.
  const std::string* why_abandoned(FileId file) const;

  void sync_file(FileId file);
  void sync_directory(FileId directory);
  void sync_names();
  void sync_all();
  // Makes only the content durable, as the kernel does in the background.
  void write_back(FileId file);
  // The disk has worked for this time.
  void advance(Duration time);

  bool is_empty() const { return files_.empty(); }
  bool refers_to(FileId file) const { return files_.contains(file); }
  // Returns the files to which the log has ceased to refer since the last call.
  std::vector<FileId> take_released() { return std::exchange(released_, {}); }

  // The result is valid until the log changes. The same calls and seed give the same result.
  Crash crash() const;

 private:
  struct Age {
    std::uint64_t order = 0;
    Time since = 0;
  };
  struct File {
    std::optional<FileUndo> content = {};
    Age age = {};
    std::size_t names = 0;  // So many changes of names refer to it.
    std::string why_abandoned = {};
  };
  using Names = std::list<std::pair<Age, NameChange>>;

  File& changed_file(FileId file, std::uint64_t size);
  bool cancel_creation(const NameChange& removal);
  Names::iterator commit(Names::iterator change);
  void release_if_unused(FileId file);
  // Returns false if no change is as old as `latest`.
  bool commit_oldest(Time latest = kNever);
  void keep_limits();

  const std::optional<std::uint64_t> seed_;
  Time now_ = 0;
  std::uint64_t last_order_ = 0;
  std::map<FileId, File> files_;
  std::map<std::uint64_t, FileId> contents_;  // The key is the order.
  Names names_;                               // The oldest comes first.
  std::uint64_t memory_bytes_ = 0;
  std::vector<FileId> released_;
};

}  // namespace failsim::cli::guest
