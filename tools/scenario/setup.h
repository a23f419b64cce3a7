// The settings and requests that prepare the cluster of a scenario before its first step.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cluster/property/property_table.h"
#include "tools/scenario/scenario.h"

namespace failsim::scenario {

// The longest time that a VM with properties may take to start, because they may slow its boot.
inline constexpr Duration kSlowestStart = 600 * kSecond;

// Returns the cluster properties at creation: the settings and, without a profile, kSettings.
std::map<std::string, std::string> creation_properties(const Topology& topology);

// Returns the property of a VM or of its group that has this name, or null.
const PropertySpec* find_vm_property(std::string_view name);
// Returns the request that creates the VM. The request starts the VM only if it has no properties.
pb::Request creation_request(const Vm& vm, const ClusterNames& names);

}  // namespace failsim::scenario
