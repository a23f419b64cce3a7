// Samples the simulated machines, links and guests for S38 (tools/check/invariants/dependency.h).
//
// Time counts against the cluster only while one leader has quorum and commits its entries from one
// sample to the next. Sampling never changes the run.
#pragma once

#include <array>
#include <cstdint>

#include "cluster/member.h"
#include "tools/check/invariants/dependency.h"

namespace failsim::sim {

class World;

class DependencyAudit {
 public:
  explicit DependencyAudit(World& world) : world_(world) {}

  void message_arrived(NodeId from, Time now) {
    if (from < arrived_at_.size()) arrived_at_[from] = now;
  }
  Time last_arrival_from(NodeId node) const {
    return node < arrived_at_.size() ? arrived_at_[node] : kNever;
  }
  // The simulation calls this once a second.
  void sample();

 private:
  struct Progress {
    Time at = 0;
    Term term = 0;
    Index appended = 0;
    Index committed = 0;
    std::uint64_t link_changes = 0;
  };

  invariants::HardwareLosses find_losses(const Member& leader, const Progress& before) const;

  World& world_;
  invariants::DependencyChecker checker_;
  std::array<Time, kLastMember + 1> arrived_at_ = {};
  Progress previous_;
  invariants::HardwareLosses losses_;
  Time checked_at_ = 0;
};

}  // namespace failsim::sim
