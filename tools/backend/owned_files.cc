#include "tools/backend/owned_files.h"

#include <algorithm>
#include <cerrno>
#include <string>

#include <fnmatch.h>
#include <unistd.h>

#include "node/base/endings.h"
#include "node/faults/fault_files.h"
#include "node/incident/evidence_json.h"
#include "node/journal/action_journal.h"
#include "node/journal/program_files.h"
#include "storage/breakpoint_file.h"
#include "storage/conversion/directory.h"
#include "tools/backend/birth.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/directory_cleanup.h"
#include "tools/backend/operations/operation_lock.h"
#include "tools/backend/processes/node_disks.h"
#include "tools/backend/snapshot_files.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

// These are extended shell patterns, in which +([0-9]) is a number.
using NamePatterns = std::vector<std::string>;

// A process that is killed while it replaces a file leaves a draft, whose name has a suffix.
bool name_matches(const fs::path& path, const NamePatterns& patterns) {
  const std::string name = path.filename();
  return std::ranges::any_of(patterns, [&name](const std::string& pattern) {
    return ::fnmatch((pattern + "?(.new|.new-+([0-9]))").c_str(), name.c_str(), FNM_EXTMATCH) == 0;
  });
}

std::string repeated_hex_digit(int count) {
  std::string pattern;
  for (int digit = 0; digit < count; ++digit) pattern += "[0-9a-f]";
  return pattern;
}

NamePatterns names_in_cluster_directory(const ClusterDirectory& directory) {
  NamePatterns names = {"control.sock",
                        "requests.sock",
                        "failpoints",
                        "missing-commands",
                        std::string(conversion::kCommitMarker),
                        "observed-+([0-9]).fsobs",
                        "dump-" + repeated_hex_digit(8) + ".fsrec",
                        "scenario-" + repeated_hex_digit(16),
                        "@(supervisor|winrm).log.older",
                        creation_marker(directory).filename().string() + ".new-+([0-9])",
                        node::FaultFiles::kFolder,
                        node::ActionJournal::kFolder,
                        node::kProgramsFolder,
                        incident::kEvidenceFile,
                        kBreakpointsFolder,
                        kLinkFile,
                        kNamesFile};
  for (const fs::path& path : {directory.cluster_file(),       directory.bootstrap_file(),
                               directory.token_file(),         directory.secret_file(),
                               directory.certificate_file(),   directory.certificate_key_file(),
                               directory.endpoints_file(),     directory.processes_file(),
                               directory.supervisor_log(),     directory.winrm_file(),
                               directory.winrm_log(),          directory.strict_file(),
                               directory.coverage_file(),      directory.remote(),
                               directory.initial_state_file(), directory.reserved_instances_file(),
                               directory.backup_file(),        lockstep_folder(directory),
                               disks_folder(directory),        staged_restore(directory),
                               locks_folder(directory)})
    names.push_back(path.filename());
  return names;
}

std::vector<fs::path> folders_shared_with_user(const ClusterDirectory& directory) {
  std::vector<fs::path> folders = {directory.volume(), snapshots_folder(directory)};
  for (NodeId member = 1; member <= kLastMember; ++member)
    folders.push_back(directory.node(member));
  return folders;
}

bool is_real_folder(const fs::path& path) {
  std::error_code absent;
  return fs::is_directory(fs::symlink_status(path, absent));
}

bool is_owned_in(const ClusterDirectory& directory, const fs::path& path) {
  if (path.parent_path() != snapshots_folder(directory)) return is_member_file(path);
  return is_snapshot(path) ||
         name_matches(path, {".draft-*", ".replaced", ".restoring", ".verified"});
}

std::vector<fs::path> owned_entries(const ClusterDirectory& directory, const fs::path& folder) {
  std::vector<fs::path> owned;
  if (!is_real_folder(folder)) return owned;
  for (const fs::path& path : fs::directory_iterator(folder)) {
    if (is_owned_in(directory, path)) owned.push_back(path);
  }
  return owned;
}

std::vector<fs::path> owned_top_entries(const ClusterDirectory& directory) {
  const NamePatterns names = names_in_cluster_directory(directory);
  std::vector<fs::path> owned;
  std::error_code absent;
  for (const fs::path& path : fs::directory_iterator(directory.path(), absent)) {
    if (name_matches(path, names)) owned.push_back(path);
  }
  // The description goes first, so that a half-deleted directory is never taken for a cluster.
  std::ranges::partition(owned, [&](const fs::path& p) { return p == directory.cluster_file(); });
  return owned;
}

}  // namespace

bool is_member_file(const fs::path& path) {
  static const NamePatterns kNames = {"db?(.synced|.aside|.converted)",
                                      std::string(conversion::kOldStorePrefix) + "+([0-9])*([+])",
                                      "being-formatted",
                                      "lock",
                                      "run.json",
                                      "generation",
                                      node::kEvictedFile,
                                      "records",
                                      "local-events",
                                      "service-@(orders|report)",
                                      "fault-+([0-9]).struck",
                                      "@(node|volume).log?(.older)",
                                      "recording-+([0-9]).fsrec",
                                      "observed-+([0-9]).fsobs",
                                      "vms",
                                      "redo.log",
                                      "recovery_epoch"};
  return name_matches(path, kNames) ||
         path.parent_path().filename() == node::ActionJournal::kFolder;
}

bool is_snapshot(const fs::path& folder) {
  std::error_code absent;
  return is_real_folder(folder) && (fs::exists(ClusterDirectory(folder).cluster_file(), absent) ||
                                    fs::exists(folder / "snapshot.json", absent));
}

bool is_reserved_path(const ClusterDirectory& directory, const fs::path& path) {
  std::error_code unknown;
  const fs::path inner = fs::relative(path, directory.path(), unknown);
  if (inner.empty()) return false;
  const fs::path entry = directory.path() / *inner.begin();
  return entry == directory.lock_file() || entry == creation_marker(directory) ||
         std::ranges::count(folders_shared_with_user(directory), entry) != 0 ||
         name_matches(entry, names_in_cluster_directory(directory));
}

std::vector<fs::path> owned_files(const ClusterDirectory& directory) {
  std::vector<fs::path> owned = owned_top_entries(directory);
  for (const fs::path& folder : folders_shared_with_user(directory))
    std::ranges::copy(owned_entries(directory, folder), std::back_inserter(owned));
  return owned;
}

void remove_owned_folder(const ClusterDirectory& directory, const fs::path& folder) {
  if (!is_real_folder(folder)) return;
  for (const fs::path& path : owned_entries(directory, folder)) remove_tree(path);
  // The folder stays if it has the user's files, or is a mount point.
  if (::rmdir(folder.c_str()) != 0 && errno != ENOTEMPTY && errno != EBUSY && errno != ENOENT)
    fail_errno("Removing " + folder.string() + " failed", "Remove it yourself.");
}

void remove_content(const ClusterDirectory& directory, bool keeps_log) {
  for (const fs::path& path : owned_top_entries(directory)) {
    if (!keeps_log || path != directory.supervisor_log()) remove_tree(path);
  }
  for (const fs::path& folder : folders_shared_with_user(directory))
    remove_owned_folder(directory, folder);
}

}  // namespace failsim::cli
