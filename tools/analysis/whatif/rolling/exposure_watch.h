// Tries further failures at the moments of a patch night, and joins the results into intervals.
#pragma once

#include <map>
#include <vector>

#include "tools/analysis/whatif/rolling/night.h"

namespace failsim::whatif {

// The cost of trying every moment grows with the square of the groups. In a large cluster, only
// one of this many moments is tried, besides those at which a phase begins or ends.
std::size_t moments_per_trial(const ClusterState& state);

class ExposureWatch {
 public:
  ExposureWatch(const DryRun& at_rest, const Names& names, std::vector<CaseKind> kinds);

  // Call it whenever the state has changed. A moment that `must_try` is never skipped.
  void observe(const DryRun& moment, std::size_t patch, bool must_try);
  // The intervals end with the last moment that was tried.
  const std::vector<Exposure>& exposures() const { return exposures_; }

 private:
  using Key = std::pair<CaseKind, std::vector<std::string>>;
  using Failures = std::map<Key, Exposure>;

  Failures not_survived_at(DryRun moment) const;
  bool is_new(const Key& key, const Exposure& found) const;
  void extend(const Key& key, Exposure found, Time until);

  const Names& names_;
  const std::vector<CaseKind> kinds_;
  const Time began_at_;
  const std::size_t stride_;
  const Failures at_rest_;
  Failures latest_;  // at the last moment that was tried
  Time tried_at_;
  Index tried_index_;
  std::size_t skipped_ = 0;
  std::size_t patch_ = 0;
  std::map<Key, std::size_t> newest_;  // each failure's last position in `exposures_`
  std::vector<Exposure> exposures_;
};

}  // namespace failsim::whatif
