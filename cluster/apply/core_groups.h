// Creates the core groups (cluster/state/core_groups.h), and keeps them on a node that is Up.
//
// A core group moves in the same log entry that takes its node away. It needs no memory and no
// lease, so there is nothing for the planner to wait for. A move through the planner would add log
// entries to almost every run, and so change what each seed of a released scenario produces. The
// new owner still has to pass the planner's filters.
#pragma once

#include <optional>
#include <string_view>

#include "cluster/apply/change.h"
#include "cluster/state/dependencies.h"

namespace failsim {

// apply() calls this at the end of every entry.
void settle_core_groups(Change& change);
// Adds the resources of "Cluster Group", which must exist.
void add_core_resources(Change& change);

// Refuses a property that only the planner would act on, if the group is a core group.
std::optional<Error> core_property_refused(const pb::Vm& group, std::string_view property);
// Returns the dependencies that a core resource has in a new cluster.
Dependencies initial_dependencies(const ClusterState& state, std::string_view resource);

}  // namespace failsim
