// Copies the files of a cluster to a snapshot and back.
//
// A snapshot is the folder snapshots/NAME in the cluster's directory. It has the layout of that
// directory: cluster.json, a folder for each member, and volume/. It excludes logs and recordings.
// The copy is crash-consistent, so the nodes and the volume recover from it as after a `kill -9`.
// All functions throw a Failure if a file cannot be read or written.
#pragma once

#include <optional>
#include <string>

#include "tools/backend/client/directory.h"
#include "tools/backend/operations/operation_lock.h"

namespace failsim::cli {

fs::path snapshots_folder(const ClusterDirectory& directory);

// A command holds this lock while it uses the snapshots or replaces the cluster database. Taking
// the lock cleans up after an interrupted save: it removes the draft, and brings back a snapshot
// that was being replaced.
[[nodiscard]] OperationLock lock_snapshots(const ClusterDirectory& directory);

Error snapshot_refused_for_fault();

fs::path snapshot_draft(const ClusterDirectory& directory, const std::string& name);

// Saving takes two steps, so that the cluster is frozen only for the first. No process may write
// during it. The second syncs the draft, and then replaces any snapshot of that name.
// A step that fails removes the draft. `now_ns` is the Unix time of a virtual cluster.
void copy_to_snapshot_draft(const ClusterDirectory& directory, const std::string& name,
                            std::int64_t now_ns = 0);
void commit_snapshot_draft(const ClusterDirectory& directory, const std::string& name,
                           const json::object& manifest);

void remove_snapshot_files(const ClusterDirectory& directory, const std::string& name);

// Restoring takes two steps, so that the cluster's state is deleted only when its replacement is on
// the disk. The first copies the snapshot to staged_restore(). The cluster may run meanwhile, and
// nothing has changed if the step fails.
fs::path staged_restore(const ClusterDirectory& directory);
void stage_snapshot_files(const ClusterDirectory& directory, const std::string& name);
// The second moves the copy into place. No process of the cluster may run. The addresses and
// credentials stay as they are. Returns the description with the snapshot's nodes and names.
ClusterDescription restore_staged_files(const ClusterDirectory& directory, const std::string& name);

// Repeats both steps of an interrupted restore. It first deletes what that restore has left.
ClusterDescription repeat_restore(const ClusterDirectory& directory, const std::string& name);
// Returns the name of the snapshot if a restore has begun and not ended. It must then be repeated.
std::optional<std::string> interrupted_restore(const ClusterDirectory& directory);

}  // namespace failsim::cli
