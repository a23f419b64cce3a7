// What the settings of a VM's group say: on which nodes it may run, where it likes to, from whom it
// is kept apart, and how often it may fail over.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

struct GroupRules {
  std::vector<NodeId> possible;       // owners; empty: any node may be one
  std::vector<NodeId> preferred;      // the first before the second
  std::vector<std::string> apart;     // from groups that have one of these names, too
  std::vector<std::string> together;  // with those that have one of these
  bool is_locked = false;

  bool may_own(NodeId node) const;
};

// Of a VM that does not exist yet: none.
GroupRules group_rules(const ClusterState& state, const std::string& vm);
// The nodes of a list as PossibleOwners has it; names that are none are left out.
std::vector<NodeId> nodes_in(const ClusterState& state, const Value& names);

// "VM 'web'", or "group 'g'" if there is no VM in it.
std::string called(const pb::Vm& group);
// The same at the start of a sentence.
std::string called_first(const pb::Vm& group);

// Whether its VM runs again when the whole cluster was started: PersistentState, ColdStartSetting
// and Priority of the group, IgnorePersistentStateOnStartup of the cluster.
bool starts_with_cluster(const ClusterState& state, const std::string& vm);

// Whether the group may return to its preferred owner at this time of the day (Unix time):
// AutoFailbackType, FailbackWindowStart and FailbackWindowEnd, in hours of UTC.
bool may_fail_back(const ClusterState& state, const std::string& vm, std::int64_t wall_time);

// When the group may fail over again, in the time of policies: FailoverThreshold in FailoverPeriod.
// 0 = now; kNever = not by itself.
Duration may_fail_over_at(const ClusterState& state, const pb::Vm& vm);
Error failed_over_too_often(const ClusterState& state, const pb::Vm& vm);
// Returns the policy time at which a group that was left failed is started again, and 0 for any
// other group.
Duration restarts_at(const ClusterState& state, const pb::Vm& group);
// Returns when a group that reaches its failover limit now is retried (RetryPeriodOnFailure), or 0.
Duration retry_after_failover_limit(const ClusterState& state, const pb::Vm& group);

// Returns the type of move that the cluster uses for the VM (DefaultMoveType, MoveTypeThreshold).
pb::MoveType usual_move(const ClusterState& state, const pb::Vm& vm);

}  // namespace failsim
