#include "tools/analysis/sweep/faults/wait_tracker.h"

#include <chrono>

namespace failsim::cli::sweep {

void WaitTracker::follow(const Request& request) {
  using std::chrono::nanoseconds;
  constexpr std::chrono::minutes kLongestPause{15};
  constexpr std::size_t kMostLoops = 20'000;
  if (request.is_nested) return;
  const Place place{request.origin.script, request.origin.line, request.origin.cmdlet};
  if (request.is_action()) {
    places_of_actions_.insert(place);
    // A program that does something new has left its loops.
    if (known_actions_.insert(request.line).second) loops_.clear();
  } else if (!request.is_read || is_from_blocking_cmdlet(request, place)) {
    return;
  }
  if (loops_.size() == kMostLoops) loops_.clear();

  const auto [entry, is_new] = loops_.try_emplace({place, request.line});
  Loop& loop = entry->second;
  // A command such as `failsim wait` polls by itself, so each process counts once.
  if (!request.process.empty() && request.process == loop.last_process) return;
  if (is_new || nanoseconds(request.time_ns - loop.last_ns) >= kLongestPause)
    loop = {.from_ns = request.time_ns};
  loop.last_ns = request.time_ns;
  loop.last_process = request.process;
  if (nanoseconds(loop.last_ns - loop.from_ns) < kLongWait) return;
  if (!loop.index) {
    loop.index = long_waits_.size();
    long_waits_.push_back({.request = request, .from_ns = loop.from_ns});
  }
  long_waits_[*loop.index].until_ns = loop.last_ns;
}

// A cmdlet that reports no origin, as over WinRM, is given the benefit of the doubt.
bool WaitTracker::is_from_blocking_cmdlet(const Request& read, const Place& place) const {
  if (read.origin == Origin()) return !read.is_direct && read.command.empty();
  return places_of_actions_.contains(place) || read.origin.cmdlet.starts_with("Wait-");
}

}  // namespace failsim::cli::sweep
