// Implements `failsim up --import`: creates a cluster of real processes from a cluster file.
#pragma once

#include "tools/client/client.h"
#include "tools/launcher/birth.h"
#include "tools/whatif/cluster_file.h"

namespace failsim::whatif {

// Copies the nodes, sizes and settings. Properties that are already set take precedence over the
// file.
void take_creation_options_from(const ClusterFile& file, cli::CreationOptions& birth);

// Sets up a cluster that was just created from `file`. Returns when everything runs, or throws a
// cli::Failure.
void set_up(cli::Client& client, const ClusterFile& file);

// Returns the names in the file that the cluster was imported from; empty if it was not imported.
Names imported_names(const cli::ClusterDirectory& directory);

}  // namespace failsim::whatif
