// Keeps the leader from handing a VM to a node that cannot reach the Cluster Shared Volume.
//
// The Coordinator calls decide() after the other deciders have made their proposals for the VM.
// These proposals are withdrawn until the target node has probed the volume, and the move fails if
// no probe succeeds in time:
//
//   * the start of Data Transfer, whose probe runs while the target node prepares its memory;
//   * the start of Move;
//   * the end of a post-copy;
//   * the change of the owner in a move that stops the VM, such as a quick migration.
//
// From Move on, probes run in the background. If the target node owns the VM and still fails them
// while another node succeeds, the migration is aborted, and the VM fails over to such a node.
//
// All of this is soft state: a new leader begins its checks again.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/leader/decision.h"
#include "cluster/leader/storage_check.h"
#include "cluster/proto/message.pb.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

// A move fails when its target node has lacked storage for this long. The VM keeps its memory.
inline constexpr Duration kTargetStorageLimit = 10 * kSecond;
// The limit is longer once the target node owns the VM, because a failover loses the VM's memory.
inline constexpr Duration kNewOwnerStorageLimit = 20 * kSecond;

class TargetStorage {
 public:
  void elected();
  // Returns the VMs that are worth deciding on again.
  std::vector<std::string> take(NodeId from, const pb::PeerMessage::StorageProbeReply& reply);

  void decide(Decision& decision, const pb::Vm& vm);
  // The VM was deleted or renamed.
  void forget(const std::string& vm) { moves_.erase(vm); }
  // Returns the number to send to each node that has to probe the volume now.
  std::map<NodeId, std::uint64_t> take_requests() { return std::exchange(requests_.unsent, {}); }
  bool has_requests() const { return !requests_.unsent.empty(); }
  // Other checks of the leader share the numbers of these requests.
  ProbeRequests& requests() { return requests_; }

 private:
  enum class Stage : std::uint8_t { kSetup, kBeforeMove, kSwitchover, kBeforeFinish, kStopped };
  // The checks for one stage of one move.
  struct Move {
    TaskId task = 0;
    Stage stage = Stage::kSetup;
    StorageCheck target;
    std::vector<StorageCheck> successors = {};  // the nodes that the VM could fail over to
    Duration excused = 0;  // For so much of the target's failure, no successor had storage either.
    Time report_due = kNever;  // By this time, the target has to report that storage answers it.
  };

  // Each returns false if the VM needs no check at present.
  bool decide_live(Decision& decision, const pb::Vm& vm, const pb::Task& task);
  bool decide_stopped(Decision& decision, const pb::Vm& vm);

  void decide_switchover(Decision& decision, const pb::Vm& vm, const pb::Task& task);
  void decide_failover(Decision& decision, const pb::Vm& vm, const pb::Task& task, Move& move);
  // Continues the check of this stage, or begins it.
  Move& check(Decision& decision, const pb::Vm& vm, TaskId task, Stage stage, NodeId target);

  std::map<std::string, Move> moves_;  // by VM
  ProbeRequests requests_;
};

}  // namespace failsim
