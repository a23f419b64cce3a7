// Applying a committed command: deterministic, total, and the only way the state changes.
//
// Every replica applies the same commands in the same order and has the same state. A command that
// was decided on something that is no longer so is a recorded no-op. Apply knows no time but the
// one stamped on the command.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/ids.h"
#include "cluster/mistakes.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// What applying touched: whoever acts on the state looks at these and no further.
struct Applied {
  std::set<std::string> vms;
  std::set<std::string> replanned;  // groups whose change concerns only the planner
  bool nodes = false;
  bool cluster_properties = false;
  bool volumes = false;
  std::vector<std::uint64_t> events;
  bool refused_by_guard = false;   // the no-op of a command that came too late
  std::optional<pb::Reply> reply;  // of a client's request
};

inline constexpr std::size_t kEventsKept = 10'000;
inline constexpr std::size_t kTasksKept = 2'000;         // ended ones beyond it go, oldest first
inline constexpr Duration kJobsKeptFor = 300 * kSecond;  // at least, after their end: the documents
inline constexpr std::size_t kRepliesKept = 4'096;

// How long a phase may last when the client set no limit of its own.
inline constexpr Duration kSetupLimit = 30 * kSecond;
inline constexpr Duration kMoveLimit = 10 * kSecond;
// How long a job that is terminated waits for its source to come to rest.
inline constexpr Duration kShutdownLimit = 1 * kSecond;

// What an entry writes into rows never changes: replicas with an older program, or a node that
// reads the rest of its log with a newer one, come to the same rows. So what apply does otherwise
// than before is under a new number, which the leader puts into each command.
enum class Rules : std::uint32_t {
  kFormat1 = 0,
  // VMs that no node has room for are off; a migration may be asked for as soon as MigrationState
  // is 0 and while its VM is being started; boots are counted for each VM; names of any language,
  // whatever their case; a post-copy has one time limit.
  kFormat2 = 1,
  // A group has possible and preferred owners and is kept apart from others; one that fails over
  // too often is left failed; the clock of policies can be turned on.
  kFormat3 = 2,
  // There are groups without a VM, and resources whose properties say how they behave; a guest that
  // fails is started again as often as RestartThreshold says.
  kFormat4 = 3,
  // A VM can be shut down; a node that is not heard may be isolated, and one that fails again and
  // again is put in quarantine; members and votes change.
  kFormat5 = 4,
  // There are sites and networks, and the cluster has a functional level.
  kFormat6 = 5,
  // What a VM does takes time; guests hang, restart and grow; there are undo disks and volumes.
  kFormat7 = 6,
  // The rows record what the planner needs: failed attempts, the homes of drained groups, deferred
  // starts and stops, cold starts and rounds of balancing. A cluster has a profile.
  kFormat8 = 7,
};
inline constexpr Rules kRules = Rules::kFormat8;

// The request with the names that its VM, group or resources have, whatever case they were typed
// in.
pb::Request with_known_names(const ClusterState& state, pb::Request request);

Applied apply(ClusterState& state, const pb::Command& command, Index index, Mistakes mistakes = {});

}  // namespace failsim
