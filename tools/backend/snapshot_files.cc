#include "tools/backend/snapshot_files.h"

#include <functional>
#include <vector>

#include <fcntl.h>
#include <unistd.h>

#include "cluster/base/units.h"
#include "node/journal/action_journal.h"
#include "storage/conversion/directory.h"
#include "storage/observations.h"
#include "storage/posix_file.h"
#include "storage/recording.h"
#include "tools/backend/older_stores.h"
#include "tools/backend/owned_files.h"
#include "tools/backend/snapshot_manifest.h"
#include "tools/base/draft.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

constexpr const char* kCheckSpace = "Check the permissions and the free space there.";

// The names of snapshots cannot begin with a dot.
constexpr const char* kDraftPrefix = ".draft-";

// A copy leaves this much space for each folder of the state, so that its process can go on
// writing.
constexpr std::uint64_t kSpareBytesPerFolder = kMebibyte / 2;

// A snapshot waits in this folder until its replacement is in place. Exchanging the two in one step
// would need RENAME_EXCHANGE, which some file systems lack.
fs::path replaced_snapshots(const ClusterDirectory& directory) {
  return snapshots_folder(directory) / ".replaced";
}

fs::path restore_marker(const ClusterDirectory& directory) {
  return snapshots_folder(directory) / ".restoring";
}

// The names of the folders that contain the state of the cluster.
std::vector<std::string> state_folders() {
  std::vector<std::string> names = {"volume", node::ActionJournal::kFolder};
  for (NodeId member = 1; member <= kLastMember; ++member) names.push_back(node_name(member));
  return names;
}

// Returns the entries of such a folder, except logs, recordings, locks and the user's files.
std::vector<fs::path> state_in(const fs::path& folder) {
  std::vector<fs::path> paths;
  if (!fs::exists(folder)) return paths;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
    if (!is_member_file(entry.path())) continue;
    const std::string name = entry.path().filename().string();
    const bool is_history = name.starts_with("node.log") || name.starts_with("volume.log") ||
                            name.starts_with(conversion::kOldStorePrefix) ||
                            name.ends_with(kRecordingExtension) ||
                            name.ends_with(kObservationsExtension);
    if (!is_history && name != "lock" && name != "run.json") paths.push_back(entry.path());
  }
  return paths;
}

void copy_state(const fs::path& from, const fs::path& to) {
  for (const std::string& folder : state_folders()) {
    for (const fs::path& path : state_in(from / folder)) {
      make_directories(to / folder);
      fs::copy(path, to / folder / path.filename(), fs::copy_options::recursive);
    }
  }
}

void remove_state(const fs::path& root) {
  for (const std::string& folder : state_folders()) {
    for (const fs::path& path : state_in(root / folder)) fs::remove_all(path);
  }
}

void move_state(const fs::path& from, const fs::path& to) {
  for (const std::string& folder : state_folders()) {
    for (const fs::path& path : state_in(from / folder)) {
      make_directories(to / folder);
      const fs::path target = to / folder / path.filename();
      std::error_code error;
      fs::rename(path, target, error);
      if (error == std::errc::cross_device_link) {  // The folder is a mount point.
        fs::copy(path, target, fs::copy_options::recursive);
      } else if (error) {
        throw fs::filesystem_error("rename", path, error);
      }
    }
  }
}

// Returns the folders of the state and everything in them, except logs, recordings and locks.
std::vector<fs::path> all_state_in(const fs::path& root) {
  std::vector<fs::path> paths;
  for (const std::string& folder : state_folders()) {
    if (fs::exists(root / folder)) paths.push_back(root / folder);
    for (const fs::path& path : state_in(root / folder)) {
      paths.push_back(path);
      if (!fs::is_directory(path)) continue;
      paths.insert(paths.end(), fs::recursive_directory_iterator(path),
                   fs::recursive_directory_iterator());
    }
  }
  return paths;
}

enum class CopyPurpose : std::uint8_t { kSave, kRestore };

