#include "tools/check/invariants/trouble.h"

#include <algorithm>
#include <limits>

#include "cluster/base/time.h"
#include "tools/check/invariants/policy.h"

namespace failsim::invariants {

void Troubles::quarantined(const std::string& node, std::uint64_t seconds, std::int64_t wall_time,
                           Findings& findings) {
  constexpr std::uint64_t kUntilCleared = 0xFFFFFFFF;
  findings.evaluated("S32");
  std::erase_if(quarantined_until_,
                [&](const auto& entry) { return entry.second <= wall_time + kClocksApart; });
  if (quarantined_until_.size() >= std::max<std::size_t>(1, nodes_ / 4)) {
    findings.add("S32", node + " is quarantined, but " + std::to_string(quarantined_until_.size()) +
                            " of " + std::to_string(nodes_) + " nodes are already quarantined");
  }
  quarantined_until_[node] = seconds == kUntilCleared
                                 ? std::numeric_limits<std::int64_t>::max()
                                 : wall_time + static_cast<std::int64_t>(seconds) * kSecond;
}

void Troubles::is_up(const std::string& node, std::int64_t wall_time, Findings& findings) {
  const auto found = quarantined_until_.find(node);
  if (found == quarantined_until_.end()) return;
  if (wall_time + kClocksApart < found->second) {
    findings.add("S32", node + " is Up while it is quarantined");
  }
  quarantined_until_.erase(found);
}

void Troubles::failed_over(const std::string& group, const std::string& from,
                           Findings& findings) const {
  findings.evaluated("S33");
  const auto owned = owned_at_.find(group);
  const auto joined = joined_at_.find(from);
  const bool is_left_behind =
      owned != owned_at_.end() && joined != joined_at_.end() && owned->second < joined->second;
  if (!isolated_.contains(from) || is_left_behind) return;
  findings.add("S33", group + " is taken from " + from + ", which is isolated");
}

}  // namespace failsim::invariants
