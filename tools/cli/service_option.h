// The option --service of `up`, which starts the services of a file for work by hand.
#pragma once

#include "tools/analysis/sweep/service/service_file.h"
#include "tools/cli/verb.h"

namespace failsim::cli {

// Gives a new cluster enough nodes, unless the arguments choose them.
Arguments with_nodes_for(const sweep::ServiceFile& file, const Arguments& arguments);

// Returns the address of each VM, when all services are ready. Their files stay in the cluster's
// directory. A VM that has a program keeps it. Throws a Failure.
json::object start_services(Context& context, const sweep::ServiceFile& file,
                            const ClusterDirectory& directory);

}  // namespace failsim::cli
