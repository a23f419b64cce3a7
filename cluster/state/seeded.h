// A cluster that was created from a seed has the same identifiers each time. Its id says so: every
// replica knows it from the bootstrap, and the log of another cluster is applied as ever.
#pragma once

#include <cstdint>

namespace failsim {

// The upper half of such an id; the seed is the lower one.
inline constexpr std::uint64_t kSeededMark = 0x5eed'ed1d;

constexpr std::uint64_t seeded_cluster_id(std::uint32_t seed) {
  return (kSeededMark << 32) | seed;
}

constexpr bool is_seeded(std::uint64_t cluster_id) {
  return cluster_id >> 32 == kSeededMark;
}

}  // namespace failsim
