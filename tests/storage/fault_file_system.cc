#include "tests/storage/fault_file_system.h"

#include <algorithm>
#include <cassert>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include <rocksdb/env.h>
#include <rocksdb/file_system.h>
#include <rocksdb/system_clock.h>

namespace failsim {
namespace {

using rocksdb::FileOptions;
using rocksdb::FSDirectory;
using rocksdb::FSWritableFile;
using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;
using rocksdb::Slice;

namespace fs = std::filesystem;

// RocksDB's information log is no part of the data.
bool is_data(const std::string& path) {
  return fs::path(path).filename().string().rfind("LOG", 0) != 0;
}

std::string contents_of(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
}

template <typename Disk>
class FaultyFile : public rocksdb::FSWritableFileOwnerWrapper {
 public:
  FaultyFile(std::unique_ptr<FSWritableFile> file, Disk* disk, std::string path)
      : FSWritableFileOwnerWrapper(std::move(file)), disk_(disk), path_(std::move(path)) {}

  IOStatus Append(const Slice& data, const IOOptions& options, IODebugContext* context) override {
    return disk_->append(target(), path_, data, options, context);
  }
  IOStatus Append(const Slice& data, const IOOptions& options, const rocksdb::DataVerificationInfo&,
                  IODebugContext* context) override {
    return disk_->append(target(), path_, data, options, context);
  }
  IOStatus Truncate(std::uint64_t bytes, const IOOptions& options,
                    IODebugContext* context) override {
    return disk_->truncate(target(), path_, bytes, options, context);
  }
  // The machine itself does not crash: noting the sync is enough, and fast.
  IOStatus Sync(const IOOptions&, IODebugContext*) override { return disk_->sync(path_); }
  IOStatus Fsync(const IOOptions&, IODebugContext*) override { return disk_->sync(path_); }

 private:
  Disk* disk_;
  std::string path_;
};

template <typename Disk>
class FaultyDirectory : public rocksdb::FSDirectoryWrapper {
 public:
  FaultyDirectory(std::unique_ptr<FSDirectory> directory, Disk* disk, std::string path)
      : FSDirectoryWrapper(std::move(directory)), disk_(disk), path_(std::move(path)) {}

  IOStatus Fsync(const IOOptions&, IODebugContext*) override { return disk_->sync_names(path_); }
  IOStatus FsyncWithDirOptions(const IOOptions&, IODebugContext*,
                               const rocksdb::DirFsyncOptions&) override {
    return disk_->sync_names(path_);
  }

 private:
  Disk* disk_;
  std::string path_;
};

// RocksDB waits a second after a background job that failed; nobody has to in a test.
class ImpatientClock : public rocksdb::SystemClockWrapper {
 public:
  ImpatientClock() : SystemClockWrapper(rocksdb::SystemClock::Default()) {}
  const char* Name() const override { return "ImpatientClock"; }
  void SleepForMicroseconds(int) override {}
};

class FaultEnv : public rocksdb::EnvWrapper {
 public:
  explicit FaultEnv(const std::shared_ptr<rocksdb::FileSystem>& files)
      : EnvWrapper(rocksdb::NewCompositeEnv(files)) {
    file_system_ = files;
    system_clock_ = std::make_shared<ImpatientClock>();
  }
};

}  // namespace

// The state of the disk. RocksDB calls from several threads.
struct FaultFileSystem::Disk : rocksdb::FileSystemWrapper {
  struct File {
    std::uint64_t bytes = 0;
    std::uint64_t synced = 0;
  };
  struct Refusal {
    Call call;
    Kind kind;
    std::uint64_t after;
    bool only_log;
  };
  // A name whose present meaning a crash may undo.
  struct UnsyncedName {
    std::optional<std::string> before;  // the contents it had, if any
    std::uint64_t changed_at = 0;       // the number of the operation
  };

  Disk() : FileSystemWrapper(rocksdb::FileSystem::Default()) {}
  const char* Name() const override { return "FaultFileSystem"; }

