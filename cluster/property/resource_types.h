// The types of cluster resources. A type decides only which private properties a resource has
// (rows/resource.h). Apart from the two resources of a VM and the witness, all resources are
// simulated alike.
#pragma once

#include <string_view>

namespace failsim {

inline constexpr std::string_view kGenericApplication = "Generic Application";
inline constexpr std::string_view kGenericService = "Generic Service";
inline constexpr std::string_view kGenericScript = "Generic Script";
inline constexpr std::string_view kDistributedNetworkName = "Distributed Network Name";
inline constexpr std::string_view kIpAddress = "IP Address";
inline constexpr std::string_view kNetworkName = "Network Name";
inline constexpr std::string_view kPhysicalDisk = "Physical Disk";
inline constexpr std::string_view kFileShareWitness = "File Share Witness";
inline constexpr std::string_view kCloudWitness = "Cloud Witness";
inline constexpr std::string_view kVmType = "Virtual Machine";
inline constexpr std::string_view kConfigurationType = "Virtual Machine Configuration";

// The types that a client can add a resource of.
inline constexpr std::string_view kAddableTypes[] = {kGenericApplication, kGenericService,
                                                     kIpAddress, kNetworkName, kPhysicalDisk};
// These can be added too, as can the types that a client has registered.
inline constexpr std::string_view kRoleTypes[] = {
    kGenericScript,          kDistributedNetworkName, "File Server",
    "Scale Out File Server", "iSCSI Target Server",   "Distributed Transaction Coordinator"};
// Only the cluster creates resources of these types.
inline constexpr std::string_view kReservedTypes[] = {kFileShareWitness, kCloudWitness, kVmType,
                                                      kConfigurationType};

}  // namespace failsim
