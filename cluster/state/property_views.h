// Read-only properties that are no rows of their own but show what other rows say.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cluster/property/clusprop.h"
#include "cluster/property/property_table.h"

namespace failsim {

class ClusterState;

// The value shown: VmState of a VM, Name and StatusInformation of a group, what a node is called
// and how far it is drained. Nothing for any other property, and for an object that does not exist.
std::optional<Value> property_view(const ClusterState& state, ObjectKind kind,
                                   const std::string& object, std::string_view name);

// What holds as long as nobody has set the property: its default, but a group is
// brought online with the cluster if its VM runs.
Value usual_value(const ClusterState& state, const std::string& object, const PropertySpec& spec);
// Returns the property's default in the cluster's profile.
Value default_in_profile(const ClusterState& state, const std::string& object,
                         const PropertySpec& spec);

}  // namespace failsim