// A copy that filled the disk, even for a moment, could make the running nodes fail.
void require_space_for_copy(const fs::path& from, const fs::path& to, CopyPurpose purpose) {
  const bool is_restore = purpose == CopyPurpose::kRestore;
  std::uint64_t needed = 0;
  for (const fs::path& path : all_state_in(from)) {
    if (path.parent_path() == from) needed += kSpareBytesPerFolder;
    if (!fs::is_regular_file(path)) continue;
    // A process that starts writes the content of its write-ahead log to other files.
    needed += fs::file_size(path) * (is_restore && path.extension() == ".log" ? 2 : 1);
  }
  const fs::space_info space = fs::space(to);
  // Some file systems do not report their size.
  if (space.available >= needed || space.capacity == 0) return;
  fail(Code::kWriteFault,
       std::string("The snapshot was not ") + (is_restore ? "restored" : "saved") +
           ", because that needs " + show_size(needed) + " in " + to.string() + ", and only " +
           show_size(space.available) + " are free.",
       "Free some space on that disk, for example with: failsim snapshot delete NAME");
}

// Starting all writes before the first sync lets the file system commit them together.
void sync_state(const fs::path& root) {
  std::vector<fs::path> paths = all_state_in(root);
  paths.push_back(root);
  for (const bool waits : {false, true}) {
    for (const fs::path& path : paths) {
      const FileDescriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
      const int result =
          waits ? ::fsync(file.get()) : ::sync_file_range(file.get(), 0, 0, SYNC_FILE_RANGE_WRITE);
      if (result != 0 && waits) fail_errno("Writing " + path.string() + " failed", kCheckSpace);
    }
  }
}

void sync_folder(const fs::path& folder) {
  if (const std::optional<Error> error = sync_directory(folder.string())) fail(*error);
}

// Puts back each snapshot whose replacement has not arrived, and removes the others.
void finish_replacements(const ClusterDirectory& directory) {
  const fs::path replaced = replaced_snapshots(directory);
  if (fs::exists(replaced)) {
    for (const fs::directory_entry& former : fs::directory_iterator(replaced)) {
      const fs::path snapshot = snapshots_folder(directory) / former.path().filename();
      if (!fs::exists(snapshot)) fs::rename(former.path(), snapshot);
    }
  }
  sync_folder(snapshots_folder(directory));
  fs::remove_all(replaced);
}

void remove_drafts(const ClusterDirectory& directory) {
  if (!fs::exists(snapshots_folder(directory))) return;
  for (const fs::path& path : fs::directory_iterator(snapshots_folder(directory))) {
    if (path.filename().string().starts_with(kDraftPrefix)) fs::remove_all(path);
  }
}

void with_file_errors(const std::function<void()>& work) {
  try {
    work();
  } catch (const fs::filesystem_error& error) {
    fail(Code::kWriteFault,
         "Copying or removing " + error.path1().string() + " failed: " + error.code().message() +
             ".",
         kCheckSpace);
  }
}

}  // namespace

fs::path snapshots_folder(const ClusterDirectory& directory) {
  return directory.path() / "snapshots";
}

OperationLock lock_snapshots(const ClusterDirectory& directory) {
  OperationLock lock(directory);
  with_file_errors([&] {
    if (fs::exists(replaced_snapshots(directory))) finish_replacements(directory);
    remove_drafts(directory);
  });
  return lock;
}

Error snapshot_refused_for_fault() {
  return {Code::kInvalidState, "A fault is active, and a snapshot cannot contain faults.",
          "Heal it first: failsim fault heal --all"};
}

fs::path snapshot_draft(const ClusterDirectory& directory, const std::string& name) {
  return snapshots_folder(directory) / (kDraftPrefix + name);
}

