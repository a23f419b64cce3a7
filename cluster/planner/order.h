// The order rules: the placement rules that decide which group goes first and which has to wait.
#pragma once

#include <cstdint>
#include <string>

#include "cluster/state/cluster_state.h"
#include "cluster/state/placement_rule.h"

namespace failsim::planner {

inline constexpr Exemption kKeepsRunning = {kMoves, "The group is running already."};
inline constexpr Exemption kOneRequest = {{pb::TRIGGER_CREATE, pb::TRIGGER_MOVE},
                                          "Requests are carried out in the order they arrive."};

inline constexpr Rule kPriority = {
    "priority",
    "Groups with a higher `Priority` are placed first, and groups with equal priority go by name. "
    "At a cold start, a VM also waits until the VMs of a higher priority run on its node. The "
    "balancer moves the lowest priority first.",
    {kOneRequest}};
inline constexpr Rule kNoAutoStart = {
    "no automatic start",
    "A group with `Priority` 0 gets a new owner but stays offline. At a cold start, the same goes "
    "for `PersistentState` 0, `ColdStartSetting` 1 and `IgnorePersistentStateOnStartup`.",
    {kNewGroup,
     kKeepsRunning,
     {{pb::TRIGGER_START}, "An operator wants the group online."},
     {{pb::TRIGGER_FAILURE}, "`RestartAction` decides whether a failed resource restarts."}}};
inline constexpr Rule kProviders = {
    "providers",
    "A group starts after its `ProviderNames` have been online for their `GroupStartDelay`, or "
    "after `GroupDependencyTimeout`. An operator's start also starts the providers.",
    {kNewGroup, kKeepsRunning}};
inline constexpr Rule kFailoverLimit = {
    "failover limit",
    "A group that has reached `FailoverThreshold` is left Failed.",
    {kNewGroup, Exemption{kMoves | Triggers{pb::TRIGGER_START},
                          "Only a move after a failure counts as a failover."}}};
inline constexpr Rule kPreemption = {
    "preemption",
    "If no node has enough free memory, VMs with a lower `Priority` are stopped.",
    {kNewGroup, Exemption{kMoves, "No VM is stopped for a VM that can keep running where it is."}}};
inline constexpr Rule kParallelMoves = {
    "parallel moves",
    "At most `MaximumParallelMigrations` running VMs leave a node at the same time.",
    {kNewGroup,
     {{pb::TRIGGER_START, pb::TRIGGER_COLD_START, pb::TRIGGER_FAILOVER},
      "The VM is started, not migrated."},
     {{pb::TRIGGER_BALANCER}, "The balancer moves a VM only while no other VM is migrating."}}};

inline constexpr const Rule* kOrderRules[] = {&kPriority,      &kNoAutoStart, &kProviders,
                                              &kFailoverLimit, &kPreemption,  &kParallelMoves};

std::uint64_t priority_of(const ClusterState& state, const pb::Vm& group);

// Returns the policy time from which the providers no longer hold the group back. `since` is the
// time at which it began to wait, as far as the caller knows.
Duration providers_ready_at(const ClusterState& state, const pb::Vm& group, Duration since);

}  // namespace failsim::planner
