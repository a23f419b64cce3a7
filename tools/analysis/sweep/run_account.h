// The account of the incidents of one run, with the program's requests as their causes.
#pragma once

#include "node/incident/account.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

// The run must have its evidence.
incident::Account account_of_run(const Run& run);

}  // namespace failsim::cli::sweep
