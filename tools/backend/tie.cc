#include "tools/backend/tie.h"

#include <cerrno>
#include <chrono>
#include <csignal>

#include <boost/json/serialize.hpp>
#include <fcntl.h>
#include <unistd.h>

#include "storage/posix_file.h"
#include "tools/backend/client/registry.h"
#include "tools/backend/directory_cleanup.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

// Returns the path without symbolic links and without a trailing slash.
fs::path resolved_path(const ClusterDirectory& directory) {
  std::error_code error;
  const fs::path path = fs::weakly_canonical(directory.path(), error);
  if (!error) return path.has_filename() ? path : path.parent_path();
  fail(Code::kWriteFault,
       "Using the directory " + directory.path().string() + " failed: " + error.message() + ".",
       "Choose another one.");
}

bool is_missing_path(const fs::path& path) {
  std::error_code unknown;
  return fs::symlink_status(path, unknown).type() == fs::file_type::not_found;
}

}  // namespace

Tie plan_tie(const ClusterDirectory& directory, const ProcessMark& owner) {
  const std::optional<Tie> former = read_tie(directory);
  if (former && former->owner == owner && former->is_temporary) return *former;
  const bool has_cluster = !is_missing_path(directory.cluster_file());
  Tie tie;
  tie.owner = owner;
  tie.is_temporary = !has_cluster;
  tie.keeps_lock = !is_missing_path(directory.lock_file());
  tie.keeps_log = !has_cluster && !is_missing_path(directory.supervisor_log());
  for (fs::path path = resolved_path(directory); path.has_filename() && is_missing_path(path);
       path = path.parent_path())
    ++tie.created_directories;
  return tie;
}

std::optional<Tie> read_tie(const ClusterDirectory& directory) {
  std::error_code absent;
  if (!fs::is_regular_file(fs::symlink_status(directory.lock_file(), absent))) return std::nullopt;
  const std::string text = read_own_file(directory.lock_file()).value_or("");
  const std::optional<json::object> record = parse_object(text.substr(0, text.find('\n')));
  if (!record || number_in(*record, "path_hash"_opt) != stable_hash(resolved_path(directory)))
    return std::nullopt;
  return Tie{mark_from_json(object_in(*record, "owner")),
             mark_from_json(object_in(*record, "watchdog")),
             flag_in(*record, "is_temporary"),
             number_in(*record, "created_directories"),
             flag_in(*record, "keeps_lock"),
             flag_in(*record, "keeps_log")};
}

void write_tie(const ClusterDirectory& directory, const Tie& tie) {
  const std::optional<Tie> former = read_tie(directory);
  const json::object record = {{"path_hash", stable_hash(resolved_path(directory))},
                               {"owner", to_json(tie.owner)},
                               {"watchdog", to_json(tie.watchdog)},
                               {"is_temporary", tie.is_temporary},
                               {"created_directories", tie.created_directories},
                               {"keeps_lock", tie.keeps_lock},
                               {"keeps_log", tie.keeps_log}};
  // Only the first line counts, so one write replaces the record even if this process is killed.
  const std::string line = json::serialize(record) + "\n";
  const FileDescriptor file(::open(directory.lock_file().c_str(), O_WRONLY | O_CLOEXEC));
  if (file.get() < 0 || ::write(file.get(), line.data(), line.size()) != std::ssize(line))
    fail_errno("Writing " + directory.lock_file().string() + " failed", "Check the disk.");
  if (former && former->watchdog != tie.watchdog) send_signal(former->watchdog, SIGKILL);
}

std::optional<Tie> untie(const ClusterDirectory& directory) {
  std::optional<Tie> tie = read_tie(directory);
  if (!tie) return tie;
  if (send_signal(tie->watchdog, SIGKILL)) wait_or_kill(tie->watchdog);
  if (::truncate(directory.lock_file().c_str(), 0) != 0 && errno != ENOENT)
    fail_errno("Clearing " + directory.lock_file().string() + " failed", "Check the disk.");
  return tie;
}

void remove_created_directories(const ClusterDirectory& directory, const Tie& tie) {
  if (!tie.keeps_lock) remove_file(directory.lock_file());
  fs::path path = resolved_path(directory);
  for (std::uint64_t left = tie.created_directories; left > 0; --left, path = path.parent_path()) {
    if (::rmdir(path.c_str()) == 0 || errno == ENOENT) continue;
    if (errno == ENOTEMPTY) return;
    fail_errno("Removing " + path.string() + " failed", "Remove it yourself.");
  }
}

void wait_for_watchdog(const ClusterDirectory& directory) {
  const std::optional<Tie> tie = read_tie(directory);
  if (!tie || (is_alive(tie->owner) && !is_ending(tie->owner))) return;
  if (wait_until_gone(tie->watchdog, std::chrono::minutes(1))) return;
  fail(Code::kTimeout,
       "Process " + std::to_string(tie->watchdog.pid) + " is still stopping the cluster in " +
           directory.path().string() + ".",
       "Try again, or choose another directory with --dir.");
}

}  // namespace failsim::cli
