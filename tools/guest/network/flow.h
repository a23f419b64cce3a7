// What the outside sees of a VM's network.
#pragma once

#include <cstdint>

namespace failsim::cli::guest {

enum class Flow : std::uint8_t {
  kOpen,
  kHeld,  // Packets wait, so that a short blackout costs no retransmission.
  kSilent,
};

}  // namespace failsim::cli::guest
