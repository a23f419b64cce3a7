// Selects the steps and events that are printed with a failed run.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "cluster/proto/state.pb.h"
#include "tools/scenario/scenario.h"

namespace failsim::scenario {

inline constexpr std::size_t kLeadUpLines = 12;

class LeadUp {
 public:
  // Times count from the first step. An effect other than an action, a fault or a heal is ignored.
  void add(Duration at, const Effect& effect);
  void add(Duration at, const pb::EventRecord& event, const ClusterNames& names);
  // Returns the last kLeadUpLines entries up to this time, oldest first.
  std::vector<std::string> until(Duration failed_at) const;

 private:
  struct Entry {
    Duration at = 0;
    std::string text;
  };

  std::vector<Entry> entries_;
};

}  // namespace failsim::scenario
