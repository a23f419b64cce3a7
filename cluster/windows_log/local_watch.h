// Turns what one Cluster service sees into local events: lost peers, the loss of quorum, and its
// own quarantine. Both backends call it once per heartbeat interval. Each event is returned once
// per outage, without a time (see stamped()).
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "cluster/member.h"
#include "cluster/membership/quorum_view.h"
#include "cluster/windows_log/local_event.h"

namespace failsim {

class QuorumEvents {
 public:
  // `since_start` is how long the service has run.
  std::vector<LocalEvent> check(const Member& member, Time now, Duration since_start);

  // check() calls one of these. Call has_quorum() also when a leader appears between two checks.
  void has_quorum();
  std::vector<LocalEvent> has_no_leader(const ClusterState& state, const QuorumView& view,
                                        Duration since_start);

 private:
  std::vector<LocalEvent> lose_quorum(const ClusterState& state, const QuorumView& view);
  std::vector<LocalEvent> check_quarantine(const Member& member);

  bool has_had_quorum_ = false;
  bool has_waited_for_peers_ = false;
  std::uint16_t reported_ = 0;
  std::set<NodeId> lost_peers_;
  Duration reported_quarantine_ = 0;
};

}  // namespace failsim
