// Reads a cluster file named on the command line, and implements `failsim up --import`.
#pragma once

#include <string>

#include "tools/failsim/verb.h"
#include "tools/launcher/launcher.h"
#include "tools/whatif/cluster_file.h"

namespace failsim::cli {

// "-" is standard input. What is wrong with it is a Failure, with a line for each problem.
whatif::ClusterFile cluster_in_file(const std::string& path);

// Returns the file named by --import. A usage error if other options contradict it.
whatif::ClusterFile file_to_import(const Arguments& arguments);

// Returns the exit status: when everything runs if it `detaches`, else when the cluster is down.
int launch_imported(Context& context, const whatif::ClusterFile& file, LaunchOptions options,
                    bool detaches);

}  // namespace failsim::cli
