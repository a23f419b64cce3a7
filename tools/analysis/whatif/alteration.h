// Applies one `whatif --change`, such as "group/web Priority 3000", "node/HV01 memory +64GiB" or
// "add node/HV05". Advice is given in the same words.
#pragma once

#include <optional>
#include <string>

#include "cluster/base/error.h"
#include "tools/backend/cluster_file/dry_run.h"
#include "tools/backend/cluster_file/names.h"

namespace failsim::whatif {

// Returns when the cluster has settled after the change. After an error, the change may have been
// applied in part.
std::optional<Error> alter(DryRun& cluster, Names& names, const std::string& typed);

}  // namespace failsim::whatif
