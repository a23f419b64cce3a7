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

// Log entries before apply version 14 store a fixed value for each phase, or percent_sent().
inline constexpr std::uint32_t kProgressInTransfer = 5;
inline constexpr std::uint32_t kProgressAtMove = 90;
inline constexpr std::uint32_t kProgressAtComplete = 95;
inline constexpr std::uint32_t kProgressWithAllPages = 97;

inline std::uint32_t percent_sent(std::uint64_t sent_bytes, std::uint64_t remaining_bytes) {
  const std::uint64_t all = sent_bytes + remaining_bytes;
  return static_cast<std::uint32_t>(all == 0 ? 0 : sent_bytes / (all / 100 + 1));
}

}  // namespace failsim
