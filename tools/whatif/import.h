// A cluster of processes as its file says.
#pragma once

#include "tools/client/client.h"
#include "tools/launcher/birth.h"
#include "tools/whatif/cluster_file.h"

namespace failsim::whatif {

// Nodes, sizes and settings. Properties that `birth` has already win over those of the file.
void take_birth_from(const ClusterFile& file, cli::BirthOptions& birth);

// Of a cluster that was just born so. Returns when everything runs; else it is a cli::Failure.
void set_up(cli::Client& client, const ClusterFile& file);

// Those of the file that the cluster was imported from; none if it was not.
Names imported_names(const cli::ClusterDirectory& directory);

}  // namespace failsim::whatif
