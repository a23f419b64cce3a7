// Finds the objects that consist only of properties.
//
// Affinity rules, group sets, racks and chassis, registered resource types and available disks are
// configuration objects. They have no rows of their own: one exists while its property Name is
// stored. A virtual switch has properties while it is in the VirtualSwitches of its node.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "cluster/state/cluster_state.h"

namespace failsim {

inline constexpr std::size_t kMostConfigurationObjects = 4096;  // for each kind

std::vector<std::string> configuration_names(const ClusterState& state, ObjectKind kind);
// Ignores case. Returns `typed` if there is no such object.
std::string configuration_called(const ClusterState& state, ObjectKind kind,
                                 const std::string& typed);
// Takes and returns the node, a slash and the name of the switch.
std::optional<std::string> switch_called(const ClusterState& state, const std::string& typed);

// Returns the built-in types that a client can add a resource of, and then the registered ones.
std::vector<std::string> addable_resource_types(const ClusterState& state);

}  // namespace failsim
