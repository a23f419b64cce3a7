// Records which process a cluster exits with (`up --exit-with`), and what may be deleted then.
//
// The record is the content of the directory's lock file. Every launch replaces or clears it, and a
// watchdog (watchdog.h) leaves the cluster alone once the record no longer names that watchdog.
#pragma once

#include <cstdint>
#include <optional>

#include "tools/backend/client/directory.h"

namespace failsim::cli {

struct Tie {
  ProcessMark owner;
  ProcessMark watchdog;
  bool is_temporary = false;  // The cluster was created for this owner, and is deleted after it.
  // The launch created this many directories: the cluster's own, its parent, and so on.
  std::uint64_t created_directories = 0;
  // These two files are allowed in the directory of a new cluster, so they can be older than it.
  bool keeps_lock = false;
  bool keeps_log = false;
};

// Returns the tie for a launch that has not changed anything yet. It has no watchdog.
Tie plan_tie(const ClusterDirectory& directory, const ProcessMark& owner);

// A directory that was copied or moved has no tie.
std::optional<Tie> read_tie(const ClusterDirectory& directory);
// The caller holds the directory's lock. This ends the watchdog of an earlier launch.
void write_tie(const ClusterDirectory& directory, const Tie& tie);

// Ends the watchdog, so that the cluster outlives its owner. Returns the former tie, if any.
std::optional<Tie> untie(const ClusterDirectory& directory);

// Removes the lock file and the empty directories, as far as the launch has created them.
void remove_created_directories(const ClusterDirectory& directory, const Tie& tie);

// If the owner has exited, waits until the watchdog has cleaned up.
void wait_for_watchdog(const ClusterDirectory& directory);

}  // namespace failsim::cli
