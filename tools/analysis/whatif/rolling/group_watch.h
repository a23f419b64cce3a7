// Follows the groups through a patch night, and records when and why they stop. It looks only at
// the groups that the dry run has touched.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/analysis/whatif/rolling/night.h"

namespace failsim::whatif {

class GroupWatch {
 public:
  GroupWatch(const DryRun& at_rest, const Names& names);

  // Call it at each moment of the dry run, before its traces are forgotten.
  void observe(const DryRun& moment);

  // Returns true while a VM migrates, starts or stops.
  bool is_busy() const { return !busy_.empty(); }
  // Returns true if every group runs again and none waits for its failback.
  bool is_at_rest() const { return busy_.empty() && returning_.empty() && stopped_.empty(); }
  std::vector<std::string> stopped() const;
  std::vector<std::string> displaced() const;
  const std::vector<Interruption>& interruptions() const { return interruptions_; }
  std::size_t live_migrations() const { return live_migrations_; }

 private:
  struct Seen {
    NodeId first_owner = kNoNode;
    NodeId owner = kNoNode;  // These two are from the last moment at which the group ran.
    std::uint64_t boot_id = 0;
  };

  void follow(const ClusterState& state, const pb::Vm& group, Duration now);

  const Names& names_;
  const Time began_at_;
  std::map<std::string, Seen> seen_;            // the groups that ran before the night
  std::map<std::string, std::size_t> stopped_;  // with their positions in `interruptions_`
  std::set<std::string> busy_;
  std::set<std::string> returning_;
  std::vector<Interruption> interruptions_;
  std::size_t live_migrations_ = 0;
};

}  // namespace failsim::whatif
