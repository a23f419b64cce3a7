// Knows which files in a cluster's directory failsim has made. Whatever deletes a cluster's data
// asks here, so that the user's files stay. A new file of failsim needs its name in owned_files.cc.
//
// Users look into the directory itself, the folders of the members and of the volume, and the
// folder of the snapshots, so their entries count one by one. Every other folder counts as a whole.
#pragma once

#include <vector>

#include "tools/backend/client/directory.h"

namespace failsim::cli {

// Returns true if failsim uses this name in the folder of a member, of the volume or of the
// journal of actions.
bool is_member_file(const fs::path& path);

// Returns true if the folder contains a snapshot, even a damaged one.
bool is_snapshot(const fs::path& folder);

// Returns true if the cluster uses this path, or will use it when it has been created.
bool is_reserved_path(const ClusterDirectory& directory, const fs::path& path);

// Returns the cluster's files and folders, except its lock and the marker of its creation.
std::vector<fs::path> owned_files(const ClusterDirectory& directory);

// Removes what failsim has made in one folder of the cluster's directory, and then the folder if it
// is empty. It follows no symbolic link.
void remove_owned_folder(const ClusterDirectory& directory, const fs::path& folder);

// Removes a stopped cluster's files, except its lock and the marker of its creation.
void remove_content(const ClusterDirectory& directory, bool keeps_log = false);

}  // namespace failsim::cli