void copy_to_snapshot_draft(const ClusterDirectory& directory, const std::string& name,
                            std::int64_t now_ns) {
  const fs::path draft = snapshot_draft(directory, name);
  DraftGuard guard(draft);
  with_file_errors([&] {
    fs::remove_all(draft);
    make_directories(draft);
    require_space_for_copy(directory.path(), snapshots_folder(directory), CopyPurpose::kSave);
    copy_state(directory.path(), draft);
  });
  const incident::Action restore{
      .kind = incident::Action::Kind::kRestore, .line = name, .start_ns = now_ns};
  if (const auto error = node::ActionJournal(draft).append({.action = restore})) fail(*error);
  guard.keep();
}

void commit_snapshot_draft(const ClusterDirectory& directory, const std::string& name,
                           const json::object& manifest) {
  const fs::path draft = snapshot_draft(directory, name);
  const fs::path snapshot = snapshots_folder(directory) / name;
  const DraftGuard guard(draft);
  with_file_errors([&] {
    ClusterDirectory(draft).write_description(directory.description().value());
    write_manifest(draft, manifest);
    sync_state(draft);
    if (fs::exists(snapshot)) {
      make_directories(replaced_snapshots(directory));
      fs::rename(snapshot, replaced_snapshots(directory) / name);
    }
    fs::rename(draft, snapshot);
    finish_replacements(directory);
  });
}

void remove_snapshot_files(const ClusterDirectory& directory, const std::string& name) {
  if (interrupted_restore(directory) == name) {
    fail(Code::kInvalidState, "The cluster is being reset to the snapshot " + name + ".",
         "If the cluster has stopped, finish the reset with: failsim up");
  }
  const fs::path draft = snapshot_draft(directory, name);
  with_file_errors([&] {
    fs::remove_all(draft);
    fs::rename(snapshots_folder(directory) / name, draft);
    fs::remove_all(draft);
  });
}

fs::path staged_restore(const ClusterDirectory& directory) {
  return directory.path() / "staged-snapshot";
}

void stage_snapshot_files(const ClusterDirectory& directory, const std::string& name) {
  const fs::path snapshot = snapshots_folder(directory) / name;
  const fs::path staged = staged_restore(directory);
  DraftGuard guard(staged);
  with_file_errors([&] {
    fs::remove_all(staged);
    require_space_for_copy(snapshot, directory.path(), CopyPurpose::kRestore);
    make_directories(staged);
    copy_state(snapshot, staged);
    if (directory.description().value().is_virtual) return;
    convert_older_snapshot(directory, snapshot, staged);
    sync_state(staged);
  });
  guard.keep();
}

ClusterDescription restore_staged_files(const ClusterDirectory& directory,
                                        const std::string& name) {
  const DraftGuard guard(staged_restore(directory));
  const ClusterDirectory snapshot(snapshots_folder(directory) / name);
  const std::optional<ClusterDescription> saved = snapshot.description();
  if (!saved) {
    fail(Code::kNotFound, "The snapshot " + snapshot.path().string() + " is missing.",
         "Restore it from a copy, or create a new cluster: failsim up --fresh");
  }
  ClusterDescription description = directory.description().value();
  description.nodes = saved->nodes;
  description.names = saved->names;
  const bool is_durable = !description.is_virtual;
  with_file_errors([&] {
    replace_file(restore_marker(directory), name);
    if (is_durable) sync_folder(snapshots_folder(directory));
    for (const std::string& folder : state_folders()) {
      if (!fs::exists(snapshot.path() / folder))
        remove_owned_folder(directory, directory.path() / folder);
    }
    remove_state(directory.path());
    move_state(staged_restore(directory), directory.path());
    directory.write_description(description);
    if (is_durable) sync_state(directory.path());
    remove_file(directory.coverage_file());
    remove_file(restore_marker(directory));
    if (is_durable) sync_folder(snapshots_folder(directory));
  });
  return description;
}

ClusterDescription repeat_restore(const ClusterDirectory& directory, const std::string& name) {
  with_file_errors([&] { remove_state(directory.path()); });
  stage_snapshot_files(directory, name);
  return restore_staged_files(directory, name);
}

std::optional<std::string> interrupted_restore(const ClusterDirectory& directory) {
  return read_own_file(restore_marker(directory));
}

}  // namespace failsim::cli
