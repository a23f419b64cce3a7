// Decides how fast the simulation of a virtual cluster runs.
//
// Virtual time follows real time unless the clock is paused, and skips ahead while a client waits.
// No call computes for long, so that the supervisor stays responsive. A simulation that is slower
// than real time falls behind, and does not make up for it.
//
// Lockstep (lockstep.h) paces the cluster of a fault sweep instead, and uses only skip().
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>

#include "tools/backend/simulation/world.h"

namespace failsim::cli {

// A change reaches the nodes one after another, and often leads to more. A client that waits for a
// change waits this much longer, and reads them all at once.
inline constexpr Duration kAfterChange = 20 * kMillisecond;

// What the waiting clients need. The greatest need counts.
enum class TimeNeed : std::uint8_t { kNone, kRealTime, kSkip };

class VirtualClock {
 public:
  using RealClock = std::chrono::steady_clock;

  // `follow` is called right after each event of the simulation during which notify() was called.
  VirtualClock(sim::World& world, std::function<void()> follow)
      : world_(world), follow_(std::move(follow)) {}

  // Something has happened that a client may be waiting for.
  void notify() { has_news_ = true; }

  bool is_paused() const { return is_paused_; }
  void set_paused(bool is_paused) { is_paused_ = is_paused; }

  // Skips at most this time, and returns how much it has skipped. `is_done` is checked after news.
  // A skip never ends between two events of the same instant.
  Duration skip(Duration most, const std::function<bool()>& is_done);

  // Lets the time pass that is due, and returns when it should be called again.
  RealClock::time_point advance(const std::function<TimeNeed()>& need);

 private:
  sim::World& world_;
  const std::function<void()> follow_;
  RealClock::time_point advanced_at_ = RealClock::now();
  TimeNeed last_need_ = TimeNeed::kNone;
  bool has_news_ = false;
  bool is_paused_ = false;
};

}  // namespace failsim::cli
