// From a seed to a scenario: swarm testing.
//
// Each seed draws what it is about before it draws the rest: how many nodes, which kinds of faults
// are in its mix and how dense they come, what people do, which moments are lain in wait for. A run
// with few kinds goes deeper than one with all of them. Everything drawn is explicit in the
// scenario; only the seed of the world (delays, losses) is left to chance.
//
// For two thirds of its time the cluster is worked and broken (safety); then faults end, in some
// seeds except those on a minority that stays damaged for good, and the rest has to recover
// (liveness).
//
// A third of the seeds are about sequences instead: short runs in which little else happens.
#pragma once

#include <cstdint>
#include <optional>
#include <ostream>

#include "node/incident/evidence.h"
#include "tools/check/fact.h"
#include "tools/scenario/outcome.h"
#include "tools/scenario/scenario.h"

namespace failsim::explore {

// Whether nodes are added and evicted and votes change in what the seed draws: in every third, and
// in all from kFirstSeedOfMembers to twice that, so that a search can keep to them.
inline constexpr std::uint64_t kFirstSeedOfMembers = 1'000'000'000'000;
constexpr bool changes_members(std::uint64_t seed) {
  return seed % 3 == 0 || (seed >= kFirstSeedOfMembers && seed < 2 * kFirstSeedOfMembers);
}

constexpr bool has_windows_profile(std::uint64_t seed) {
  return seed % 5 < 2;
}

// A search can keep to these seeds with one of seven shards.
constexpr bool may_have_dependencies(std::uint64_t seed) {
  return seed % 7 < 3;
}

// The seed draws the number of nodes, too, unless one is given.
scenario::Scenario draw(std::uint64_t seed, std::optional<std::uint32_t> nodes = std::nullopt);

// Runs what was drawn. A fault that cannot be injected is passed over, since its node may be dead;
// the first violation ends the run. `trace` gets each line of the trace, `sink` each fact.
scenario::Outcome run_drawn(const scenario::Scenario& drawn, std::ostream* trace = nullptr,
                            history::Sink* sink = nullptr, incident::Evidence* evidence = nullptr);

}  // namespace failsim::explore
