// Finds the evidence that `explain incident` and `explain migration` are asked about.
#pragma once

#include "node/incident/evidence.h"
#include "tools/cli/context.h"

namespace failsim::cli {

// Reads the chosen cluster. If none is chosen and none runs, it reads the one that stopped last.
incident::Evidence chosen_evidence(Context& context);
// Reads the directory of a cluster, of a run or of a scenario, or a file with evidence.
incident::Evidence evidence_in(Context& context, const fs::path& path);

}  // namespace failsim::cli
