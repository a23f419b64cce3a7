// The Hyper-V settings of a node.
#include <algorithm>

#include "cluster/hardware/hardware.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

constexpr std::string_view kAuthenticationNames[] = {"CredSSP", "Kerberos"};
constexpr Enum kAuthentication{"MigrationAuthenticationType", Kind::kUint16, kRange<0, 1>,
                               word_from<0, kAuthenticationNames>};
constexpr std::string_view kPerformanceNames[] = {"TCPIP", "Compression", "SMB"};
constexpr Enum kPerformance{"VMMigrationPerformance", Kind::kUint16, kRange<0, 2>,
                            word_from<0, kPerformanceNames>};

failsim::Value setting_of_host(const Object& host, std::string_view name) {
  return host.state().property(ObjectKind::kNode, host.key, name);
}

Value chosen_or(const Object& host, std::string_view name, const std::string& usual) {
  const std::string chosen = setting_of_host(host, name).text();
  return chosen.empty() ? usual : chosen;
}

Value default_folder(const Object& host, std::string_view name) {
  return chosen_or(host, name, volume_folder(first_volume(host.state())));
}

Value performance_option(const Object& host) {
  if (setting_of_host(host, "MigrationOverSmb").number() != 0) return 2;
  return setting_of_host(host, "EnableCompression").number();
}

std::uint64_t newest_version(const Object& host) {
  const std::uint64_t highest = setting_of_host(host, "ConfigurationVersionMaximum").number();
  return std::min(highest, std::max<std::uint64_t>(
                               windows_release(host.state()).vm_version,
                               setting_of_host(host, "ConfigurationVersionMinimum").number()));
}

Value default_version(const Object& host) {
  return std::to_string(newest_version(host)) + ".0";
}

Value supported_versions(const Object& host) {
  std::vector<std::string> versions;
  for (std::uint64_t version = setting_of_host(host, "ConfigurationVersionMinimum").number();
       version <= setting_of_host(host, "ConfigurationVersionMaximum").number(); ++version) {
    versions.push_back(std::to_string(version) + ".0");
  }
  return versions;
}

constexpr Property kVmHostProperties[] = {
    {{.json = "name", .cmdlet = "ComputerName"}, kText, "The name of the node.", key_of},
    constant({.json = "domain", .cmdlet = "FullyQualifiedDomainName"}, kText, kDomain),
    constant({.json = "logical_processors", .cmdlet = "LogicalProcessorCount"}, kSint32,
             kLogicalProcessors),
    {{.json = "memory_bytes", .cmdlet = "MemoryCapacity"},
     kSint64,
     "The memory of the node.",
     node_memory},
    {{.json = "vm_path", .cmdlet = "VirtualMachinePath"},
     kText,
     "",
     [](const Object& host) { return default_folder(host, "VirtualMachinePath"); },
     "VirtualMachinePath"},
    {{.json = "disk_path", .cmdlet = "VirtualHardDiskPath"},
     kText,
     "",
     [](const Object& host) { return default_folder(host, "VirtualHardDiskPath"); },
     "VirtualHardDiskPath"},
    stored({.json = "migrates", .cmdlet = "VirtualMachineMigrationEnabled"}, kFlag,
           "EnableVirtualSystemMigration"),
    stored({.json = "storage_migrations", .cmdlet = "MaximumStorageMigrations"}, kUint32),
    stored({.json = "authentication", .cmdlet = "VirtualMachineMigrationAuthenticationType"},
           one_of(kAuthentication), "MigrationAuthenticationType"),
    {{.json = "migrations", .cmdlet = "MaximumVirtualMachineMigrations"},
     kUint32,
     "The cluster property `MaximumParallelMigrations`.",
     [](const Object& host) -> Value {
       return host.state().cluster_dword("MaximumParallelMigrations");
     }},
    {{.json = "performance", .cmdlet = "VirtualMachineMigrationPerformanceOption"},
     one_of(kPerformance),
     "It follows from the node properties `MigrationOverSmb` and `EnableCompression`.",
     performance_option},
    stored({.json = "uses_any_network", .cmdlet = "UseAnyNetworkForMigration"}, kFlag),
    stored({.json = "spans_numa_nodes", .cmdlet = "NumaSpanningEnabled"}, kFlag),
    stored({.json = "has_enhanced_sessions", .cmdlet = "EnableEnhancedSessionMode"}, kFlag),
    {{.json = "vm_versions", .cmdlet = "SupportedVmVersions"},
     many(kText),
     "The configuration versions that the node can run.",
     supported_versions},
    {{.json = "default_vm_version"},
     kText,
     "The configuration version that `New-VM` gives to a VM.",
     default_version},
    {{.json = "newest_vm_version"},
     kUint64,
     "The version of the profile's release, to which `Update-VMVersion` raises a VM.",
     [](const Object& host) -> Value { return newest_version(host); }},
    {{.json = "first_mac", .cmdlet = "MacAddressMinimum"},
     kText,
     "",
     [](const Object& host) { return chosen_or(host, "MacAddressMinimum", "00155D000000"); },
     "MacAddressMinimum"},
    {{.json = "last_mac", .cmdlet = "MacAddressMaximum"},
     kText,
     "",
     [](const Object& host) { return chosen_or(host, "MacAddressMaximum", "00155DFFFFFF"); },
     "MacAddressMaximum"},
    constant({.json = "wwnn", .cmdlet = "FibreChannelWwnn"}, kText, "C003FF0000FFFF00"),
    constant({.json = "first_wwpn", .cmdlet = "FibreChannelWwpnMinimum"}, kText,
             "C003FF0000000000"),
    constant({.json = "last_wwpn", .cmdlet = "FibreChannelWwpnMaximum"}, kText, "C003FF000000FFFF"),
    constant({.json = "has_iov", .cmdlet = "IovSupport"}, kFlag, "false"),
    constant({.json = "iov_reasons", .cmdlet = "IovSupportReasons"}, many(kText),
             "SR-IOV is not simulated."),
};
constexpr std::string_view kVmHostColumns[] = {"name", "memory_bytes", "migrates", "vm_path"};

}  // namespace

const Class kVmHost = {
    .name = "vm_host",
    .schema = "VmHost",
    .cmdlet = "VMHost",
    .help = "The Hyper-V settings of a node.",
    .list = list_as<kVmHost, kNode>,
    .properties = kVmHostProperties,
    .columns = kVmHostColumns,
    .stored = ObjectKind::kNode,
    .comparison = {.term = "Hyper-V host", .derived = "memory_bytes", .owner = key_of},
};

}  // namespace failsim::model
