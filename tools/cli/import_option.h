// Reads a cluster file named on the command line, and implements `failsim up --import`.
#pragma once

#include <string>
#include <vector>

#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/cluster_file/cluster_input.h"
#include "tools/backend/launcher.h"
#include "tools/cli/verb.h"

namespace failsim::cli {

Argument column_option();
// Throws a usage error if --column is given. Call it when there is no file to read.
void refuse_column_option(const Arguments& arguments);

Argument encoding_option();
// Returns the value of --encoding. Throws a usage error if it names no encoding.
std::string chosen_encoding(const Arguments& arguments);
// Throws a usage error if --encoding is given. Call it when there is no file for it.
void refuse_encoding_option(const Arguments& arguments);

// Reads the files, of which "-" is standard input, with --node-memory, --column and --encoding. The
// result has a cluster. Problems end in a Failure that has a line for each of them.
whatif::ClusterInput cluster_in_files(const std::vector<std::string>& paths,
                                      const Arguments& arguments, bool is_realistic);

// Returns the cluster named by --import and prints its warnings. A usage error if other options
// contradict it.
whatif::ClusterFile file_to_import(Context& context, const Arguments& arguments);

// Creates the cluster of the file in the background, and returns when everything runs.
void import_cluster(const Context& context, const whatif::ClusterFile& file, LaunchOptions options,
                    Life life);

// Does the same for `up`. Returns the exit status: when everything runs if it `detaches`, else when
// the cluster is down.
int launch_imported(Context& context, const whatif::ClusterFile& file, const LaunchOptions& options,
                    bool detaches);

}  // namespace failsim::cli
