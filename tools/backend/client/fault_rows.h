// Converts faults to and from the released JSON, which the command line, the control endpoint and
// the supervisor's socket share.
#pragma once

#include <string>
#include <vector>

#include "tools/backend/client/directory.h"
#include "tools/base/json.h"
#include "tools/control/faults.h"

namespace failsim::cli {

// Returns {id, node, order, kind, by, undo, remaining_ms}, and a failpoint's `hits` and
// `performed`.
json::object fault_row(const control::ActiveFault& fault, const ClusterNames& names);
json::array fault_rows(const std::vector<control::ActiveFault>& faults, const ClusterNames& names);
std::vector<control::ActiveFault> faults_in(const json::array& rows, const ClusterNames& names);
// Returns {id, order, by, lease_ms, weakened, is_over, hits}.
json::object injection_row(const control::InjectedFault& fault, const std::string& by,
                           const ClusterNames& names);

// Returns the faults that the supervisor knows, without a request to any node. It throws
// kInvalidState if the cluster was started with --no-faults.
std::vector<control::ActiveFault> supervised_faults(const ClusterDirectory& directory);

}  // namespace failsim::cli
