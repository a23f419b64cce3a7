// The properties of VMs, sorted by name.
#pragma once

#include "cluster/property/row_makers.h"

namespace failsim::property_rows {

constexpr PropertySpec kVmRows[] = {
    of_life(kVm, "AutomaticCriticalErrorActionTimeout", 1, 1440, 30, "minutes",
            "How long the guest stays paused on an Unavailable volume before the VM fails.",
            "Set-VM (Hyper-V)"),
    of_life(kVm, "BootTime", 0, kMax, 0, "ms",
            "How long the guest takes to boot, not counting the time to read its working set from "
            "the volume. The cluster's `DefaultBootTime` replaces the default."),
    of_life(kVm, "CheckApplicationHealth", 0, 1, 0, "switch",
            "If 1, a failed application in the guest counts as a failure of the VM.",
            "Virtual Machine private properties (MsCS). The property's data type and default value "
            "are specific to failsim."),
    number(kVm, "CheckHeartbeat", kRW, 0, 1, 0, "switch",
           "If 1, loss of the guest's heartbeat counts as a failure of the VM.", kVmPage,
           Effect::kInForce),
    of_cmdlets(
        kVm, "Checkpoints", kHardwareJsonLength,
        "The checkpoints of the VM as JSON. To change one checkpoint, use `failsim checkpoint`."),
    number(kVm, "ConfigurationVersion", kRW, 5, 255, 9, "version",
           "The configuration version of the VM. The owner node must support the VM's version.",
           "Specific to failsim. Newer Windows builds have a property `VmVersion` whose values are "
           "undocumented.",
           Effect::kInForce),
    number(kVm, "DefaultMoveType", kRW, 0, kMax, kMax, "code",
           "How the cluster moves the VM: 0 turn off, 1 quick migration, 2 shut down, 3 forced "
           "shutdown. If the value is 4294967295, the property `MoveTypeThreshold` determines the "
           "kind of move. Any value from 4 to 4294967294 selects live migration.",
           "Virtual Machine private properties (MsCS). The property's data type, range and default "
           "value were observed on Windows clusters.",
           Effect::kInForce),
    of_life(kVm, "DiskSize", 0, kMax, 10'240, "MB",
            "The file size of the VM's own disk, which is the disk that the VM was created with."),
    of_cmdlets(kVm, "Hardware", kHardwareJsonLength,
               "The virtual hardware of the VM as JSON. To change one setting, use `failsim vm "
               "set`, `failsim drive` or `failsim adapter`."),
    number(kVm, "Heartbeat", kRO, 0, 65536, 12, "code",
           "The guest's heartbeat status: 2 OK, 12 no contact (off or booting), 13 lost "
           "communication (hung), 15 paused, 32782 an application has failed.",
           "OperationalStatus of Msvm_HeartbeatComponent"),
    of_life(kVm, "HeartbeatTimeout", 0, kMax, 120'000, "ms",
            "How long a guest may be unhealthy before the VM counts as failed. The timeout applies "
            "only if `CheckHeartbeat` or `CheckApplicationHealth` is 1.",
            "Specific to failsim. The default matches Microsoft Virtual Server, which waits for 12 "
            "heartbeat "
            "intervals of 10 s."),
    of_life(kVm, "MaximumMemory", 0, kMax, 0, "MB",
            "The maximum size to which the VM's memory may grow. With 0, the only limit is the "
            "memory of the owner node.",
            "Set-VMMemory (Hyper-V)"),
    number(kVm, "MigrationFailureReason", kRO, 0, kMax, 0, "HRESULT",
           "Why the last migration failed: 0 (no failure), 0x800700AA (another migration was in "
           "progress) or 0x80004005 (any other cause).",
           kVmPage),
    number(kVm, "MigrationProgress", kRO, 0, 100, 0, "%", "The progress of the current migration.",
           kVmPage),
    number(kVm, "MigrationState", kRW, 0, 5, 0, "code",
           "The state of the VM's migration: 0 none, 1 Setup, 2 Data Transfer, 3 Move, 4 Canceled, "
           "5 Failure. Set the property to 0 to clear the state Canceled or Failure.",
           "MigrationState (MsCS)", Effect::kInForce),
    script_list(kVm, "MonitoredItems",
                "The services and events that are monitored in the guest. While there are any, the "
                "cmdlets set `CheckApplicationHealth` to 1.",
                "Add-ClusterVMMonitoredItem (FailoverClusters)"),
    in_force(number_or_none(kVm, "NextOfflineAction", 0, 3, "code",
                            "Overrides `OfflineAction` the next time that the VM is taken "
                            "offline. The value 4294967295 means no override.",
                            "CLUSCTL_RESOURCE_VM_SET_NEXT_OFFLINE_ACTION (MsCS)")),
    number(kVm, "OfflineAction", kRW, 0, 3, 1, "code",
           "How the VM is stopped by 'failsim group offline', by preemption, or if it cannot leave "
           "a stopping node: 0 turn off, 1 save, "
           "2 shut down, 3 forced shutdown.",
           kVmPage, Effect::kInForce),
    number(kVm, "ProcessorProfile", kRW, 1, 4, 1, "x86-64-v",
           "The x86-64 microarchitecture level that the guest requires of a node's processors. In "
           "processor compatibility mode, it requires only level 1.",
           kOwn, Effect::kInForce),
    number(kVm, "ShutdownAction", kRW, 0, 1, 0, "code",
           "What happens when the guest shuts itself down: 0 the VM goes offline, 1 the VM fails.",
           kVmPage, Effect::kInForce),
    of_life(kVm, "ShutdownBlocked", 0, 1, 0, "switch",
            "If 1, an application in the guest blocks any shutdown that is not forced."),
    of_life(kVm, "ShutdownTime", 0, kMax, 0, "ms",
            "How long the guest takes to shut down, not counting the time to write its working set "
            "to the volume."),
    of_life(kVm, "ShutdownTimeout", 0, kMax, 300'000, "ms",
            "The time limit for a shutdown. When the time limit expires, a normal shutdown fails, "
            "and a forced shutdown turns the VM off.",
            "Specific to failsim. The default matches the five-minute timeout of `Stop-VM`."),
    ignored_because(number(kVm, "StartMemory", kRW, 0, kMax, 1, "MB",
                           "The amount of memory that placement assumes the VM needs at startup.",
                           "Virtual Machine private properties (MsCS). Microsoft's documentation "
                           "gives no unit for `StartMemory`, so failsim uses MB."),
                    "VMs start with all of their memory"),
    of_life(kVm, "Undoable", 0, 1, 0, "switch", "If 1, the guest's writes go to undo disks.",
            "IVMVirtualMachine (Virtual Server)"),
    of_life(kVm, "UndoAction", 0, 2, 1, "code",
            "What happens to the undo disks when the VM is turned off or shut down: 0 discard, 1 "
            "keep, 2 merge.",
            "VMUndoAction (Virtual Server)"),
    number(kVm, "UndoDiskSize", kRO, 0, kMax, 0, "MB", "The size of the VM's undo disks.", kOwn),
    ignored_because(number(kVm, "VirtualNumaCount", kRW, 1, 64, 1, "nodes",
                           "The number of virtual NUMA nodes of the VM.", kVmPage),
                    "processors are not simulated"),
    text(kVm, "VirtualSwitch", Format::kSz, kRW, kNameLength,
         "The name of the virtual switch that the VM is connected to; empty for none.", kOwn,
         Effect::kInForce),
    ignored_because(text(kVm, "VmId", Format::kSz, kRW, 38, "The GUID of the VM.",
                         "Virtual Machine private properties (MsCS)"),
                    "a VM keeps the GUID it was created with"),
    number(kVm, "VmState", kRO, 0, 65536, 0, "code",
           "The `EnabledState` value of the VM: 2 running, 3 off, 32768 paused, 32769 saved, 32770 "
           "starting, 32773 saving, 32774 stopping.",
           "Virtual Machine private properties (MsCS). Microsoft's documentation does not list the "
           "values of `VmState`."),
    text(kVm, "VmStoreRootPath", Format::kSz, kRW, kTextLength,
         "The directory that contains the VM's configuration. The owner node must be able to "
         "access the directory. If the value is empty, the configuration is on the Cluster Shared "
         "Volume.",
         "Microsoft documents the property under Virtual Machine Configuration private properties "
         "(MsCS). On Windows, the property "
         "belongs to the configuration resource and is required.",
         Effect::kInForce),
    text(kVm, "Volume", Format::kSz, kRO, kNameLength,
         "The Cluster Shared Volume that contains the VM's files.",
         "The Windows equivalent is the property `DependsOnSharedVolumes` of the VM's "
         "configuration resource (MsCS)."),
};

}  // namespace failsim::property_rows