  IOStatus NewWritableFile(const std::string& path, const FileOptions& options,
                           std::unique_ptr<FSWritableFile>* result,
                           IODebugContext* context) override {
    const std::lock_guard lock(mutex);
    if (IOStatus status = operate(); !status.ok()) return status;
    note_name(path);
    std::unique_ptr<FSWritableFile> file;
    IOStatus status = target()->NewWritableFile(path, options, &file, context);
    if (!status.ok()) return status;
    files[path] = File();
    *result = std::make_unique<FaultyFile<Disk>>(std::move(file), this, path);
    return status;
  }

  IOStatus ReopenWritableFile(const std::string& path, const FileOptions& options,
                              std::unique_ptr<FSWritableFile>* result,
                              IODebugContext* context) override {
    const std::lock_guard lock(mutex);
    if (IOStatus status = operate(); !status.ok()) return status;
    std::unique_ptr<FSWritableFile> file;
    IOStatus status = target()->ReopenWritableFile(path, options, &file, context);
    if (!status.ok()) return status;
    // Of a file this disk has not written before, everything is taken for synced.
    const std::uint64_t bytes = fs::file_size(path);
    files.try_emplace(path, File{bytes, bytes});
    *result = std::make_unique<FaultyFile<Disk>>(std::move(file), this, path);
    return status;
  }

  IOStatus NewDirectory(const std::string& path, const IOOptions& options,
                        std::unique_ptr<FSDirectory>* result, IODebugContext* context) override {
    std::unique_ptr<FSDirectory> directory;
    IOStatus status = target()->NewDirectory(path, options, &directory, context);
    if (!status.ok()) return status;
    *result = std::make_unique<FaultyDirectory<Disk>>(std::move(directory), this, path);
    return status;
  }

  IOStatus DeleteFile(const std::string& path, const IOOptions& options,
                      IODebugContext* context) override {
    const std::lock_guard lock(mutex);
    if (IOStatus status = operate(); !status.ok()) return status;
    files.erase(path);
    return target()->DeleteFile(path, options, context);
  }

  IOStatus RenameFile(const std::string& from, const std::string& to, const IOOptions& options,
                      IODebugContext* context) override {
    const std::lock_guard lock(mutex);
    if (IOStatus status = operate(); !status.ok()) return status;
    note_name(to);
    const auto file = files.find(from);
    if (file != files.end()) {
      files[to] = file->second;
      files.erase(file);
    }
    return target()->RenameFile(from, to, options, context);
  }

  IOStatus append(FSWritableFile* file, const std::string& path, const Slice& data,
                  const IOOptions& options, IODebugContext* context) {
    const std::lock_guard lock(mutex);
    const bool had_power = operations_left != std::uint64_t{0};
    Slice written = data;
    IOStatus status = operate();
    const bool lost_power = !status.ok();
    if (lost_power && !had_power) return status;
    if (lost_power) written = Slice(data.data(), data.size() / 2);
    if (status.ok()) status = refused(Call::kAppend, path);
    if (!status.ok() && !lost_power) return status;

    const IOStatus result = file->Append(written, options, context);
    if (result.ok()) files[path].bytes += written.size();
    return lost_power ? status : result;
  }

  IOStatus truncate(FSWritableFile* file, const std::string& path, std::uint64_t bytes,
                    const IOOptions& options, IODebugContext* context) {
    const std::lock_guard lock(mutex);
    if (IOStatus status = operate(); !status.ok()) return status;
    File& known = files[path];
    known.bytes = bytes;
    known.synced = std::min(known.synced, bytes);
    return file->Truncate(bytes, options, context);
  }

  IOStatus sync(const std::string& path) {
    const std::lock_guard lock(mutex);
    if (IOStatus status = operate(); !status.ok()) return status;
    if (IOStatus status = refused(Call::kSync, path); !status.ok()) return status;
    File& file = files[path];
    file.synced = file.bytes;
    return IOStatus::OK();
  }

  IOStatus sync_names(const std::string& directory) {
    const std::lock_guard lock(mutex);
    if (IOStatus status = operate(); !status.ok()) return status;
    std::erase_if(unsynced_names, [&](const auto& name) {
      return fs::path(name.first).parent_path() == fs::path(directory);
    });
    return IOStatus::OK();
  }

