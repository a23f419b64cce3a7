// Nodes that are emptied, and VMs that return to theirs.
//
// A node that is drained gives its VMs away: first those of a high priority, so many at a time as
// may migrate (MaximumParallelMigrations), each as its DefaultMoveType says and to the node that is
// best at that moment. One that cannot be moved stays, unless the drain is forced: then it is
// turned off and started elsewhere. What is on its way to the node is turned back.
//
// A VM returns to a node that was drained if that was asked for when it was resumed, and after a
// failover to its preferred owner if AutoFailbackType is 1, within the hours of its failback
// window. VMs that share one of their SameNodeRules follow each other.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "cluster/failover/decision.h"
#include "cluster/ids.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/placement.h"

namespace failsim {

class Maintenance {
 public:
  // This member was elected: every VM is going to be looked at.
  void elected();
  // This VM's row was changed, or erased.
  void vm_changed(const ClusterState& state, const std::string& vm);
  // Some node's row was changed, or time has passed.
  void look_again();

  void decide(Decision& decision);

 private:
  // What is still on a node that is drained.
  struct Rest {
    std::uint32_t moving = 0;
    std::vector<std::string> stuck;  // one sentence each
    std::uint32_t vms() const { return moving + static_cast<std::uint32_t>(stuck.size()); }
  };

  void drain(Decision& decision, const pb::Node& node);
  void move_off(Decision& decision, Placement& placement, const pb::Node& node, const pb::Vm& vm,
                Rest& rest);
  void move(Decision& decision, Placement& placement, const pb::Node& node, const pb::Vm& vm,
            Rest& rest);
  static void move_group(Decision& decision, Placement& placement, const pb::Node& node,
                         const pb::Vm& group, Rest& rest);
  static void keep_together(Decision& decision);
  static void follow(Decision& decision, const pb::Vm& vm, const pb::Vm& head,
                     const std::string& rule);
  static const pb::Node* home_of(const Decision& decision, const pb::Vm& vm);
  static void bring_back(Decision& decision, const pb::Vm& vm);

  // VMs that go back as soon as they may. After a failover they are thousands, and each entry
  // concerns few: the others are looked at with the next heartbeat, or when a node changes.
  std::set<std::string> returning_;
  std::set<std::string> looked_at_;
  bool is_due_ = true;
};

}  // namespace failsim
