// A node of the cluster as a pure object: told the time and an event, it says what has to be done.
//
// A Member is two machines side by side: the replicated log (raft/) and the cluster service, which
// proposes commands and obeys committed ones. Whatever a real process does, the virtual world does
// with this very code. It owns no clock, socket, disk or thread; the contract with the world that
// performs its effects is in effects.h.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "cluster/base/durable.h"
#include "cluster/base/ids.h"
#include "cluster/base/mistakes.h"
#include "cluster/base/time.h"
#include "cluster/effects.h"
#include "cluster/member/entry_cache.h"
#include "cluster/membership/quorum_view.h"
#include "cluster/raft/raft.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

class ApplyCache;

struct MemberConfig {
  NodeId self = kNoNode;
  // Of this process start: (starts of the store << 32) | random instance. A later start compares
  // greater, so a delayed message of a former one is recognised.
  Incarnation incarnation = 0;
  // The first incarnation since the computer booted; 0 = this one.
  Incarnation boot_incarnation = 0;
  // Of the store this process has opened. One that the bootstrap record does not name for this
  // node, because it was formatted anew, has no vote. 0 = the one it names.
  StoreId store_id = 0;
  pb::Bootstrap bootstrap;
  std::uint64_t random_seed = 0;
  std::int64_t wall_time_origin_ns = 0;     // Unix time at Time 0, for display only
  Index compact_every = 10'000;             // log entries kept before the rows take their place
  Index check_state_every = 10'000;         // log entries between two comparisons of the states
  bool prevents_quorum = false;             // it joins a cluster that runs, and forms none
  ApplyCache* apply_cache = nullptr;  // It is shared by simulated members, and outlives them.
  Mistakes mistakes;           // none, in a product
};

// Why a member takes no part any more, and so what becomes of its node.
enum class Ending {
  kFailure,  // somebody has to look after it
  kEvicted,  // it is never started again
  kRejoins,  // it has taken the state of a forced quorum, and is started again at once
};

class Member {
 public:
  // `recovered` is what the store of this node gave back; an empty one means newly formatted.
  Member(const MemberConfig& config, const Recovered& recovered, Time now);
  ~Member();
  Member(const Member&) = delete;
  Member& operator=(const Member&) = delete;

  // Evaluates every deadline against `now`, then the event. `now` never falls.
  void step(Time now, const Event& event, Effects& out);
  // A Tick is due at this time; nothing depends on how often more ticks come.
  Time next_deadline() const;

  // What is agreed, as far as applied here. Valid until the next step.
  const ClusterState& state() const;
  const raft::Raft& log() const;
  // Of any entry, in the log or not; null if it has none.
  CommandPtr command_of(const pb::LogEntry& entry) const;

  NodeId self() const;
  Incarnation incarnation() const;
  NodeId leader() const;                    // kNoNode if unknown
  bool has_quorum(Time now) const;          // whether this node is in contact with a quorum
  bool hears(NodeId node, Time now) const;  // within the detection time; itself always
  QuorumView quorum(Time now) const;
  std::uint64_t recovery_epoch() const;  // the newest it has heard of
  // Whether it is of its node's newest process, in a known version, and of no past recovery epoch.
  bool listens_to(const pb::PeerMessage& message) const;
  Time lease_until() const;  // guests here may execute before this time; 0 = never yet
  // While this is false, the groups without a VM that this node owns are offline.
  bool holds_role_lease(Time now) const;
  // Returns the downtime of a VM, including the pauses that this node has yet to report.
  Duration measured_downtime(const std::string& vm, Time now) const;
  // It takes no part any more, as after a write that failed: the process ends when the lease is
  // over.
  bool is_failed() const;
  Ending ending() const;
  // Returns false if this member leads, and a leader that had just been elected would propose other
  // starts, stops or moves. Only the invariant S36 uses this; it takes O(groups).
  bool plans_like_successor(Time now) const;

 private:
  class Service;
  std::unique_ptr<Service> service_;
};

}  // namespace failsim
