// The progress of a live migration in percent. It is the share of the VM's memory that has arrived
// at the target at least once, so it rises during the first round.
#pragma once

#include <cstdint>

namespace failsim {

// Clients take 100 for the end, so a migration stays at this value until it has succeeded.
inline constexpr std::uint32_t kProgressWithAllMemory = 99;

// Returns 0 to 100.
inline std::uint32_t percent_of(std::uint64_t part, std::uint64_t whole) {
  return part >= whole ? 100 : static_cast<std::uint32_t>(part * 100 / whole);
}

}  // namespace failsim
