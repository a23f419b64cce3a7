// Records which nodes report that storage does not answer them (state/storage_silence.h).
//
// A node repeats its report at every heartbeat. A report that is not repeated expires, because its
// node may be frozen or cut off, and storage may have recovered meanwhile.
#pragma once

#include <cstdint>
#include <map>

#include "cluster/leader/decision.h"

namespace failsim {

inline constexpr Duration kSilenceReportLasts = 10 * kSecond;  // or three heartbeats, if longer

class SilenceWatch {
 public:
  void elected() { reports_.clear(); }
  void report(NodeId from, Incarnation incarnation, std::int64_t silent_ns) {
    reports_[from] = {incarnation, silent_ns};
    has_news_ = true;
  }
  void decide(Decision& decision, bool is_tick);

 private:
  struct Report {
    Incarnation incarnation = 0;
    std::int64_t silent_ns = 0;
    Time arrived_by = kNever;  // The next decision sets it.
  };

  std::map<NodeId, Report> reports_;
  bool has_news_ = false;
};

}  // namespace failsim
