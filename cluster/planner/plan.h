// The planner: one pure function that decides every start, stop and move of a group.
//
// It compares what is wanted of each group, which is replicated state, with the facts. The result
// lists actions, and the reason for each group that cannot get what it wants. The leader proposes
// the actions (cluster/leader/scheduler.h). `whatif` and `explain` print the same plan.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/mistakes.h"
#include "cluster/event/reasons.h"
#include "cluster/planner/agenda.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"
#include "cluster/state/drain_status.h"

namespace failsim::planner {

// A guest that its owner node reports as failed. The node repeats the report to every new leader.
struct GuestFailure {
  std::string error;
  Duration since = 0;      // policy time
  bool is_urgent = false;  // The guest was lost through no fault of its own, so no delay applies.
  pb::Reason::Code code = pb::Reason::GUEST_FAILED;
};

// A cold start that the leader has seen. The state may not record it yet.
struct Formation {
  Duration since = 0;
  std::map<NodeId, Incarnation> stopped;  // the processes that ended with the cluster
};

// The facts that are not in the replicated state. Any leader can observe them. The defaults suit a
// caller that is not the leader.
struct Observations {
  Duration now = 0;            // policy time
  std::int64_t wall_time = 0;  // Unix time, for failback windows
  // Returns true if a group whose owner is gone may get a new one, because its guest cannot run.
  std::function<bool(const pb::Vm&)> is_released = nullptr;
  // Returns true if a command for the group has been proposed but not applied.
  std::function<bool(const pb::Vm&)> is_pending = nullptr;
  const std::map<std::string, GuestFailure>* failed_guests = nullptr;
  const Formation* formation = nullptr;
  bool includes_balancer = true;
  Mistakes mistakes = {};
};

struct Action {
  enum class Kind : std::uint8_t {
    kAssign,          // The target becomes the owner, and the group starts if it should be online.
    kAssignOffline,   // The same, but the group stays offline.
    kRestart,         // A failed guest is restarted on the target.
    kStart,           // An operator's deferred start begins. Without a target, the request fails.
    kMove,            // The group moves to the target in the way that `move_type` says.
    kMoveOffline,     // An offline group leaves a drained node.
    kStop,            // The group is taken offline with its OfflineAction.
    kPreempt,         // The same, to free memory for the group named in `reason`.
    kMarkStranded,    // The VM's node is gone, and no other node can take the VM.
    kMarkWaiting,     // The VM's node is gone, and the VM has to wait before it starts.
    kMarkResource,    // The resource named in `reason` has ended with its node.
    kLeaveFailed,     // The group stays Failed where it is.
    kAbortMigration,  // The VM's migration cannot finish.
  };

  Kind kind;
  const pb::Vm* group;
  pb::Trigger trigger;
  NodeId target = kNoNode;
  std::string reason = {};
  pb::MoveType move_type = pb::MOVE_LIVE;
  bool ignores_lock = false;
  pb::Reason why = {};  // A restart, a move and a group that stays Failed have it, too.

  Action& because(const pb::Reason& cause) {
    why = cause;
    reason = stored_text(cause);
    return *this;
  }
  bool operator==(const Action& other) const {
    return std::tie(kind, group, trigger, target, reason, move_type, ignores_lock) ==
           std::tie(other.kind, other.group, other.trigger, other.target, other.reason,
                    other.move_type, other.ignores_lock);
  }
};

// A group that cannot get what it wants now.
struct Wait {
  const pb::Vm* group;
  pb::Trigger trigger;
  std::string_view rule;
  std::string reason;       // a clause, for example "its group is locked"
  Duration until = kNever;  // when to plan again, even if the state does not change

  bool operator==(const Wait&) const = default;
};

struct DrainProgress {
  const pb::Node* node;
  DrainStatus status;
  std::uint32_t left;
  std::string reason;

  bool operator==(const DrainProgress&) const = default;
};

// The pointers refer to rows of the state that was planned.
struct Plan {
  std::vector<Action> actions;
  std::vector<Wait> waits;
  std::vector<const pb::Vm*> idle;    // groups on the agenda that need nothing at present
  std::vector<DrainProgress> drains;  // only those that differ from the node's row
  bool ends_balancing = false;
  Duration next_at = kNever;  // the earliest time at which the same state gives another plan

  bool operator==(const Plan&) const = default;
};

Plan plan(const ClusterState& state, const Observations& observed, const Agenda& agenda);

// Describes the plan for one group in a sentence. Returns an empty string if it needs nothing.
std::string describe(const Plan& plan, const pb::Vm& group, const ClusterNames& names);

// The request that an action of the kind kMove amounts to.
pb::Request::Migrate request_of(const Action& action);

}  // namespace failsim::planner
