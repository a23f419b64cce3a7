// What is wrong with a disk: any number of rules, each taken away by its own number.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "cluster/base/random.h"
#include "cluster/base/time.h"
#include "cluster/fault/kind.h"
#include "tools/backend/simulation/postponed.h"

namespace failsim::sim {

struct StorageRule {
  fault::Effect does = fault::Effect::kStall;  // or kSlowSyncs, kFailWrites
  Duration delay_min = 0;                      // slow: a sync takes so much longer
  Duration delay_max = 0;                      // the shorter if smaller
  std::string error = {};                      // fail: what the writes fail with
  std::uint64_t bytes_left = 0;                // fail: what still succeeds
};

class StorageRules {
 public:
  using Id = Postponed::RuleId;

  Id add(StorageRule rule) {
    rules_.emplace(++last_, std::move(rule));
    return last_;
  }
  void remove(Id id) { rules_.erase(id); }

  bool is_stalled() const { return has(fault::Effect::kStall); }
  bool is_failing() const { return has(fault::Effect::kFailWrites); }

  // To one sync. Draws only when something is slow.
  Postponed::Added added(Random& random) const {
    Postponed::Added added;
    for (const auto& [id, rule] : rules_) {
      if (rule.does != fault::Effect::kSlowSyncs) continue;
      const Duration longest = std::max(rule.delay_max, rule.delay_min);
      added.emplace_back(id, random.duration(rule.delay_min, longest + 1));
    }
    return added;
  }

  // So many bytes are to be written: the error if they no longer go.
  std::optional<std::string> take(std::uint64_t bytes) {
    std::optional<std::string> error;
    for (auto& [id, rule] : rules_) {
      if (rule.does != fault::Effect::kFailWrites) continue;
      if (rule.bytes_left < bytes) error = rule.error;
      rule.bytes_left -= std::min(rule.bytes_left, bytes);
    }
    return error;
  }

 private:
  bool has(fault::Effect does) const {
    return std::any_of(rules_.begin(), rules_.end(),
                       [does](const auto& entry) { return entry.second.does == does; });
  }

  std::map<Id, StorageRule> rules_;
  Id last_ = 0;
};

}  // namespace failsim::sim
