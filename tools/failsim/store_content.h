// What the stores of a cluster hold, whether it runs or not.
#pragma once

#include "storage/recording.h"
#include "tools/client/directory.h"

namespace failsim::cli {

// As a recording without steps. A Failure if the store cannot be read.
Recording store_content(const ClusterDirectory& directory, NodeId node);

// Of the node whose log would win an election: it has everything that was acknowledged.
Recording newest_store_content(const ClusterDirectory& directory);

}  // namespace failsim::cli
