// Changes the members of a cluster, and waits for members to take part in it.
#pragma once

#include "tools/control/cluster.h"

namespace failsim::control {

// Sends the request of `node add`, `node evict` or `quorum set`, with its guard.
Task<pb::Reply> request_members(Cluster& cluster, pb::Request request);
// Sends it, and returns its reply when the computers match the members.
Task<pb::Reply> change_members(Cluster& cluster, pb::Request request);

// Returns when no vote is about to change, or there is no quorum that could change one. Returns
// false if the time limit expires first.
Task<bool> wait_for_votes(Cluster& cluster);
// Waits until the member is reachable and has its intended vote.
Task<> wait_until_counted(Cluster& cluster, NodeId member);
Task<> wait_for_leader(Cluster& cluster, NodeId node);

enum class Joined : std::uint8_t { kUp, kJoiningOrUp };
// Returns when the node's present Cluster service has joined, or at once if there is no quorum that
// could say so. Throws if the service ends or is quarantined.
Task<> wait_until_joined(Cluster& cluster, NodeId node, Joined joined);
// Forces quorum on the node with the backup that the caller has put in place, and returns when the
// other members have rejoined.
Task<> restore_from_backup(Cluster& cluster, NodeId node);

// After a forced quorum, the other members discard their databases and restart. This gives them a
// few seconds to rejoin, so that the next command finds them running. Some may be cut off.
Task<> wait_for_rejoins(Cluster& cluster);

}  // namespace failsim::control
