// Says when the time has come for a VM (state/vm_transition.h) or a volume (state/volumes.h). One
// entry names all for which it has; what becomes of them is decided when it is applied.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "cluster/base/time.h"
#include "cluster/leader/decision.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

class TransitionWatch {
 public:
  // This member was elected: every VM is going to be looked at.
  void elected(const ClusterState& state);
  // Its row, a property of it or its volume was changed, or it was erased.
  void vm_changed(const ClusterState& state, const std::string& name);
  // One of them, or a node.
  void volumes_changed(const ClusterState& state);

  void decide(Decision& decision);

 private:
  // When, as policies count time, and who.
  using Turn = std::pair<Duration, std::string>;

  std::set<Turn> of_vms_;
  std::map<std::string, Duration> by_vm_;
  std::set<Turn> of_volumes_;
};

}  // namespace failsim
