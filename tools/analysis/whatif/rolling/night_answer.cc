#include "tools/analysis/whatif/rolling/night_answer.h"

#include <algorithm>

#include "cluster/property/profile.h"
#include "tools/analysis/whatif/phrases.h"
#include "tools/analysis/whatif/rolling/exposure_watch.h"

namespace failsim::whatif {

Duration usual_reboot_time(const ClusterState& state) {
  constexpr std::string_view kProperty = "RebootTime";
  const std::uint32_t own = state.cluster_dword(kProperty);
  const auto of_windows =
      std::ranges::find(newest_profile().defaults, kProperty, &Profile::Default::property);
  return kMillisecond * (own != 0 ? own : of_windows->value);
}

std::vector<Assumption> assumptions_about_night(const ClusterState& state, Duration reboot_time) {
  const std::uint32_t parallel = state.cluster_dword("MaximumParallelMigrations");
  const std::size_t stride = moments_per_trial(state);
  return {
      {"reboot_ms", reboot_time / kMillisecond,
       "A node takes " + about(reboot_time) +
           " to install its updates and reboot (--reboot-time)."},
      {"failback", "immediate",
       "Each node is resumed with immediate failback. The next drain waits for the failback and "
       "for any repair."},
      {"parallel_migrations", parallel,
       "A node migrates VMs " + std::to_string(parallel) +
           " at a time (MaximumParallelMigrations). A blackout is an interruption only if the "
           "migration does not converge."},
      {"moments_per_trial", stride,
       "One more failure is tried after " +
           (stride == 1 ? "every step" : "every " + std::to_string(stride) + " steps") +
           " of each phase. A drained node takes no VMs after that failure."}};
}

Requirement requirement_during(const Night& night, const std::vector<CaseKind>& kinds) {
  Requirement requirement{{kinds, std::nullopt}, {}, true};
  for (const Exposure& one : night.exposures) {
    const auto is_same = [&one](const Case& known) { return known.is_like(one.failure); };
    if (std::ranges::count(kinds, one.failure.kind) == 0 ||
        std::ranges::any_of(requirement.failed, is_same))
      continue;
    requirement.failed.push_back(one.failure);
  }
  return requirement;
}

}  // namespace failsim::whatif
