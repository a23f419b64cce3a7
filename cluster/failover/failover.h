// New owners for VMs whose owner is gone.
//
// An owner is gone when its process is not Up. Its VMs change hands only when none of its guests
// can run: the process is proven dead, or no lease of its node is in force any more.
//
// When the whole cluster was started, each VM goes back to where it was, and waits a while for its
// node to come (ClusterGroupWaitDelay). Groups without a VM change hands in the same way.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/failover/decision.h"
#include "cluster/failover/migration_conductor.h"
#include "cluster/failover/provider_wait.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// How long groups wait for their nodes after the whole cluster was started, if nobody has set it.
inline constexpr Duration kOwnersReturnWithin = 5 * kSecond;

class Failover {
 public:
  // This member was elected: every VM is going to be looked at.
  void elected(const ClusterState& state);
  // Some node's row was changed.
  void nodes_changed(const ClusterState& state);
  // This VM's row was changed, or erased.
  void vm_changed(const ClusterState& state, const std::string& vm);

  // Some entry was applied.
  void state_changed();

  // Proposes the move of all that may move now, one command for as many as fit.
  void decide(Decision& decision, const MigrationConductor& migrations);

 private:
  bool waits_for_target(Decision& decision, const MigrationConductor& migrations,
                        const pb::Task* task) const;
  bool may_move(Decision& decision, const MigrationConductor& migrations, const pb::Vm& vm) const;
  std::vector<const pb::Vm*> in_order(Decision& decision, const MigrationConductor& migrations);
  bool is_left_failed(Decision& decision, const pb::Vm& vm) const;
  bool was_all_started(const LeaderView& view) const;
  bool is_held_back(Decision& decision, const pb::Vm& vm, bool stays_off);
  bool waits_for_owner(Decision& decision, const pb::Vm& vm) const;
  static void put_off(Decision& decision, const std::vector<const pb::Vm*>& vms);

  std::set<std::string>
      orphans_;  // groups whose owner is not Up, or that are off until they may run
  std::set<std::string> proposed_;           // orphans that nobody looks at before the next entry
  std::map<NodeId, Incarnation> processes_;  // of the nodes, as the election found them
  ProviderWait providers_;
  Time led_since_ = kNever;  // since the first decision after the election
  // Those for which the last plan could do nothing. A plan looks at every VM: there is no other
  // until these or the state have changed.
  std::vector<const pb::Vm*> stranded_;
  bool were_all_started_ = false;  // at that plan
};

}  // namespace failsim
