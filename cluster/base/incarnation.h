// The parts of an incarnation, which identifies one process of one node.
//
//   12 bits  the generation: how many evicted nodes had the node's ID before
//   20 bits  how often the node's cluster database has been opened
//   32 bits  the instance, a random number
//
// The count of starts is synced before the process sends anything. Therefore, no two processes
// have the same incarnation unless a database was copied, and later processes have higher ones. In
// particular, every process of a new node compares higher than those of the evicted node whose ID
// it took. Until a process of a node has joined, its row has an incarnation with 0 starts.
#pragma once

#include <cstdint>

#include "cluster/base/ids.h"

namespace failsim {

inline constexpr std::uint32_t kLastGeneration = 0xFFF;

constexpr Incarnation make_incarnation(std::uint32_t generation, std::uint64_t starts,
                                       std::uint32_t instance) {
  return (std::uint64_t{generation} << 52) | (starts << 32) | instance;
}

constexpr std::uint32_t generation_of(Incarnation incarnation) {
  return static_cast<std::uint32_t>(incarnation >> 52);
}

constexpr std::uint64_t start_of(Incarnation incarnation) {
  return (incarnation >> 32) & 0xFFFFF;
}

// Counts the starts of all nodes that have had the ID, with a gap after each generation.
constexpr std::uint64_t overall_start_of(Incarnation incarnation) {
  return incarnation >> 32;
}

constexpr std::uint32_t instance_of(Incarnation incarnation) {
  return static_cast<std::uint32_t>(incarnation & 0xffffffff);
}

// Returns true if `earlier` ran in the same boot of the computer as a later incarnation, whose
// MemberConfig::boot_incarnation is `boot`.
constexpr bool is_same_boot(Incarnation earlier, Incarnation boot) {
  return boot != 0 && boot <= earlier;
}

}  // namespace failsim
