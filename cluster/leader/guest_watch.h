// What a leader makes of what owners say about their guests: the next step of an operation, the
// failure of one, or a failed guest that the planner has to restart.
//
// Owners repeat what they say while it matters, so a report is forgotten whenever the VM's row
// changes, and one that belongs to another owner, process, epoch or boot changes nothing.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/leader/decision.h"
#include "cluster/planner/plan.h"
#include "cluster/proto/message.pb.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

class GuestWatch {
 public:
  // This member was elected, with everything up to `applied` in its state.
  void elected(Index applied);
  // The VM's row was changed by this entry; `exists`: it was not erased.
  void vm_changed(const std::string& vm, Index index, bool exists);
  // This process of a node, which has applied everything up to `applied`, says how its guest is.
  // Returns whether that counts: a failure does not if the node did not know the row as it is.
  bool report(NodeId from, Incarnation incarnation, const pb::PeerMessage::Report::Guest& guest,
              Index applied);

  // Returns the failure of the guest, if it is for the planner to deal with.
  std::optional<planner::GuestFailure> decide(Decision& decision, const pb::Vm& vm);
  // Adds to a command that recovers failed guests when each of them failed.
  void observe(pb::Command& command) const;

 private:
  struct Said {
    NodeId from = kNoNode;
    Incarnation incarnation = 0;
    pb::PeerMessage::Report::Guest guest;
    bool knows_row = false;  // The node had applied the row's last change.
  };

  void decide_lease_change(Decision& decision, const pb::Vm& vm) const;
  static std::optional<planner::GuestFailure> decide_lost(Decision& decision, const pb::Vm& vm,
                                                          const Said& said);

  std::map<std::string, Said> said_;         // by VM
  std::map<std::string, Index> changed_at_;  // last change of a VM's row since the election
  Index elected_at_ = 0;                     // what was applied then
};

// Returns the key of the proposals that end a step of the VM's operation.
std::string step_key(const std::string& vm);

}  // namespace failsim