  // How much is left of what is behind the synced part of a file. Of the names, which a file system
  // writes in their order, those are left that were changed before this operation.
  void crash(const std::function<std::uint64_t(std::uint64_t)>& left, std::uint64_t names_until) {
    const std::lock_guard lock(mutex);
    for (auto& [path, file] : files) {
      if (!fs::exists(path)) continue;
      fs::resize_file(path, file.synced + left(file.bytes - file.synced));
    }
    for (const auto& [path, name] : unsynced_names) {
      if (name.changed_at < names_until) continue;
      if (name.before)
        std::ofstream(path, std::ios::binary | std::ios::trunc) << *name.before;
      else
        fs::remove(path);
    }
    files.clear();
    unsynced_names.clear();
    operations_left.reset();
    refusal.reset();
  }

  IOStatus operate() {
    ++operations;
    if (!operations_left) return IOStatus::OK();
    if (*operations_left == 0) return IOStatus::IOError("the power is off");
    --*operations_left;
    if (*operations_left == 0) return IOStatus::IOError("the power went off");
    return IOStatus::OK();
  }

  IOStatus refused(Call call, const std::string& path) {
    if (!refusal || refusal->call != call) return IOStatus::OK();
    if (refusal->only_log && fs::path(path).extension() != ".log") return IOStatus::OK();
    if (refusal->after > 0) {
      --refusal->after;
      return IOStatus::OK();
    }
    if (refusal->kind == Kind::kNoSpace) return IOStatus::NoSpace("No space left on device", path);
    return IOStatus::IOError("Input/output error", path);
  }

  // Before the name `path` gets a new meaning.
  void note_name(const std::string& path) {
    if (!is_data(path)) return;
    std::optional<std::string> before;
    if (fs::exists(path)) before = contents_of(path);
    const auto name = unsynced_names.try_emplace(path, UnsyncedName{std::move(before)}).first;
    name->second.changed_at = operations;
  }

  std::mutex mutex;
  std::uint64_t operations = 0;
  std::optional<std::uint64_t> operations_left;
  std::optional<Refusal> refusal;
  std::map<std::string, File> files;
  std::map<std::string, UnsyncedName> unsynced_names;
};

FaultFileSystem::FaultFileSystem()
    : disk_(std::make_shared<Disk>()), env_(std::make_unique<FaultEnv>(disk_)) {}

FaultFileSystem::~FaultFileSystem() = default;

rocksdb::Env* FaultFileSystem::env() {
  return env_.get();
}
std::uint64_t FaultFileSystem::operations() const {
  const std::lock_guard lock(disk_->mutex);
  return disk_->operations;
}
void FaultFileSystem::power_off_in(std::uint64_t n) {
  assert(n > 0);
  const std::lock_guard lock(disk_->mutex);
  disk_->operations_left = n;
}
void FaultFileSystem::crash(std::uint64_t torn_bytes) {
  disk_->crash([=](std::uint64_t unsynced) { return std::min(unsynced, torn_bytes); }, 0);
}
void FaultFileSystem::crash_by_chance(Random& random) {
  disk_->crash(
      [&random](std::uint64_t unsynced) {
        const std::uint64_t most[] = {0, unsynced, random.below(unsynced + 1)};
        return most[random.below(3)];
      },
      operations() + 1 - random.below(std::min<std::uint64_t>(operations(), 20) + 1));
}
void FaultFileSystem::restart_process() {
  const std::lock_guard lock(disk_->mutex);
  disk_->operations_left.reset();
  disk_->refusal.reset();
}
void FaultFileSystem::fail(Call call, Kind kind, std::uint64_t after, bool only_log) {
  const std::lock_guard lock(disk_->mutex);
  disk_->refusal = Disk::Refusal{call, kind, after, only_log};
}
void FaultFileSystem::heal() {
  const std::lock_guard lock(disk_->mutex);
  disk_->refusal.reset();
}

}  // namespace failsim
