// Finds the polling and retry loops of the swept program among its requests. The recorder shows it
// every request, and judge/deadlines.h compares the loops with the faults.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

class WaitTracker {
 public:
  // The loops that last for kLongWait or more are added to `long_waits`.
  explicit WaitTracker(std::vector<LongWait>& long_waits) : long_waits_(long_waits) {}

  void follow(const Request& request);

 private:
  using Place = std::tuple<std::string, std::uint64_t, std::string>;
  struct Loop {
    std::int64_t from_ns = 0;
    std::int64_t last_ns = 0;
    std::string last_process = {};
    std::optional<std::size_t> index = {};  // This is its place among the long waits.
  };

  bool is_from_blocking_cmdlet(const Request& read, const Place& place) const;

  std::vector<LongWait>& long_waits_;
  std::set<std::string> known_actions_;
  std::set<Place> places_of_actions_;
  std::map<std::pair<Place, std::string>, Loop> loops_;
};

}  // namespace failsim::cli::sweep
