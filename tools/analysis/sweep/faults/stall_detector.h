// Notices that the swept program only repeats its requests while nothing happens in the cluster.
// The runner then stops the program as a hang, before the time limit of the whole run.
//
// A program must be able to reach a deadline of its own first, also one that counts polls. So only
// the pauses between requests count as waiting, and a stall needs many polls, however long each
// of them takes.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "tools/analysis/sweep/faults/request.h"

namespace failsim::cli::sweep {

// It does no I/O, and is not thread-safe.
class StallDetector {
 public:
  void arrived(const Request& request);
  void answered(const Request& request) { last_activity_ns_ = request.answered_ns; }

  // Returns true if the program has polled for `limit` since the last event or new request.
  bool has_stalled(std::chrono::milliseconds limit) const;

 private:
  // This has the script, the line in it, and the text of the request.
  using Key = std::tuple<std::string, std::uint64_t, std::string>;

  std::uint64_t last_event_ = 0;
  std::int64_t last_activity_ns_ = 0;
  std::set<Key> known_;        // These are the requests since the last event.
  std::set<Key> since_pause_;  // A request counts as one poll between two pauses.

  // These start again with each request that is not known.
  std::map<Key, std::size_t> polls_;
  std::size_t most_polls_ = 0;
  std::chrono::nanoseconds waited_{0};
};

}  // namespace failsim::cli::sweep
