// Turns the journal of a cluster (node/incident/action_log.h) into the steps of a scenario.
//
// The journal has each fault and each action on a computer with its true time, also without quorum.
// What follows from a step gets no step of its own, such as the start of a node when its fault is
// healed, or the kill that a failpoint performs.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/incident/action_log.h"
#include "tools/scenario/scenario.h"

namespace failsim::scenario {

// A moment at which somebody acted on the cluster from outside, or at which a fault expired.
struct Intervention {
  std::int64_t time_ns = 0;
  std::optional<Effect> effect = {};
  std::string condition = {};  // The effect has to wait for this, if it is not empty.
  std::string remark = {};     // This sentence says what cannot be recorded.
  NodeId stops = kNoNode;      // The effect is the orderly stop of this node.
  // These two describe the time that follows. The first has the nodes that cannot take part in the
  // cluster, and the second also those with an impaired link.
  std::set<NodeId> absent = {};
  std::set<NodeId> impaired = {};
};

// Returns the interventions from `since_ns` on, the earliest first. The stop of a cluster that was
// not started again is the last one, and `stops_cluster()` is true for it.
std::vector<Intervention> interventions_in(const incident::ActionLog& journal,
                                           const ClusterNames& names, std::int64_t since_ns);
bool stops_cluster(const Intervention& intervention);

}  // namespace failsim::scenario
