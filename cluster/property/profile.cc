#include "cluster/property/profile.h"

#include <algorithm>
#include <array>

#include "cluster/base/unicode.h"

namespace failsim {
namespace {

// Isolation, quarantine and VM load balancing came with Windows Server 2016.
constexpr auto windows_defaults(std::uint32_t year) {
  const bool is_resilient = year >= 2016;
  return std::to_array<Profile::Default>({
      {"AutoBalancerMode", is_resilient ? 2U : 0U},
      {"ClusSvcRegroupPruningTimeout", 5},
      {"ClusterGroupWaitDelay", 120},
      {"DefaultBootTime", 10'000},
      {"DynamicQuorum", 1},
      {"FailoverThreshold", UINT32_MAX, ObjectKind::kGroup},
      // Older releases lack this property, and each host allows two live migrations.
      {"MaximumParallelMigrations", year >= 2022 ? 1U : 2U},
      {"QuarantineThreshold", is_resilient ? 3U : 0U},
      {"RebootTime", 180'000},
      {"ReportDeadComputers", 0},
      {"ResiliencyDefaultPeriod", is_resilient ? 240U : 0U},
      {"SameSubnetThreshold", year >= 2019 ? 20U : 10U},
      {"Speed", 200, ObjectKind::kVolume},
  });
}

template <std::uint32_t kYear>
constexpr auto kWindowsDefaults = windows_defaults(kYear);

constexpr Profile kProfiles[] = {{kFastProfile, {}, 2022},
                                 {"2012R2", kWindowsDefaults<2012>, 2012},
                                 {"2016", kWindowsDefaults<2016>, 2016},
                                 {"2019", kWindowsDefaults<2019>, 2019},
                                 {"2022", kWindowsDefaults<2022>, 2022},
                                 {"2025", kWindowsDefaults<2025>, 2025}};

}  // namespace

std::span<const Profile> profiles() {
  return kProfiles;
}

const Profile& newest_profile() {
  return profiles().back();
}

const Profile* find_profile(std::string_view name) {
  std::string typed = folded(name);
  std::erase(typed, ' ');
  const Profile* const found = std::ranges::find(
      kProfiles, typed, [](const Profile& profile) { return folded(profile.name); });
  return found == std::end(kProfiles) ? nullptr : found;
}

std::string profile_names() {
  std::string names;
  for (const Profile& profile : kProfiles) {
    if (!names.empty()) names += &profile == &profiles().back() ? " or " : ", ";
    names += profile.name;
  }
  return names;
}

}  // namespace failsim
