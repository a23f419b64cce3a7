// The roles and features of Windows Server. Every node has those of a Hyper-V cluster. A script can
// install the others, which only adds a record of the class AddedFeature.

#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"

namespace failsim::model {
namespace {

struct ServerFeature {
  std::uint32_t id;
  std::uint32_t parent;
  std::string_view name;
  std::string_view display_name;
  std::string_view optional_name;
  bool is_built_in = false;
};

// The IDs below 10000 are from the documentation of Win32_ServerFeature. The others are ours.
constexpr ServerFeature kServerFeatures[] = {
    {20, 0, "Hyper-V", "Hyper-V", "Microsoft-Hyper-V", true},
    {33, 0, "Failover-Clustering", "Failover Clustering", "FailoverCluster-FullServer", true},
    {67, 0, "RSAT", "Remote Server Administration Tools", "ServerManager-Core-RSAT", true},
    {256, 67, "RSAT-Role-Tools", "Role Administration Tools", "ServerManager-Core-RSAT-Role-Tools",
     true},
    {265, 67, "RSAT-Feature-Tools", "Feature Administration Tools",
     "ServerManager-Core-RSAT-Feature-Tools", true},
    {268, 265, "RSAT-Clustering", "Failover Clustering Tools", "FailoverCluster-AdminPak", true},
    {301, 256, "RSAT-Hyper-V-Tools", "Hyper-V Management Tools", "RSAT-Hyper-V-Tools-Feature",
     true},
    {450, 301, "Hyper-V-PowerShell", "Hyper-V Module for Windows PowerShell",
     "Microsoft-Hyper-V-Management-PowerShell", true},
    {10268, 268, "RSAT-Clustering-PowerShell", "Failover Cluster Module for Windows PowerShell",
     "FailoverCluster-PowerShell", true},
    {10269, 268, "RSAT-Clustering-Mgmt", "Failover Cluster Management Tools",
     "FailoverCluster-Mgmt", true},
    {10301, 301, "Hyper-V-Tools", "Hyper-V GUI Management Tools",
     "Microsoft-Hyper-V-Management-Clients", true},
    {481, 0, "FileAndStorage-Services", "File and Storage Services", "FileAndStorage-Services",
     true},
    {6, 481, "File-Services", "File and iSCSI Services", "File-Services"},
    {255, 6, "FS-FileServer", "File Server", "CoreFileServer"},
    {434, 6, "FS-VSS-Agent", "File Server VSS Agent Service", "FileServerVSSAgent"},
    {435, 6, "FS-iSCSITarget-Server", "iSCSI Target Server", "iSCSITargetServer"},
    {436, 6, "FS-Data-Deduplication", "Data Deduplication", "Dedup-Core"},
    {2, 0, "Web-Server", "Web Server (IIS)", "IIS-WebServerRole"},
    {12, 0, "DHCP", "DHCP Server", "DHCPServer"},
    {13, 0, "DNS", "DNS Server", "DNS-Server-Full-Role"},
    {220, 0, "NET-Framework-Core", ".NET Framework 3.5 (includes .NET 2.0 and 3.0)", "NetFx3"},
    {44, 0, "Telnet-Client", "Telnet Client", "TelnetClient"},
    {57, 0, "Multipath-IO", "Multipath I/O", "MultipathIo"},
    {224, 0, "SNMP-Service", "SNMP Service", "SNMP"},
    {61, 0, "BitLocker", "BitLocker Drive Encryption", "BitLocker"},
    {296, 0, "Windows-Server-Backup", "Windows Server Backup", "WindowsServerBackup"},
    {331, 256, "RSAT-AD-PowerShell", "Active Directory module for Windows PowerShell",
     "ActiveDirectory-PowerShell"},
    {10001, 0, "Data-Center-Bridging", "Data Center Bridging", "DataCenterBridging"},
    {10002, 0, "FS-SMBBW", "SMB Bandwidth Limit", "SMBBW"},
    {10003, 0, "Storage-Replica", "Storage Replica", "Storage-Replica"},
    {10270, 268, "RSAT-Clustering-AutomationServer", "Failover Cluster Automation Server",
     "FailoverCluster-AutomationServer"},
    {10271, 268, "RSAT-Clustering-CmdInterface", "Failover Cluster Command Interface",
     "FailoverCluster-CmdInterface"}};

template <auto kMember>
Value feature_field(const Object& feature) {
  return kServerFeatures[feature.part].*kMember;
}

bool has_feature(const pb::Node& node, const Object& feature) {
  return kServerFeatures[feature.part].is_built_in ||
         records_of(*feature.snapshot, node).find("AddedFeature", feature.key).has_value();
}

Value nodes_with_feature(const Object& feature) {
  std::vector<std::string> names;
  for (const auto& [id, node] : feature.state().nodes()) {
    if (has_feature(*node, feature)) names.push_back(node->name());
  }
  return names;
}

constexpr Property kFeatureProperties[] = {
    {{.json = "name"}, kText, "The name in Server Manager.", key_of},
    {{.json = "display_name"},
     kText,
     "The name for people.",
     feature_field<&ServerFeature::display_name>},
    {{.json = "optional_name"},
     kText,
     "The name as an optional feature, which DISM uses.",
     feature_field<&ServerFeature::optional_name>},
    {{.json = "id"}, kUint32, "The ID of the feature.", feature_field<&ServerFeature::id>},
    {{.json = "parent_id"},
     kUint32,
     "The ID of the feature that it belongs to, or 0.",
     feature_field<&ServerFeature::parent>},
    {{.json = "is_built_in"},
     kFlag,
     "True if every node has the feature, and none can remove it.",
     feature_field<&ServerFeature::is_built_in>},
    {{.json = "nodes"},
     many(kText),
     "The nodes on which the feature is installed.",
     nodes_with_feature},
};
constexpr std::string_view kFeatureColumns[] = {"name", "display_name", "nodes"};

constexpr Property kInstalledFeatureProperties[] = {
    {{.wmi = "Name"}, kText, "The name for people.", feature_field<&ServerFeature::display_name>},
    {{.wmi = "ID"}, kUint32, "The ID of the feature.", feature_field<&ServerFeature::id>},
    {{.wmi = "ParentID"},
     kUint32,
     "The ID of the feature that it belongs to, or 0.",
     feature_field<&ServerFeature::parent>},
};
constexpr std::string_view kFeatureKey[] = {"ID"};

template <const Class& kType>
Objects list_features(const Snapshot& snapshot) {
  Objects features;
  for (const ServerFeature& feature : kServerFeatures) {
    features.push_back({.type = &kType,
                        .snapshot = &snapshot,
                        .key = std::string(feature.name),
                        .part = static_cast<int>(features.size())});
  }
  return features;
}

Objects list_installed_features(const Snapshot& snapshot) {
  Objects features = list_features<kInstalledFeature>(snapshot);
  std::erase_if(features, [&](const Object& one) { return !has_feature(host_of(snapshot), one); });
  return features;
}

}  // namespace

const Class kFeature = {
    .name = "feature",
    .schema = "Feature",
    .help = "A role or feature of Windows Server that a node can have.",
    .list = list_features<kFeature>,
    .properties = kFeatureProperties,
    .columns = kFeatureColumns,
    .needs_quorum = false,
    .comparison = kNotCompared,
};

const Class kInstalledFeature = {
    .help = "A role or feature of Windows Server that is installed on the node.",
    .list = list_installed_features,
    .properties = kInstalledFeatureProperties,
    .wmi = {kCimv2, "Win32_ServerFeature", kFeatureKey},
};

}  // namespace failsim::model
