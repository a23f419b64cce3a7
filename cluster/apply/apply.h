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

#include "cluster/base/ids.h"
#include "cluster/base/mistakes.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// What applying touched: whoever acts on the state looks at these and no further.
struct Applied {
  std::set<std::string> vms;        // the changed groups, and the names of their guests
  std::set<std::string> replanned;  // groups whose change concerns only the planner
  std::vector<std::string> ended_outages;  // VMs with an outage that has ended or was corrected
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

// How long a job that is terminated waits for its source to come to rest.
inline constexpr Duration kShutdownLimit = 1 * kSecond;

// Returns the name that the object has, whatever case or alias was typed, or else the typed name.
std::string known_name(const ClusterState& state, const ObjectName& object);
// The request with the names that its VM, group or resources have, whatever case they were typed
// in.
pb::Request with_known_names(const ClusterState& state, pb::Request request);

Applied apply(ClusterState& state, const pb::Command& command, Index index, Mistakes mistakes = {});

}  // namespace failsim
