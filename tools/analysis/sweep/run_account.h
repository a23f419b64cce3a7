// The account of the incidents of one run, with the program's requests as their causes.
#pragma once

#include <optional>
#include <string>

#include "node/incident/account.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

// Returns the account of all that was observed. It is no all-clear if failsim has healed a fault
// after the program. The run must have its evidence.
incident::Account account_of_run(const Run& run);

// If failsim has healed a fault after the program, and the run has its evidence from before that,
// this returns the account up to the program's end.
std::optional<incident::Account> account_before_healing(const Run& run);
// Returns what account_of_run() adds to `before`, except for the recoveries.
incident::Account account_after_healing(const Run& run, const incident::Account& before);

// Names the faults that failsim has healed after the program. There must be at least one.
std::string healing_sentence(const Run& run);

}  // namespace failsim::cli::sweep
