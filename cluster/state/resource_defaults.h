// Computes the value of a resource's property that no client has set, and the part of the defaults
// that depends on the release of the profile.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "cluster/state/cluster_state.h"
#include "cluster/state/core_groups.h"

namespace failsim {

Value resource_default(const ClusterState& state, const std::string& resource,
                       const PropertySpec& spec);

// Returns the default of release_defaults.h if it applies, and otherwise that of the property
// table.
Value default_in_release(const ClusterState& state, const PropertySpec& spec,
                         std::string_view resource_type = {});

// Returns the resources that the Cluster Group is created with besides its name and its address.
std::span<const ServiceResource> service_resources(const ClusterState& state);

}  // namespace failsim
