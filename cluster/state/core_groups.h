// The two groups that every cluster has: the Cluster Group, which contains the cluster's name and
// IP address, and Available Storage.
//
// Requests treat them as any group without a VM. However, they are not workload: they do not count
// in placement, drains, evictions or exports, and ClusterState::groups() leaves them out. The
// planner does not move them either; see cluster/apply/core_groups.h.
#pragma once

#include <algorithm>
#include <string_view>

namespace failsim {

inline constexpr std::string_view kClusterGroup = "Cluster Group";
inline constexpr std::string_view kAvailableStorage = "Available Storage";
inline constexpr std::string_view kClusterIpAddress = "Cluster IP Address";
inline constexpr std::string_view kClusterName = "Cluster Name";
// The resource of a disk witness. The other witnesses are named after their resource types.
inline constexpr std::string_view kWitnessDisk = "Cluster Disk 1";

inline constexpr std::string_view kCoreGroups[] = {kAvailableStorage, kClusterGroup};
inline constexpr std::string_view kCoreResources[] = {kClusterIpAddress, kClusterName};

// The Cluster Group also has these resources from Windows Server 2016 on.
struct ServiceResource {
  std::string_view name;
  std::string_view type;
};
inline constexpr ServiceResource kServiceResources[] = {
    {"Storage Qos Resource", "Storage QoS Policy Manager"},
    {"Virtual Machine Cluster WMI", "Virtual Machine Cluster WMI"}};

// Returns true for the object of an event, such as "group/Cluster Group", if it is a core object.
inline bool is_core_object(std::string_view object) {
  const std::string_view name = object.substr(object.find('/') + 1);
  return (object.starts_with("group/") && std::ranges::count(kCoreGroups, name) != 0) ||
         (object.starts_with("resource/") &&
          (std::ranges::count(kCoreResources, name) != 0 ||
           std::ranges::count(kServiceResources, name, &ServiceResource::name) != 0));
}

}  // namespace failsim
