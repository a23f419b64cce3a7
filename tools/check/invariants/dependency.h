// Checks S38: nothing stays healthy while something that it needs is gone.
//
// The simulation passes in samples of its machines and links. From the replicated state, the
// checker reads only what operators have configured and what the cluster claims to be healthy. It
// deliberately shares no code with the cluster's dependency rules, because it has to find their
// omissions.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cluster/state/cluster_state.h"

namespace failsim::invariants {

// What the simulated hardware has lost, whether or not the cluster has noticed.
struct HardwareLosses {
  std::set<NodeId> members;  // No message of these nodes and witnesses arrives anywhere.
  std::set<std::pair<NodeId, NetworkId>> interfaces;

  bool operator==(const HardwareLosses&) const = default;
};

class DependencyChecker {
 public:
  using Executes = std::function<bool(const pb::Vm&)>;

  // Returns a sentence for each object that has now stayed healthy for too long. Each is returned
  // once. `state` is that of a leader which has been able to act since the previous sample.
  std::vector<std::string> sample(const ClusterState& state, const HardwareLosses& losses,
                                  const Executes& executes, Time now);
  // Gives the cluster its full reaction time again, as after an election.
  void restart() { suspicions_.clear(); }
  bool has_suspicions() const { return !suspicions_.empty(); }

 private:
  struct Suspicion {
    Time since = 0;
    int samples = 0;
    bool is_reported = false;
  };

  void follow_local_files(const ClusterState& state);

  std::map<std::string, Suspicion> suspicions_;     // The key is the sentence.
  std::map<std::string, NodeId> local_file_nodes_;  // The key is the GUID of the VM.
  std::uint64_t last_event_ = 0;
  std::uint64_t recovery_epoch_ = 0;
  Duration longest_detection_ = 0;
};

}  // namespace failsim::invariants
