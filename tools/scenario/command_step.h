// Converts the command of a `do` step to its effect. Most commands are actions. The commands for
// faults, waiting and time are other spellings of the steps `fault`, `heal`, `expect` and `pause`.
#pragma once

#include <cstddef>
#include <string>

#include "tools/scenario/scenario.h"

namespace failsim::scenario {

inline constexpr char kDefaultWaitTimeout[] = "30s";

// Returns kInvalidParameter with the reason if the command cannot be a step. `at` gets the offset
// of the error in bytes.
Result<Effect> parse_command(const std::string& text, std::size_t& at,
                             const ClusterNames& names = {});

}  // namespace failsim::scenario
