// Says which groups are kept together or apart.
//
// There are two ways to relate groups: a common name in their SameNodeRules or their
// AntiAffinityClassNames, and an affinity rule. An enabled rule for nodes counts as if its groups
// had its name in that property, so the planner sees one mechanism.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/state/cluster_state.h"

namespace failsim {

// CLUS_AFFINITY_RULE_TYPE (clusapi.h). The fault domains are the sites.
enum class RuleType : std::uint8_t {
  kSameFaultDomain = 1,
  kSameNode = 2,
  kDifferentFaultDomain = 3,
  kDifferentNode = 4,
};

// Returns the enabled rules of this type that the group is in.
std::vector<std::string> rules_of(const ClusterState& state, const std::string& group,
                                  RuleType type);
std::vector<const pb::Vm*> groups_of_rule(const ClusterState& state, const std::string& rule);

// For both functions, `property` is kAntiAffinity or kSameNode.
std::vector<std::string> affinity_names(const ClusterState& state, const std::string& group,
                                        std::string_view property);
std::vector<const pb::Vm*> groups_sharing(const ClusterState& state, std::string_view property,
                                          const std::vector<std::string>& names);

// Returns the node that an affinity rule wants as the coordinator of the volume, or kNoNode.
NodeId coordinator_by_rule(const ClusterState& state, const std::string& volume);

}  // namespace failsim
