// What a leader makes of nodes that are Up and do not all reach each other.
//
// Where only one of several networks is lacking, that is written down and nothing else happens.
//
// Where two nodes have no way at all and ClusSvcRegroupPruningTimeout is set, the largest set that
// is connected and a quorum stays, and the others go Down. That is decided once: they are not back
// before they hear, and are heard by, all that are Up (node_watch.h). A leader that is not in the
// set decides nothing, and hands over to it.
//
// The witness stays with the leader when the sites lose each other. So while all is connected, a
// leader outside the PreferredSite hands over, too.
#pragma once

#include <optional>
#include <string>

#include "cluster/base/layout.h"
#include "cluster/base/time.h"
#include "cluster/leader/decision.h"
#include "cluster/membership/connected_set.h"

namespace failsim {

// How long a rift may last; nothing where nobody has set it.
std::optional<Duration> pruning_timeout(const ClusterState& state);

class NetworkWatch {
 public:
  void decide(Decision& decision);
  // Those of whom one should lead instead, as of the last look; mostly none.
  NodeSet better_leaders() const { return better_leaders_; }

 private:
  // Views come one by one: what they add up to counts only when it stays.
  template <typename Finding>
  struct Steady {
    Finding finding = {};
    Time since = 0;

    bool has_lasted(const Finding& newest, Time now, Duration length) {
      if (newest != finding) *this = {newest, now};
      return now >= since + length;
    }
  };

  void note_networks(Decision& decision);
  void prune(Decision& decision, const BrokenLinks& rifts, Duration timeout);

  Steady<std::string> networks_;  // as the bytes of their command
  Steady<std::pair<NodeSet, std::uint64_t>> outside_;
  NodeSet better_leaders_ = 0;
};

}  // namespace failsim
