// Starts a scenario from a cluster file or from CSV files, as `failsim up --import` does.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/backend/birth.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/scenario/scenario.h"

namespace failsim::scenario {

// `node_memory_bytes` is the memory of the nodes for which the files give none, or 0.
Result<Import> read_import(const std::vector<std::string>& paths, std::uint64_t node_memory_bytes,
                           const whatif::ProfileChoice& profile = {});

// Returns the options that create the cluster of a scenario, with or without an import.
cli::CreationOptions creation_options(const Scenario& scenario);

// Returns the state in which the imported cluster starts, or why the scenario's settings do not
// allow the import.
Result<ClusterState> imported_state(const Scenario& scenario);

}  // namespace failsim::scenario
