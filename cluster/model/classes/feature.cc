// The roles and features of Windows Server that every node has installed.
#include "cluster/model/classes.h"

namespace failsim::model {
namespace {

struct InstalledFeature {
  std::uint32_t id;
  std::uint32_t parent;
  std::string_view name;
  std::string_view display_name;
  std::string_view optional_name;
};

// The documentation of Win32_ServerFeature lists every ID but the last.
constexpr InstalledFeature kInstalledFeatures[] = {
    {20, 0, "Hyper-V", "Hyper-V", "Microsoft-Hyper-V"},
    {33, 0, "Failover-Clustering", "Failover Clustering", "FailoverCluster-FullServer"},
    {67, 0, "RSAT", "Remote Server Administration Tools", "ServerManager-Core-RSAT"},
    {256, 67, "RSAT-Role-Tools", "Role Administration Tools", "ServerManager-Core-RSAT-Role-Tools"},
    {265, 67, "RSAT-Feature-Tools", "Feature Administration Tools",
     "ServerManager-Core-RSAT-Feature-Tools"},
    {268, 265, "RSAT-Clustering", "Failover Clustering Tools", "FailoverCluster-AdminPak"},
    {301, 256, "RSAT-Hyper-V-Tools", "Hyper-V Management Tools", "RSAT-Hyper-V-Tools-Feature"},
    {450, 301, "Hyper-V-PowerShell", "Hyper-V Module for Windows PowerShell",
     "Microsoft-Hyper-V-Management-PowerShell"},
    {10268, 268, "RSAT-Clustering-PowerShell", "Failover Cluster Module for Windows PowerShell",
     "FailoverCluster-PowerShell"}};

template <auto kMember>
Value feature_field(const Object& feature) {
  return kInstalledFeatures[feature.part].*kMember;
}

constexpr Property kFeatureProperties[] = {
    {{.json = "name"}, kText, "The name in Server Manager.", key_of},
    {{.json = "display_name", .wmi = "Name"},
     kText,
     "The name for people.",
     feature_field<&InstalledFeature::display_name>},
    {{.json = "optional_name"},
     kText,
     "The name as an optional feature, which DISM uses.",
     feature_field<&InstalledFeature::optional_name>},
    {{.json = "id", .wmi = "ID"},
     kUint32,
     "The ID of the feature.",
     feature_field<&InstalledFeature::id>},
    {{.json = "parent_id", .wmi = "ParentID"},
     kUint32,
     "The ID of the feature that it belongs to, or 0.",
     feature_field<&InstalledFeature::parent>},
};
constexpr std::string_view kFeatureColumns[] = {"name", "display_name"};
constexpr std::string_view kFeatureKey[] = {"ID"};

Objects list_features(const Snapshot& snapshot) {
  Objects features;
  for (const InstalledFeature& feature : kInstalledFeatures) {
    features.push_back({.type = &kFeature,
                        .snapshot = &snapshot,
                        .key = std::string(feature.name),
                        .part = static_cast<int>(features.size())});
  }
  return features;
}

}  // namespace

const Class kFeature = {
    .name = "feature",
    .schema = "Feature",
    .help = "An installed role or feature of Windows Server. Every node has the same ones.",
    .list = list_features,
    .properties = kFeatureProperties,
    .columns = kFeatureColumns,
    .wmi = {kCimv2, "Win32_ServerFeature", kFeatureKey},
};

}  // namespace failsim::model
