// Converts a baseline to and from the JSON that a report keeps for replays.
#pragma once

#include "tools/analysis/sweep/judge/baseline.h"

namespace failsim::cli::sweep {

json::object baseline_to_json(const Baseline& baseline);
// Throws a Failure if the JSON is damaged.
Baseline baseline_from_json(const json::value& saved);

}  // namespace failsim::cli::sweep
