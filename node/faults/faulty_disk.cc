#include "node/faults/faulty_disk.h"

#include <atomic>
#include <optional>
#include <string>
#include <utility>

#include <rocksdb/env.h>
#include <rocksdb/file_system.h>

namespace failsim::node {
namespace {

using rocksdb::FileOptions;
using rocksdb::FSWritableFile;
using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;
using rocksdb::Slice;

IOStatus before_write(Switchboard& switchboard, std::uint64_t bytes, bool is_sync) {
  switchboard.wait_for_disk(is_sync);
  const std::optional<DiskError> error = switchboard.write_error(bytes);
  if (!error) return IOStatus::OK();
  if (error == DiskError::kNoSpace) return IOStatus::NoSpace("No space left on device");
  if (error == DiskError::kReadOnly) return IOStatus::IOError("Read-only file system");
  return IOStatus::IOError("Input/output error");
}

class File final : public rocksdb::FSWritableFileOwnerWrapper {
 public:
  File(std::unique_ptr<FSWritableFile> file, Switchboard& faults, SyncLedger& ledger,
       std::string path, std::uint64_t bytes)
      : FSWritableFileOwnerWrapper(std::move(file)),
        faults_(faults),
        ledger_(ledger),
        path_(std::move(path)),
        bytes_(bytes) {}
  ~File() override {
    if (synced_bytes_ == bytes_) ledger_.forget(path_);
  }

  IOStatus Append(const Slice& data, const IOOptions& options, IODebugContext* context) override {
    if (IOStatus status = before_write(faults_, data.size(), false); !status.ok()) return status;
    return appended(data, target()->Append(data, options, context));
  }
  IOStatus Append(const Slice& data, const IOOptions& options,
                  const rocksdb::DataVerificationInfo& verification,
                  IODebugContext* context) override {
    if (IOStatus status = before_write(faults_, data.size(), false); !status.ok()) return status;
    return appended(data, target()->Append(data, options, verification, context));
  }
  IOStatus Sync(const IOOptions& options, IODebugContext* context) override {
    return sync([&] { return target()->Sync(options, context); });
  }
  IOStatus Fsync(const IOOptions& options, IODebugContext* context) override {
    return sync([&] { return target()->Fsync(options, context); });
  }

 private:
  IOStatus appended(const Slice& data, IOStatus status) {
    if (status.ok()) bytes_ += data.size();
    return status;
  }

  // Another thread may append during the sync, which then covers only the earlier bytes.
  template <typename Call>
  IOStatus sync(Call call) {
    if (IOStatus status = before_write(faults_, 0, true); !status.ok()) return status;
    const std::uint64_t bytes = bytes_;
    if (IOStatus status = call(); !status.ok()) return status;
    ledger_.set_synced(path_, bytes);
    synced_bytes_ = bytes;
    return IOStatus::OK();
  }

  Switchboard& faults_;
  SyncLedger& ledger_;
  const std::string path_;
  std::atomic<std::uint64_t> bytes_;
  std::atomic<std::uint64_t> synced_bytes_ = 0;
};

class Files final : public rocksdb::FileSystemWrapper {
 public:
  Files(Switchboard& switchboard, SyncLedger& ledger)
      : FileSystemWrapper(rocksdb::FileSystem::Default()), faults_(switchboard), ledger_(ledger) {}

  const char* Name() const override { return "FaultyDisk"; }

  IOStatus NewWritableFile(const std::string& path, const FileOptions& options,
                           std::unique_ptr<FSWritableFile>* result,
                           IODebugContext* context) override {
    if (IOStatus status = before_write(faults_, 0, false); !status.ok()) return status;
    const IOStatus status = target()->NewWritableFile(path, options, result, context);
    if (!status.ok()) return status;
    ledger_.forget(path);
    return wrap(path, 0, *result);
  }
  IOStatus ReopenWritableFile(const std::string& path, const FileOptions& options,
                              std::unique_ptr<FSWritableFile>* result,
                              IODebugContext* context) override {
    if (IOStatus status = before_write(faults_, 0, false); !status.ok()) return status;
    IOStatus status = target()->ReopenWritableFile(path, options, result, context);
    std::uint64_t bytes = 0;
    if (status.ok()) status = target()->GetFileSize(path, options.io_options, &bytes, context);
    return status.ok() ? wrap(path, bytes, *result) : status;
  }
  IOStatus DeleteFile(const std::string& path, const IOOptions& options,
                      IODebugContext* context) override {
    const IOStatus status = target()->DeleteFile(path, options, context);
    if (status.ok()) ledger_.forget(path);
    return status;
  }
  IOStatus RenameFile(const std::string& from, const std::string& to, const IOOptions& options,
                      IODebugContext* context) override {
    ledger_.forget(to);
    const IOStatus status = target()->RenameFile(from, to, options, context);
    const auto synced_bytes = status.ok() ? ledger_.forget(from) : std::nullopt;
    return synced_bytes ? track(to, *synced_bytes) : status;
  }

 private:
  IOStatus track(const std::string& path, std::uint64_t bytes) {
    if (ledger_.track(path, bytes)) return IOStatus::OK();
    return IOStatus::IOError("Too many files have unsynced writes", path);
  }
  IOStatus wrap(const std::string& path, std::uint64_t bytes,
                std::unique_ptr<FSWritableFile>& file) {
    file = std::make_unique<File>(std::move(file), faults_, ledger_, path, bytes);
    return track(path, bytes);
  }

  Switchboard& faults_;
  SyncLedger& ledger_;
};

}  // namespace

std::unique_ptr<rocksdb::Env> faulty_disk(Switchboard& switchboard, SyncLedger& ledger) {
  return rocksdb::NewCompositeEnv(std::make_shared<Files>(switchboard, ledger));
}

}  // namespace failsim::node
