// What a member says again and again, asked or not: that it lives, to its watchers; to the
// leader, that it wants a lease, and how its guests and transfers are.
//
// None of it is acknowledged. What is lost is said again: a beat and a request at the next
// interval, a report until the state has moved on.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/member/local_work.h"
#include "cluster/member/pause_reporter.h"
#include "cluster/member/peers.h"
#include "cluster/member/replica.h"
#include "cluster/membership/failure_detector.h"
#include "cluster/membership/lease.h"
#include "cluster/membership/store_history.h"
#include "cluster/proto/message.pb.h"
#include "cluster/raft/raft.h"

namespace failsim {

class Bulletins {
 public:
  // The parts of the member that it speaks of. All of them outlive this object.
  struct Parts {
    const Peers& peers;
    const Replica& replica;
    const raft::Raft& log;
    const FailureDetector& detector;
    LocalWork& local;
    const StoreHistory& history;
    LeaseHolder& lease;
    const PauseReporter& pauses;
    Incarnation boot_incarnation = 0;
  };

  Bulletins(const Parts& parts, Time now)
      : parts_(parts), near_beats_{now, now}, far_beats_{now, now} {}

  // ---- something is to be said before its time ----
  void beat_soon() { near_beats_.next = 0; }
  void ask_soon() { lease_due_ = true; }
  void report_soon() { next_report_ = 0; }

  // The newest beat once more, for one that did not listen to it.
  pb::PeerMessage last_beat(NodeId peer, Time now) const;

  // ---- what is due at `now`; each is then not due for an interval ----
  std::vector<pb::PeerMessage> beats(Time now);
  std::optional<pb::PeerMessage> lease_request(Time now);
  std::optional<pb::PeerMessage> report(Time now);
  Time next_deadline(Time now) const;

 private:
  struct Schedule {
    Time last = 0;
    Time next = 0;

    // A shorter interval applies to the heartbeat that is already scheduled. A longer one does not,
    // because the receivers may not know of it yet.
    Time due(Duration interval) const { return std::min(next, last + interval); }
  };

  pb::PeerMessage::Heartbeat beat(Time now) const;
  Duration beat_interval() const { return parts_.replica.state().heartbeat_interval(); }
  Duration lease_interval() const;

  const Parts parts_;
  std::uint64_t beat_ = 0;
  Schedule near_beats_;  // These go to the members of this site.
  Schedule far_beats_;
  Time next_report_ = kNever;
  bool lease_due_ = true;
};

}  // namespace failsim
