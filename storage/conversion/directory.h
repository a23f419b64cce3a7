// Converts the stores in the directory of a cluster or of a snapshot, before any node starts.
//
// Every readable store gets the converted content of the elected one (storage/store_election.h),
// and keeps its identity and its record of starts. A store that is missing or unreadable stays so.
// The cluster continues in a new recovery epoch, so no ownership epoch is granted twice.
//
//   MEMBER/db.converted          the new store, until it is moved into place
//   conversion                   This file commits the conversion. It contains the recovery epoch.
//   MEMBER/db.before-format-15   the old store afterwards
//
// Nothing else changes before the commit, so a refusal or a full disk leaves the cluster as it was.
// If the process dies after the commit, the next call finishes the renames.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"

namespace failsim::conversion {

inline constexpr std::string_view kCommitMarker = "conversion";
inline constexpr std::string_view kOldStorePrefix = "db.before-format-";

struct DirectoryOptions {
  std::filesystem::path directory;
  std::uint64_t cluster_id = 0;
  std::vector<NodeId> started = {};  // The stores of these nodes must be readable.
  NodeId forced = kNoNode;           // This node's copy is authoritative, as in a forced quorum.
  bool is_snapshot = false;          // Its groups continue in place, without a cold start.
  std::int64_t now_ns = 0;           // the Unix time, for the event of a forced quorum
};

// Returns false if every store had today's format already.
Result<bool> convert_directory(const DirectoryOptions& options);

// Returns the path of a member's store, which has another name during the renames.
std::filesystem::path store_to_read(const std::filesystem::path& member_directory);

}  // namespace failsim::conversion
