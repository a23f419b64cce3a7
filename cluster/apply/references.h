// Maintains the properties that refer to other objects by name: it writes the names of nodes and
// sites in one spelling, and removes the references to an object that no longer exists.
#pragma once

#include <string>
#include <string_view>

#include "cluster/apply/change.h"

namespace failsim {

// Sets a property on the cluster's own behalf, with its event.
void write_property(Change& change, ObjectKind kind, const std::string& object,
                    std::string_view property, const Value& value);

// Replaces the nodes and sites that a request names with their canonical names.
void use_own_names(const ClusterNames& names, pb::Request::SetProperty& request);
// Removes the group from every ProviderNames, rule and set. Call this before the group is erased.
void forget_provider(Change& change, const std::string& gone);
// Removes an evicted node from every list of nodes.
void forget_node(Change& change, const pb::Node& gone);
// Returns true if forget_node() may change a property of this name.
bool refers_to_nodes(std::string_view property);

}  // namespace failsim
