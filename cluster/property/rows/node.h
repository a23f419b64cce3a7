// The properties of nodes, sorted by name.
#pragma once

#include "cluster/property/row_makers.h"

namespace failsim::property_rows {

constexpr PropertySpec kNodeRows[] = {
    script_list(kNode, "Adapters",
                "The settings of the physical adapters, each as `NETWORK/NAME=VALUE`. The names "
                "are Alias, Addresses, Gateway, DnsServers, RegistersAddress, JumboPacket and "
                "DisabledBindings.",
                "Rename-NetAdapter (NetAdapter)"),
    number(kNode, "ConfigurationVersionMaximum", kRW, 5, 255, 12, "version",
           "The highest VM configuration version that the node supports.", kOwn, Effect::kInForce),
    number(kNode, "ConfigurationVersionMinimum", kRW, 5, 255, 5, "version",
           "The lowest VM configuration version that the node supports.", kOwn, Effect::kInForce),
    text(kNode, "Description", Format::kSz, kRW, kTextLength,
         "A free-form description of the node.", kNodePage, Effect::kInForce),
    number(kNode, "DynamicWeight", kRO, 0, 1, 0, "votes", "The node's current vote.", kNodePage),
    number(kNode, "EnableCompression", kRW, 0, 1, 1, "switch",
           "If 1, migrations from this node compress memory pages if the migration request asks "
           "for compression.",
           "Msvm_VirtualSystemMigrationServiceSettingData", Effect::kInForce),
    script_switch(kNode, "EnableEnhancedSessionMode", false,
                  "If 1, enhanced sessions with VMs are allowed.", "Set-VMHost (Hyper-V)"),
    number(kNode, "EnableVirtualSystemMigration", kRW, 0, 1, 1, "switch",
           "If 1, VMs can be live-migrated to and from this node.",
           "Msvm_VirtualSystemMigrationServiceSettingData. The default matches a clustered Hyper-V "
           "host.",
           Effect::kInForce),
    script_text(kNode, "FaultDomain", "The rack or chassis that the node is in.",
                "Set-ClusterFaultDomain (FailoverClusters)"),
    script_list(kNode, "Features",
                "The Windows features that are installed besides those that every node has.",
                "Install-WindowsFeature (ServerManager)"),
    script_list(
        kNode, "HostObjects",
        "The firewall rules, NAT networks and similar objects that scripts have configured, "
        "each property as `KIND/NAME/PROPERTY=VALUE`. Names and values are percent-encoded. "
        "This is a view of the computer's records.",
        "New-NetNat (NetNat)"),
    script_list(kNode, "HotFixes",
                "The installed updates, each as its ID, a space and the date. By default there is "
                "one, KB9000000.",
                "Get-HotFix"),
    script_text(kNode, "Location", "A free-form location of the node.",
                "Set-ClusterFaultDomain (FailoverClusters)"),
    script_text(kNode, "MacAddressMaximum",
                "The last MAC address that is shown as the range for VMs; empty for the default.",
                "Set-VMHost (Hyper-V)"),
    script_text(kNode, "MacAddressMinimum",
                "The first MAC address that is shown as the range for VMs; empty for the default.",
                "Set-VMHost (Hyper-V)"),
    of_life(kNode, "MaximumStorageMigrations", 1, 1000, 2, "migrations",
            "The maximum number of simultaneous storage migrations on the node; further requests "
            "are rejected.",
            "Set-VMHost (Hyper-V)"),
    number(kNode, "MigrationAuthenticationType", kRW, 0, 1, 1, "code",
           "How live migrations are authenticated: 0 CredSSP, 1 Kerberos.", "Set-VMHost (Hyper-V)"),
    bandwidth_or_any(
        kNode, "MigrationBandwidthLimit",
        "The total bandwidth for migrations from this node, or 0 for no limit. The migrations "
        "share the bandwidth equally, but each migration gets at least 64 KiB/s.",
        kOwn),
    script_switch(kNode, "MigrationOverSmb", false,
                  "If 1, the performance option of live migrations is shown as SMB.",
                  "Set-VMHost (Hyper-V)"),
    number(kNode, "NodeDrainStatus", kRO, 0, 3, 0, "code",
           "The drain status of the node: 0 not initiated, 1 in progress, 2 completed, 3 failed.",
           kNodePage, Effect::kInForce),
    read_only(number_or_none(kNode, "NodeDrainTarget", 1, 64, "node",
                             "The node to which a drain moves the VMs. The value 4294967295 means "
                             "that the cluster chooses the best node for each VM.",
                             kNodePage)),
    text(kNode, "NodeName", Format::kSz, kRO, kNameLength, "The name of the node.", kNodePage),
    number(kNode, "NodeWeight", kRW, 0, 1, 1, "votes",
           "The vote that the administrator assigns to the node.",
           "Node common properties (MsCS). The documentation gives 0 as the default, but failsim "
           "uses the actual default of Windows Server.",
           Effect::kInForce),
    script_switch(kNode, "NumaSpanningEnabled", true, "If 1, VMs may span NUMA nodes.",
                  "Set-VMHost (Hyper-V)"),
    number(kNode, "ProcessorProfile", kRW, 1, 4, 4, "x86-64-v",
           "The highest x86-64 microarchitecture level that the node's processors support.", kOwn,
           Effect::kInForce),
    script_list(kNode, "ServiceStartModes",
                "The Windows services whose start mode was changed, each as its name, `=` and "
                "`Auto`, `Manual` or `Disabled`.",
                "Win32_Service"),
    script_list(kNode, "ServiceStates",
                "The Windows services that were started or stopped, each as its name, `=` and "
                "`Running` or `Stopped`.",
                "Win32_Service"),
    script_list(
        kNode, "Shares",
        "The file shares besides the administrative ones, each as its name, `=` and its path.",
        "New-SmbShare (SmbShare)"),
    in_force(
        text(kNode, "Site", Format::kSz, kRO, kNameLength, "The site that the node is in.", kOwn)),
    number(kNode, "StatusInformation", kRO, 0, 0x3F, 0, "bits",
           "Status flags of the node: 0x1 isolated, 0x2 quarantined, 0x4 drain in progress, 0x8 "
           "drain completed, 0x10 drain failed.",
           kNodePage, Effect::kInForce),
    in_force(number(kNode, "StorageMaintenanceMode", kRW, 0, 1, 0, "switch",
                    "If 1, the node's disks in Storage Spaces Direct are out of service.",
                    "Enable-StorageMaintenanceMode (Storage)")),
    text(kNode, "StoragePaths", Format::kMultiSz, kRW, kTextLength,
         "The directory trees that the node can access in addition to the Cluster Shared Volume.",
         kOwn, Effect::kInForce),
    script_switch(kNode, "UseAnyNetworkForMigration", true,
                  "If 1, unclustered VMs may migrate over any network.", "Set-VMHost (Hyper-V)"),
    script_text(kNode, "VirtualHardDiskPath",
                "The folder in which `New-VM` creates a disk with a relative path; empty for the "
                "first volume.",
                "Set-VMHost (Hyper-V)"),
    script_text(
        kNode, "VirtualMachinePath",
        "The folder in which `New-VM` puts the configuration of a VM; empty for the first volume.",
        "Set-VMHost (Hyper-V)"),
    text(kNode, "VirtualSwitches", Format::kMultiSz, kRW, kTextLength,
         "The names of the node's virtual switches.", kOwn, Effect::kInForce),
};

}  // namespace failsim::property_rows
