#include "node/journal/record_journal.h"

#include <cerrno>
#include <chrono>
#include <thread>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/names.h"
#include "storage/record_format.h"

namespace failsim::node {
namespace {

// A writer can be frozen while it has the lock, so the others do not wait for long.
constexpr std::chrono::seconds kLongestLockWait{2};
constexpr std::chrono::milliseconds kLockRetry{1};
// A journal is compacted when it has doubled, and has grown by this much more.
constexpr std::size_t kJournalSlack = std::size_t{256} << 10;

}  // namespace

std::string RecordJournal::folder_of(NodeId node) const {
  return directory_ + "/" + node_name(node);
}

Result<RecordJournal::Position> RecordJournal::catch_up(NodeId node) {
  const std::string path = file_of(node);
  const std::lock_guard guard(mutex_);
  Position& position = positions_[node];
  FileDescriptor file(::open(path.c_str(), O_RDWR | O_APPEND | O_CLOEXEC));
  if (file.get() < 0 && errno == ENOENT) return position = {};
  struct stat status = {};
  if (file.get() < 0 || ::fstat(file.get(), &status) != 0) return system_error("read", path);
  const auto size = static_cast<std::size_t>(status.st_size);
  if (position.file == nullptr || position.inode != status.st_ino || size < position.bytes) {
    position = {};
    position.file = std::make_shared<const FileDescriptor>(std::move(file));
    position.inode = status.st_ino;
  }
  std::string added(size - position.bytes, '\0');
  if (::pread(position.file->get(), added.data(), added.size(),
              static_cast<off_t>(position.bytes)) != std::ssize(added))
    return system_error("read", path);
  const RecordScan scan = scan_records(added, [&position](std::string_view entry) {
    if (position.first_entry_bytes == 0) position.first_entry_bytes = entry.size();
    return position.set.replay(entry);
  });
  position.bytes += scan.whole_bytes;
  position.is_torn = scan.end == RecordsEnd::kTorn;
  // A file gets its name only after its first entry is durable, so no crash tears that entry.
  if (scan.end != RecordsEnd::kDamaged && position.bytes != 0) return position;
  return Error{Code::kInvalidData,
               path + " is damaged at byte " + std::to_string(position.bytes) + ".",
               "Restore a backup or a snapshot, or discard the records with: failsim reset"};
}

Result<FileDescriptor> RecordJournal::lock(NodeId node) const {
  const std::string folder = folder_of(node);
  if (auto error = create_directory(folder)) return *error;
  Result<FileDescriptor> held = open_file(folder, O_RDONLY | O_DIRECTORY);
  const auto deadline = std::chrono::steady_clock::now() + kLongestLockWait;
  while (held && ::flock(held.value().get(), LOCK_EX | LOCK_NB) != 0) {
    if (errno != EWOULDBLOCK) return system_error("lock", folder);
    if (std::chrono::steady_clock::now() >= deadline) {
      return Error{Code::kNotReady, "Another process is writing " + file_of(node) + ".",
                   "Try again. If a node is frozen, let it continue first."};
    }
    std::this_thread::sleep_for(kLockRetry);
  }
  return held;
}

std::optional<Error> RecordJournal::rewrite(NodeId node, const records::RecordSet& set) const {
  if (auto error = replace_file(file_of(node), encode_record(set.encode_all()))) return error;
  return sync_directory(folder_of(node));
}

Result<records::RecordSet> RecordJournal::read(NodeId node) {
  const Result<Position> position = catch_up(node);
  if (!position) return position.error();
  return position.value().set;
}

Result<records::RecordSet> RecordJournal::write(NodeId node, const Edit& edit) {
  Result<FileDescriptor> held = lock(node);
  if (!held) return held.error();
  Result<Position> current = catch_up(node);
  if (!current) return current.error();
  Position position = current.take();
  if (auto error = edit(position.set)) return *error;
  if (position.file == nullptr || position.is_torn ||
      position.bytes > 2 * position.first_entry_bytes + kJournalSlack) {
    if (auto error = rewrite(node, position.set)) return *error;
    return position.set;
  }
  const std::string path = file_of(node);
  if (auto error = append_all(*position.file, path, encode_record(position.set.encode_changes())))
    return *error;
  held = FileDescriptor();  // The next writer need not wait for the disk.
  if (auto error = sync_file(*position.file, path)) return *error;
  return position.set;
}

std::optional<Error> RecordJournal::replace(NodeId node, const records::RecordSet& set) {
  const Result<FileDescriptor> held = lock(node);
  return held ? rewrite(node, set) : held.error();
}

Result<bool> RecordJournal::remove(NodeId node) {
  if (::access(file_of(node).c_str(), F_OK) != 0 && errno == ENOENT) return false;
  const Result<FileDescriptor> held = lock(node);
  if (!held) return held.error();
  if (auto error = remove_file(file_of(node))) return *error;
  if (auto error = sync_directory(folder_of(node))) return *error;
  return true;
}

Result<std::string> cluster_service_start_mode(const std::string& cluster_directory, NodeId node) {
  const Result<records::RecordSet> set = RecordJournal(cluster_directory).read(node);
  if (!set) return set.error();
  const records::Record* service = set.value().stored("ServiceSetting", "ClusSvc");
  return service != nullptr && service->fields.contains("StartMode") ? service->text("StartMode")
                                                                     : "Auto";
}

}  // namespace failsim::node
