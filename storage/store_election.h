// Finds the authoritative copy of the cluster database among the members' stores, without starting
// a member. It follows the rules of a Raft election, so the winner is a copy from which the cluster
// could have continued. This file is pure.
//
// A store has a vote if the candidate's last configuration gives it one, and if it is not stale. It
// votes for a log that is at least as new as its own. A file share witness has no log, so it can
// only veto a log that lacks the entry which it has witnessed.
#pragma once

#include <span>
#include <vector>

#include "storage/store.h"

namespace failsim {

struct StoreElection {
  // Without a quorum, this is the store with the newest log. It is null if no store can have a log.
  const StoreContent* winner = nullptr;
  // Only with a quorum is the winner certain to contain every acknowledged change.
  bool has_quorum = false;
  std::vector<NodeId> missing_votes = {};
  // Quorum was forced later than any log was written, on a node whose store is missing.
  bool lacks_forced_store = false;
};

// `stores` are those that could be read, at most one for each member. `volume_epoch` is the
// recovery epoch of the shared volume, if it is known: it reveals a forced quorum whose store is
// missing.
StoreElection elect_store(std::span<const StoreContent> stores, std::uint64_t volume_epoch = 0);

}  // namespace failsim
