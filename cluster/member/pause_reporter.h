// Collects what this node's hypervisor has measured, and reports it to the leader until the
// replicated state agrees: the pauses of guests (cluster/state/outages.h), and whether storage
// answers (cluster/state/storage_silence.h).
//
// A report also says that a guest had no other pause, which removes an estimate that was wrong. The
// blackout of a successful migration needs no report, because the target node measures it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>

#include "cluster/effects.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

class PauseReporter {
 public:
  PauseReporter(NodeId self, Incarnation incarnation) : self_(self), incarnation_(incarnation) {}

  void take(const GuestPause& pause, Time now);
  void take(const StorageSilence& silence, Time now);
  // Takes what the VM's journal says about earlier guests, whose nodes may be dead.
  void take_history(const GuestReport& report, Time now);
  // An outage of the VM has ended or was corrected.
  void outages_changed(const pb::Vm& vm, Time now);

  // Returns the VM's downtime, corrected by the pauses of its current guest that the state still
  // lacks. `wall_ns` is the present, on the clock of outages.
  Duration downtime(const ClusterState& state, const pb::Vm& vm, std::int64_t wall_ns) const;

  // Returns the start of the oldest pause that the state lacks, or 0. If this node dies, the
  // outages of its VMs are estimated from that time.
  std::int64_t oldest_unrecorded(const ClusterState& state) const;

  Time next_deadline() const { return due_; }
  // Returns the measurements that the state still lacks, and forgets the others.
  pb::PeerMessage::Report report(const ClusterState& state, Time now);

 private:
  using Key = std::tuple<std::string, std::uint64_t, std::uint64_t>;  // guest name, epoch, boot

  pb::GuestPauses& pauses_of(const Key& key);
  void report_soon(Time now);

  NodeId self_;
  Incarnation incarnation_;
  std::map<Key, pb::GuestPauses> guests_;
  std::optional<std::int64_t> storage_silent_ns_;  // It is empty once the state agrees on 0.
  Time due_ = kNever;
};

}  // namespace failsim
