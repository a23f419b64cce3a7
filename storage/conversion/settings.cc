#include "storage/conversion/settings.h"

#include <algorithm>
#include <string>

#include "cluster/base/unicode.h"
#include "cluster/property/profile.h"
#include "cluster/state/row_key.h"

namespace failsim::conversion {
namespace {

constexpr std::string_view kRealistic = "Realistic";
constexpr std::string_view kProfile = "Profile";
constexpr std::string_view kDropped[] = {
    kRealistic,
    "ClusterNewVms",
    "EndVmsWithoutQuorum",
    "EvictionProtectsRoles",
    "HardwareNeedsHost",
    "LocalFilesPinVms",
    "MigrateLikeWindows",
    "PauseIsolatedVms",
    "PauseVmsWithoutStorage",
    "RestartAlwaysWaits",
    "S2DStrictMaintenance",
    "ScriptsOutliveComputer",
    "SeparateClusterService",
    "SeparateVmConfiguration",
    "ShutdownProtectsQuorum",
    "StartFindsMemory",
    "ValuesLikeWindows",
    "WindowsErrorRecords",
    "WindowsEventData",
};

bool is_on(const std::string& value) {
  return value != encode_value(Value::dword(0)).value();
}

std::string newest_profile_value() {
  return encode_value(Value::sz(std::string(newest_profile().name))).take();
}

}  // namespace

bool is_dropped_property(std::string_view name) {
  return std::ranges::count(kDropped, folded(name),
                            [](std::string_view one) { return folded(one); }) != 0;
}

bool chooses_newest_profile(std::string_view name, bool is_on) {
  return is_on && folded(name) == folded(kRealistic);
}

pb::Bootstrap converted_bootstrap(pb::Bootstrap bootstrap) {
  const auto older = bootstrap.properties();
  const bool has_profile = std::ranges::count(older, kProfile, &pb::Bootstrap::Property::name) != 0;
  bootstrap.clear_properties();
  for (const pb::Bootstrap::Property& property : older) {
    if (!is_dropped_property(property.name())) {
      *bootstrap.add_properties() = property;
    } else if (!has_profile && chooses_newest_profile(property.name(), is_on(property.value()))) {
      pb::Bootstrap::Property& profile = *bootstrap.add_properties();
      profile.set_name(std::string(kProfile));
      profile.set_value(newest_profile_value());
    }
  }
  return bootstrap;
}

std::vector<RowChange> converted_settings(std::vector<RowChange> rows) {
  const auto row_of = [&rows](std::string_view name) {
    return std::ranges::find(rows, property_key(ObjectKind::kCluster, "", name), &RowChange::key);
  };
  const auto realistic = row_of(kRealistic);
  if (realistic != rows.end() && is_on(realistic->value.value_or("")) &&
      row_of(kProfile) == rows.end())
    *realistic = {property_key(ObjectKind::kCluster, "", kProfile), newest_profile_value()};
  for (const std::string_view name : kDropped) {
    if (const auto row = row_of(name); row != rows.end()) rows.erase(row);
  }
  return rows;
}

}  // namespace failsim::conversion
