// Keeps orderly stops of nodes from ending the quorum, also when several commands overlap.
//
// A stop is announced before its drain begins, and later stops count the node as gone. They count a
// node with a scheduled shutdown as gone, too. Stops that the quorum can spare together drain in
// parallel.
#pragma once

#include "tools/control/cluster.h"

namespace failsim::control {

// Announces the stop for as long as the lock is held. Throws `refusal` if the cluster would lose
// quorum; without a refusal, the stop is forced. With dynamic quorum, this waits for earlier stops
// if the answer depends on the votes that they leave.
Task<Cluster::Lock> announce_stop(Cluster& cluster, NodeId member, std::optional<Error> refusal);

// With dynamic quorum, a drain passes the node's vote to another node.
enum class Drain : std::uint8_t { kToCome, kOver };

// Checks the quorum again just before the stop, because a member may have left or restarted
// meanwhile. The caller holds the lock until it has stopped the Cluster service.
Task<Cluster::Lock> confirm_stop(Cluster& cluster, NodeId member, std::optional<Error> refusal,
                                 Drain drain);

// An eviction holds this lock while it sends its request. The cluster then checks the eviction
// either before a stop is confirmed, or after it has noticed that the stopped node is gone.
Task<Cluster::Lock> lock_for_eviction(Cluster& cluster, NodeId node);

}  // namespace failsim::control
