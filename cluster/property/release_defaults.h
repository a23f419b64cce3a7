// The defaults of a Windows Server release that also apply in the profile `fast`.
#pragma once

#include <cstdint>
#include <limits>
#include <string_view>

#include "cluster/property/resource_types.h"

namespace failsim {

struct ReleaseDefault {
  static constexpr std::uint32_t kNoEnd = std::numeric_limits<std::uint32_t>::max();

  std::string_view property;  // This is a property of the cluster or of resources.
  std::uint32_t value;
  std::uint32_t last_year = kNoEnd;     // Later releases have another default.
  std::string_view resource_type = {};  // If it is empty, the row applies to every object.
};

// The first row that applies counts.
inline constexpr ReleaseDefault kReleaseDefaults[] = {
    {"BlockCacheSize", 0, 2016},
    {"ClusSvcHangTimeout", 60, 2012},
    {"EnableNetBIOS", 2, 2012},
    {"EnableNetBIOS", 0},
    {"HangRecoveryAction", 3, 2012},
    {"IsAlivePollInterval", 0xFFFFFFFF},
    {"RestartThreshold", 1, ReleaseDefault::kNoEnd, kPhysicalDisk},
    {"UseClientAccessNetworksForSharedVolumes", 0, 2012},
};

// Returns null if the release has the default of the property table.
constexpr const ReleaseDefault* find_release_default(std::string_view property, std::uint32_t year,
                                                     std::string_view resource_type) {
  for (const ReleaseDefault& row : kReleaseDefaults) {
    const bool has_type = row.resource_type.empty() || row.resource_type == resource_type;
    if (row.property == property && year <= row.last_year && has_type) return &row;
  }
  return nullptr;
}

}  // namespace failsim
