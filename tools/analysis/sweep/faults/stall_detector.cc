#include "tools/analysis/sweep/faults/stall_detector.h"

#include <algorithm>
#include <utility>

namespace failsim::cli::sweep {
namespace {

// A shorter gap may be only the time that a request takes to arrive.
constexpr std::chrono::milliseconds kShortestPollingPause{500};
// An hour has 720 pauses of 5 s.
constexpr std::size_t kFewestStalledPolls = 750;
constexpr std::size_t kMostKnownRequests = 20'000;

}  // namespace

void StallDetector::arrived(const Request& request) {
  const std::chrono::nanoseconds gap(request.time_ns -
                                     std::exchange(last_activity_ns_, request.time_ns));
  if (gap >= kShortestPollingPause) {
    waited_ += gap;
    since_pause_.clear();
  }
  if (std::exchange(last_event_, request.last_event) != request.last_event ||
      known_.size() == kMostKnownRequests) {
    known_.clear();
    since_pause_.clear();
  }
  const Key key{request.origin.script, request.origin.line, request.line};
  if (known_.insert(key).second) {
    polls_.clear();
    most_polls_ = 0;
    waited_ = {};
  }
  if (since_pause_.insert(key).second) most_polls_ = std::max(most_polls_, ++polls_[key]);
}

bool StallDetector::has_stalled(std::chrono::milliseconds limit) const {
  return waited_ >= limit && most_polls_ >= kFewestStalledPolls;
}

}  // namespace failsim::cli::sweep
