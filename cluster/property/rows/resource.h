// The properties of resources, sorted by name.
#pragma once

#include "cluster/property/row_makers.h"

namespace failsim::property_rows {

// The documentation of the resource type does not list these private properties of an IP address.
constexpr PropertySpec probe_setting(std::string_view name, std::int64_t maximum,
                                     std::string_view unit, std::string_view description) {
  PropertySpec spec = private_number({kIpAddress}, name, maximum, 0, unit, description);
  spec.source = "Public scripts that configure a load balancer for a cluster";
  return spec;
}

// A resource reports these private properties (cluster/state/resource_defaults.h).
constexpr PropertySpec reported_text(std::string_view type, std::string_view name,
                                     std::string_view description) {
  return read_only(private_text({type}, name, description));
}

constexpr PropertySpec reported_number(std::string_view type, std::string_view name,
                                       std::string_view unit, std::string_view description) {
  return read_only(private_number({type}, name, kMax, 0, unit, description));
}

constexpr PropertySpec kResourceRows[] = {
    private_text({kCloudWitness}, "AccountName", "The name of the storage account."),
    private_text({kIpAddress}, "Address", "The IPv4 address."),
    private_text({kNetworkName}, "Aliases", "Further names, separated by commas."),
    private_text({kGenericApplication}, "CommandLine", "The command that starts the application."),
    reported_text(kNetworkName, "CreatingDC",
                  "The domain controller that is shown as the creator of the name's account."),
    script_list(kResource, "CryptoCheckpoints",
                "The cryptographic key checkpoints, each as its type, provider and key with "
                "backslashes between them.",
                "Add-ClusterCheckpoint (FailoverClusters)"),
    private_text({kGenericApplication}, "CurrentDirectory",
                 "The working directory of the application."),
    number(
        kResource, "DeadlockTimeout", kRW, 1000, kMax, 300'000, "ms",
        "How long the cluster waits for an unresponsive resource before it marks the resource as "
        "failed.",
        "Resource common properties (MsCS). The default matches Windows Server.", Effect::kInForce),
    text(kResource, "Description", Format::kSz, kRW, kTextLength,
         "A free-form description of the resource.", kResourcePage, Effect::kInForce),
    reported_text(kIpAddress, "DhcpAddress",
                  "The leased address. It is 0.0.0.0, because there is no DHCP server."),
    reported_text(kIpAddress, "DhcpServer",
                  "The DHCP server. The value 255.255.255.255 means none."),
    reported_text(kIpAddress, "DhcpSubnetMask",
                  "The leased subnet mask. Without a lease, it is 255.0.0.0."),
    private_text({kPhysicalDisk}, "DiskIdGuid", "The GUID of the disk."),
    disk_layout(kResource),
    private_number({kPhysicalDisk}, "DiskRunChkDsk", 6, 0, "code",
                   "How the file system is checked before the disk is mounted."),
    private_number({kPhysicalDisk}, "DiskSize", kMax, 102'400, "MB",
                   "The size of the disk. This property is specific to failsim."),
    private_text({kNetworkName, kDistributedNetworkName}, "DnsName",
                 "The name in DNS, without the domain."),
    read_only(private_text({kNetworkName, kDistributedNetworkName}, "DnsSuffix",
                           "The domain of the name.")),
    private_number({kIpAddress}, "EnableDhcp", 1, 0, "switch",
                   "If 1, the address comes from DHCP."),
    private_number({kIpAddress}, "EnableNetBIOS", 2, 1, "code",
                   "NetBIOS on the address: 0 off, 1 on, 2 as set for the adapter."),
    private_text({kCloudWitness}, "EndpointInfo", "The endpoint of the storage service."),
    text(kResource, "FailingNodes", Format::kMultiSz, kRW, kTextLength,
         "The nodes on which the simulated resource fails to come online.", kOwn, Effect::kInForce),
    private_number({kNetworkName}, "HostRecordTTL", kMax, 1200, "s",
                   "The time to live of the DNS records of the name."),
    number(kResource, "IsAliveAnswer", kRW, 0, 2, 0, "code",
           "The simulated result of the IsAlive check: 0 healthy, 1 failed, 2 no response.", kOwn,
           Effect::kInForce),
    number(kResource, "IsAlivePollInterval", kRW, 10, kMax, 60'000, "ms",
           "The interval between IsAlive (thorough) health checks. The "
           "value 4294967295 selects the resource type's default of 60000 ms.",
           kResourcePage, Effect::kInForce),
    reported_number(
        kNetworkName, "LastDNSUpdateTime", kUnixTime,
        "The latest daily DNS registration, at midnight UTC, or 0 unless the name is online."),
    reported_number(kIpAddress, "LeaseExpiresTime", kUnixTime,
                    "The end of the DHCP lease. The value 0 means that there is no lease."),
    reported_number(kIpAddress, "LeaseObtainedTime", kUnixTime,
                    "The start of the DHCP lease. The value 0 means that there is no lease."),
    number(kResource, "LooksAliveAnswer", kRW, 0, 2, 0, "code",
           "The simulated result of the LooksAlive check: 0 healthy, 1 suspect (IsAlive runs "
           "immediately), 2 no response.",
           kOwn, Effect::kInForce),
    number(kResource, "LooksAlivePollInterval", kRW, 10, kMax, kMax, "ms",
           "The interval between LooksAlive (basic) health checks. The value 4294967295 selects "
           "the resource type's default of 5000 ms.",
           kResourcePage, Effect::kInForce),
    in_force(private_number({kPhysicalDisk}, "MaintenanceMode", 1, 0, "switch",
                            "If 1, the health checks of the disk are suspended.")),
    text(kResource, "Name", Format::kSz, kRO, kNameLength, "The name of the resource.",
         kResourcePage),
    on_windows(
        "Name",
        private_text(
            {kNetworkName}, "NetBiosName",
            "The NetBIOS name. WMI and `Get-ClusterParameter` call this property `Name`. The value "
            "in the resource `Cluster Name` is the name of the cluster in PowerShell and WMI.")),
    in_force(private_text(
        {kIpAddress}, "Network",
        "The cluster network that the address is on. The resource fails with its node's interface "
        "there. The default is the first network that is open to clients.")),
    reported_text(kNetworkName, "ObjectGUID",
                  "The GUID of the name's account, which is derived from `DnsName`."),
    number(kResource, "OfflineTime", kRW, 0, kMax, 0, "ms",
           "How long the resource takes to go offline.", kOwn, Effect::kInForce),
    number(kResource, "OnlineAnswer", kRW, 0, 2, 0, "code",
           "The simulated result of bringing the resource online: 0 success, 1 failure, 2 no "
           "response.",
           kOwn, Effect::kInForce),
    number(kResource, "OnlineTime", kRW, 0, kMax, 0, "ms",
           "How long the resource takes to come online.", kOwn, Effect::kInForce),
    private_number({kIpAddress}, "OverrideAddressMatch", 1, 0, "switch",
                   "If 1, the address may be outside the subnet of its network."),
    number(kResource, "PendingTimeout", kRW, 10, kMax, 180'000, "ms",
           "The time limit for the resource to come online or go offline.", kResourcePage,
           Effect::kInForce),
    number(kResource, "PersistentState", kRW, 0, 1, 0, "switch",
           "The state that an administrator last requested: 1 online, 0 offline.", kResourcePage,
           Effect::kInForce),
    in_force(text(kResource, "PossibleOwners", Format::kMultiSz, kRW, kTextLength,
                  "The nodes on which the resource may run; empty for all nodes. A group "
                  "runs only on nodes that all of its resources allow.",
                  "The function `AddClusterResourceNode`")),
    probe_setting("ProbeFailureThreshold", kMax, "probes",
                  "How many probes of a load balancer may be missed before the address fails."),
    probe_setting("ProbePort", 65'535, "port",
                  "The port on which a load balancer probes the address, or 0 for none."),
    private_number({kNetworkName}, "PublishPTRRecords", 1, 0, "switch",
                   "If 1, reverse DNS records are published too."),
    private_number({kNetworkName}, "RegisterAllProvidersIP", 1, 0, "switch",
                   "If 1, offline addresses that the name depends on are registered in DNS too."),
    script_list(kResource, "RegistryCheckpoints", "The registry keys that move with the resource.",
                "Add-ClusterCheckpoint (FailoverClusters)"),
    private_number({kNetworkName}, "RemapPipeNames", 1, 0, "switch",
                   "If 1, named pipes are remapped to the network name."),
    number(kResource, "RestartAction", kRW, 0, 2, 2, "code",
           "What happens after the resource fails. With the value 0, the resource stays Failed. "
           "With the value 1, the resource restarts on the same node. With the value 2, the "
           "resource restarts until `RestartThreshold` is reached, and then its group fails over.",
           kResourcePage, Effect::kInForce),
    number(kResource, "RestartDelay", kRW, 0, kMax, 500, "ms",
           "How long the cluster waits before it restarts a failed resource.",
           "Resource common properties (MsCS). The property is documented as read-only, but is "
           "writable in Windows Server.",
           Effect::kInForce),
    number(kResource, "RestartPeriod", kRW, 0, kMax, 900'000, "ms",
           "The period over which restarts are counted toward `RestartThreshold`.", kResourcePage,
           Effect::kInForce),
    number(kResource, "RestartThreshold", kRW, 0, kMax, 3, "restarts",
           "The maximum number of restarts on one node within `RestartPeriod`.", kResourcePage,
           Effect::kInForce),
    number(
        kResource, "RetryPeriodOnFailure", kRW, 0, kMax, 3'600'000, "ms",
        "How long the cluster waits before it retries a resource that stayed in the state "
        "Failed. The value 4294967295 means that the cluster never retries. In the profile `fast`, "
        "the default for a VM is 0, which has a meaning of its own: the VM keeps restarting if it "
        "has failed on every node, waits for `FailoverPeriod` at its failover limit, and is "
        "otherwise retried after an hour.",
        kResourcePage, Effect::kInForce),
    private_text({kGenericScript}, "ScriptFilepath", "The path of the script."),
    ignored_because(
        number(kResource, "SeparateMonitor", kRW, 0, 1, 0, "switch",
               "If 1, the resource runs in its own resource monitor process.", kResourcePage),
        "there are no resource monitor processes"),
    private_text({kGenericService}, "ServiceName", "The name of the Windows service."),
    private_text(
        {kFileShareWitness}, "SharePath",
        "The UNC path of the file share. By default, the share has the name of the cluster."),
    private_text({kGenericService}, "StartupParameters",
                 "The arguments that the service is started with."),
    reported_number(kNetworkName, "StatusDNS", "code",
                    "The error code of the name's registration with DNS, which never fails."),
    reported_number(kNetworkName, "StatusKerberos", "code",
                    "The error code of the name's registration with Kerberos, which never fails."),
    reported_number(kNetworkName, "StatusNetBIOS", "code",
                    "The error code of the name's registration with NetBIOS, which never fails."),
    private_text({kIpAddress}, "SubnetMask", "The subnet mask of the address."),
    text(kResource, "Type", Format::kSz, kRO, kNameLength, "The type of the resource.",
         kResourcePage),
    private_number(
        {kGenericApplication, kGenericService}, "UseNetworkName", 1, 0, "switch",
        "If 1, the program sees the network name that it depends on as the name of the computer."),
};

}  // namespace failsim::property_rows
