// Derives the seed of each part of a simulation from the seed of the run.
#pragma once

#include <cstdint>

#include "cluster/base/random.h"

namespace failsim::sim {

// The purposes that draw from streams of their own; those of the nodes follow behind.
enum class Purpose : std::uint64_t {
  kBootstrap = 1,
  kNetwork,
  kVolume,
  kWorld,
  kFailpoints,
  kDisks = 100,
  kMembers = 200
};

inline std::uint64_t stream(std::uint64_t seed, Purpose purpose, std::uint64_t node = 0) {
  return Random(seed * 0x2545f4914f6cdd1du + static_cast<std::uint64_t>(purpose) + node).next();
}

}  // namespace failsim::sim
