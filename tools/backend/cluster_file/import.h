// Implements `failsim up --import`: creates a cluster of real processes from a cluster file.
#pragma once

#include "tools/backend/birth.h"
#include "tools/backend/client/client.h"
#include "tools/backend/cluster_file/cluster_file.h"

namespace failsim::whatif {

// Copies the nodes, sizes and settings. Properties that are already set take precedence over the
// file, which must exist until the cluster has been created.
void take_creation_options_from(const ClusterFile& file, cli::CreationOptions& birth);

// Returns a warning for the names of nodes, sites and networks that a cluster cannot have.
std::vector<std::string> name_warnings(const ClusterFile& file);

// Adds everything in the file to the state of a new cluster. Throws a cli::Failure if the cluster
// rejects something, which can happen if its settings differ from the file's.
void prepare_state(const ClusterFile& file, cli::InitialState& initial);

// Waits until a cluster that has just started from the prepared `state` has all its guests and
// votes. Throws a cli::Failure if a guest fails.
void finish_import(cli::Client& client, const ClusterFile& file, const ClusterState& state);

// Returns the names in the file that the cluster was imported from, if the cluster does not use
// them all itself. Releases before functional level 9 never did.
Names imported_names(const cli::ClusterDirectory& directory);

}  // namespace failsim::whatif
