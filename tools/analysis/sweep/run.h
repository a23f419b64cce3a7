// What was observed in one run of the swept command. The runner fills it in. The cases of a sweep
// and its verdicts are computed from it, without a cluster.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/sweep/end_state.h"
#include "tools/analysis/sweep/process_tree.h"
#include "tools/analysis/sweep/request.h"

namespace failsim::cli::sweep {

inline constexpr std::size_t kMostChanges = 1000;

// A line of the timeline.
struct Entry {
  std::int64_t time_ns = 0;      // since 1970
  std::uint64_t last_event = 0;  // It belongs after this event.
  std::string kind;              // "read", "change", "error" or "fault"
  std::string text;
  std::uint64_t repeats = 1;
};

// A node that a fault has killed.
struct Death {
  std::string node;
  std::uint64_t last_event = 0;  // The cluster noticed the death after this event.
};

struct Problem {
  std::string check;  // "paused"; failures are grouped by it
  std::string text;   // "HV02 is left paused, and the command exited with 0"
};

struct Run {
  ProgramEnd program;
  std::uint64_t requests = 0;
  std::vector<Request> changes;  // without retries under the same ID; at most kMostChanges + 1
  std::vector<Entry> timeline;
  std::vector<json::object> events;

  std::size_t faults_hit = 0;
  std::size_t changes_until_fault = 0;  // including the request of the last fault
  std::vector<Death> deaths;

  EndState start;
  std::optional<EndState> end;  // nothing if the cluster was left without quorum
  PropertyNames properties;     // those that were set, or read for comparison
  std::string in_progress;      // why the cluster did not come to rest; usually empty
  std::vector<Problem> failed_user_checks;
};

}  // namespace failsim::cli::sweep
