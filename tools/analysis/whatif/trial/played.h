// Runs what-if cases in a full simulation, with heartbeats, elections, a Raft log and guests, so
// that tests and benchmarks can check the predictions of `failsim whatif`.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "tools/analysis/whatif/prediction.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/simulation/world.h"

namespace failsim::whatif {

// The node of each running group.
using Places = std::map<std::string, NodeId>;
Places places_in(const ClusterState& state);
// Returns the placement that `outcome` predicts, starting from the state `before`.
Places places_predicted(const ClusterState& before, const Outcome& outcome);
// Describes the first group that is not where it was predicted to be; empty if there is none.
std::string first_misprediction(const Places& foretold, const Places& found);

// Throws std::runtime_error if the cluster cannot be set up or does not settle.
class SimulatedCluster {
 public:
  // The file's nodes must have equal memory, and its settings must be numeric.
  SimulatedCluster(const ClusterFile& file, std::uint64_t seed);

  struct Played {
    Places places;  // none without a quorum
    Duration recovery = 0;
  };
  // Powers off or drains the nodes of the case. Call it only once for each cluster.
  Played play(const Case& one);
  // Causes a case of any kind, lets a further hour pass, and returns the groups that serve clients.
  // Call it only once for each cluster.
  Places play_for_an_hour(const Case& one);
  // Lets time pass until the first round of VM load balancing has ended.
  void await_balancing();
  // Drains, reboots and resumes each of the nodes. The result has the time of the whole night.
  Played play_night(const std::vector<NodeId>& nodes, Duration reboot_time);
  // Returns the ended outages of each VM, except for live migrations and pauses of its volume.
  std::map<std::string, std::vector<pb::Outage>> interruptions() const;

 private:
  const ClusterState& state() const { return world_.furthest()->state(); }
  void ask(pb::Request request);
  void cause(const Case& one);
  bool serves(const pb::Vm& group, NodeId node, const Case& lost) const;
  // Until no task is open and no event has come for so long. Returns the time of the last one.
  Time come_to_rest(Duration quiet);

  sim::World world_;
  std::uint64_t asked_ = 0;
  std::uint64_t answered_ = 0;
};

}  // namespace failsim::whatif
