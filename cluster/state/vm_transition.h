// What time brings for a VM: the end of a boot, a save or a move of its files, or a failure that
// the cluster has borne with long enough.
//
// The guests of both worlds do what they are ordered to as fast as they can. How long it would take
// a real one follows from properties, of the VM and of its volume, and passes in the time of
// policies, which clients can turn on. So one function of the state says what comes next and when;
// the leader only says that the time has come (leader/transition_watch.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "cluster/base/time.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/cluster_state.h"
#include "cluster/vm/lifecycle.h"
#include "cluster/vm/machine_kind.h"

namespace failsim {

// OperationalStatus of Msvm_HeartbeatComponent.
enum class Heartbeat : std::uint16_t {
  kOk = 2,
  kNoContact = 12,
  kLostCommunication = 13,
  kPaused = 15,
  kApplicationCritical = 32782
};
std::string_view name(Heartbeat heartbeat);
Heartbeat heartbeat_of(const ClusterState& state, const pb::Vm& vm);

MachineKind machine_of(const ClusterState& state, const pb::Vm& vm);
bool is_undoable(const ClusterState& state, const pb::Vm& vm);

// Its guest is wanted running, and stands still all the same: it hangs, or waits for its volume.
// A migration ends with the first step of the guest at its target, so that one is taken.
bool is_held_still(const ClusterState& state, const pb::Vm& vm);

// The work that the operation under way is waiting for; kNone if there is none.
Work work_under_way(const pb::Vm& vm);

// How some work of the operation under way is going to go, as things are when it begins.
struct Course {
  Duration takes = 0;
  std::optional<pb::Failure> failure;  // at the end of that time
};
Course course_of(const ClusterState& state, const pb::Vm& vm, Work work);
Duration shutdown_time_of(const ClusterState& state, const pb::Vm& vm);

struct VmTransition {
  enum class Kind : std::uint8_t {
    kProgress,     // The progress of `task` reaches `percent`.
    kWorkIsDone,   // The work that the VM's operation waits for has ended.
    kWorkResumes,  // A shutdown was going to time out, and the cause is gone.
    kFilesAreMoved,
    kFilesAreStuck,  // one of their two volumes is Unavailable
    kFails           // for `reason`
  };
  Kind kind = Kind::kProgress;
  Duration at = 0;  // as policies count time
  TaskId task = 0;
  std::uint32_t percent = 0;
  pb::Reason::Code reason = pb::Reason::OTHER;
};
// Nothing if time changes nothing.
std::optional<VmTransition> next_transition(const ClusterState& state, const pb::Vm& vm);
// Returns true if the VM's files are being moved by a node that is gone. The VM's next turn then
// ends the move, because the VM may never get another owner.
bool is_storage_move_orphaned(const ClusterState& state, const pb::Vm& vm);

}  // namespace failsim
