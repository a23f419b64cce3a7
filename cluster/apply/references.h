// Removes the references to an object that no longer exists from the properties of other objects.
#pragma once

#include <string>
#include <string_view>

#include "cluster/apply/change.h"

namespace failsim {

// Removes the group from every ProviderNames. Call this before the group is erased.
void forget_provider(Change& change, const std::string& gone);
// Removes an evicted node from every list of nodes.
void forget_node(Change& change, const pb::Node& gone);
// Returns true if forget_node() may change a property of this name.
bool refers_to_nodes(std::string_view property);

}  // namespace failsim
