// Checks S40: what a failed or canceled migration reports about its guest agrees with the boot
// numbers of the simulated guests. The hosts report each guest that begins or ends. The audit uses
// no outage and no code of the cluster that reports, and never changes the run.
//
// The cluster cannot always know that a guest was lost before its migration ended. A restart that
// the migration does not report is therefore excused in these cases:
// * A clock has jumped or drifted, or quorum was forced.
// * An operator stopped or started the VM afterwards, or the VM is not clustered.
// * The guest failed on a frozen node, or restarted under another Cluster service. This excuse ends
//   if the node was silent for the detection time before the end, under one leader.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "cluster/migration/handover.h"
#include "cluster/state/cluster_state.h"

namespace failsim::sim {

class Host;
class World;

class RestartAudit {
 public:
  explicit RestartAudit(World& world) : world_(world) {}

  // A host has begun or ceased to hold a guest with this boot number in its memory.
  void guest_began(const std::string& guest, std::uint64_t boot_id, const Host& host);
  void guest_ended(const std::string& guest, std::uint64_t boot_id, const Host& host);
  void event_applied(const ClusterState& state, std::uint64_t number);
  void clock_disturbed() { are_clocks_exact_ = false; }
  // The simulation calls this once a second.
  void sample();

 private:
  struct Loss {
    Time at = 0;
    handover::Process service;
    bool was_frozen = false;
    Term term = 0;  // It is 0 if there was no leader.
    // Once the VM has booted again, these two say how the cluster could date the loss.
    bool was_reported = false;
    Time silent_since = kNever;
  };
  struct Boot {
    std::string guest;
    std::uint64_t id = 0;
    int copies = 0;  // Two hosts hold the guest at the end of a migration.
    std::optional<Loss> loss = {};
    std::uint64_t successor = 0;  // It is the number of the VM's next boot, or 0.
  };

  Term leading_term() const;
  // These return true if the migration needs no further check.
  bool check(const ClusterState& state, const pb::Task& task, const Boot& boot);
  bool check_reported_restart(const pb::Task& task, const Boot& boot);
  bool must_report_restart(const ClusterState& state, const pb::Task& task, const Boot& boot) const;

  World& world_;
  std::map<std::string, std::shared_ptr<Boot>> boots_;  // the newest of each guest name
  std::map<TaskId, std::shared_ptr<Boot>> migrations_;  // the guest with which each one began
  std::uint64_t last_event_ = 0;
  bool are_clocks_exact_ = true;
};

}  // namespace failsim::sim
