// The profiles: named sets of default values, chosen with the cluster property `Profile`.
//
// The defaults in the property table are those of the profile `fast`, which fails over within
// seconds. Every other profile has the defaults and the times of one Windows Server release. The
// rules are the same in all of them.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "cluster/property/property_table.h"

namespace failsim {

inline constexpr std::string_view kFastProfile = "fast";

struct Profile {
  struct Default {
    std::string_view property;
    std::uint32_t value;
    ObjectKind kind = ObjectKind::kCluster;
  };

  bool is_windows() const { return name != kFastProfile; }

  std::string_view name;
  std::span<const Default> defaults;  // those that differ from the property table
  std::uint32_t year;                 // The nodes report the release of this year.
};

std::span<const Profile> profiles();
// `--realistic` is a name for this profile.
const Profile& newest_profile();
// Ignores letter case and spaces. Returns null if there is no such profile.
const Profile* find_profile(std::string_view name);
// Returns "fast, 2012R2, ... or 2025".
std::string profile_names();

}  // namespace failsim
