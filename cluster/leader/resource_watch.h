// When it is time for a resource whose properties say how it behaves: to come online, to fail, to
// be started again (state/resource_transition.h).
#pragma once

#include <map>
#include <string>

#include "cluster/base/time.h"
#include "cluster/leader/decision.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// It comes too late if the resource has changed by then.
void propose_transition(Decision& decision, const pb::Resource& resource, pb::ResourceState to,
                        const pb::Reason& reason);

class ResourceWatch {
 public:
  // This member was elected: every group is going to be looked at.
  void elected();
  // The row of the group or of one of its resources was changed, or erased.
  void group_changed(const ClusterState& state, const std::string& group);

  void decide(Decision& decision);

 private:
  static void take_turn(Decision& decision, const pb::Resource& resource);

  std::map<std::string, Duration> turns_;  // when each resource has its next one, for policies
};

}  // namespace failsim
