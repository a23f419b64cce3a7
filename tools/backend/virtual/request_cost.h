// Decides how much virtual time a program's request takes to arrive at a cluster in lockstep.
//
// Only this cost makes time pass for a program that polls without a pause. It grows while the
// program repeats its requests, so that an hour takes 16,000 requests instead of 360,000. A pause
// resets it, because a loop that counts its sleeps must not reach its deadline any later.
#pragma once

#include <algorithm>
#include <set>
#include <string>

#include "cluster/base/time.h"
#include "tools/backend/client/lockstep_protocol.h"

namespace failsim::cli {

class RequestCost {
 public:
  // `request` has the method, the target and the body. The cost stays well below `time_limit`.
  Duration of_next(const std::string& request, Time now, Duration time_limit) {
    if (now != responded_at_ || known_.size() == kMostKnown) known_.clear();
    const bool is_new = known_.insert(std::hash<std::string>()(request)).second;
    grown_ = is_new ? 0 : std::min(grown_ + kGrowth, kHighest);
    return std::max<Duration>(lockstep::kRequestCostNs, std::min(grown_, time_limit / 4));
  }
  void note_response(Time now) { responded_at_ = now; }

 private:
  static constexpr Duration kGrowth = 100 * kMicrosecond;
  static constexpr Duration kHighest = 250 * kMillisecond;  // Usual timeouts are much longer.
  static constexpr std::size_t kMostKnown = 100'000;

  std::set<std::size_t> known_;  // These are the hashes of the requests since the last pause.
  Time responded_at_ = kNever;
  Duration grown_ = 0;
};

}  // namespace failsim::cli
