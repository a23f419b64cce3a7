// What comes next for a resource whose properties say how it behaves, and when.
//
// Nothing runs on the node for such a resource: it is online because the time that its OnlineTime
// gives is over, and it fails because its next check would say so. So one function of the state
// decides it all, in the time of policies, which clients can turn on.
//
//   Offline --OnlinePending--> Online --OfflinePending--> Offline
//                 \-------------> Failed: started again, or the group leaves the node (apply)
//
// It is brought online while it is wanted, what it depends on is online, and its group neither
// moves nor was left failed. Resources that depend on it go offline before it.
#pragma once

#include <optional>
#include <string>

#include "cluster/base/time.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

struct ResourceTransition {
  pb::ResourceState to = pb::RESOURCE_OFFLINE;
  Duration at = 0;         // the time of policies
  pb::Reason reason = {};  // why it fails
};

// Nothing if it stays as it is until somebody does something.
std::optional<ResourceTransition> next_transition(const ClusterState& state,
                                                  const pb::Resource& resource);

// What the cluster does about a failure now: RestartAction, RestartThreshold, RestartPeriod,
// RestartDelay and RetryPeriodOnFailure of the resource.
struct Recovery {
  bool restarts = false;      // on this node
  bool leaves = false;        // the group goes to another node
  bool keeps_trying = false;  // a VM that cannot leave restarts here all the same
  Duration again_at = 0;      // when it is tried again here; 0 = not by itself
};
Recovery recovery_of(const ClusterState& state, const std::string& resource,
                     const google::protobuf::RepeatedField<std::int64_t>& restarts, Duration now);
// Remembers one more.
void note_restart(google::protobuf::RepeatedField<std::int64_t>& restarts, Duration now);

// Whether the resource may take this step now: what it depends on is online, or nobody depends on
// it any more.
bool may_become(const ClusterState& state, const pb::Resource& resource, pb::ResourceState to);

// Whether the resource is as it was asked to be, or will not become so by itself soon.
bool is_at_rest(const ClusterState& state, const pb::Resource& resource);

}  // namespace failsim
