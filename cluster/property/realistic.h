// The preset `--realistic`: the defaults that turn failsim's conveniences off.
//
// The cluster property `Realistic` selects a column of this table. All other code reads the
// ordinary properties, so each row can also be set alone. docs/reference/realistic.md is generated
// from the table.
#pragma once

#include <cstdint>
#include <string_view>

namespace failsim {

// These are the values of the cluster property `Realistic`.
enum class Realism : std::uint8_t { kOff, kInVirtualTime, kOnProcesses };

struct RealisticSetting {
  std::string_view property;  // This is the name of a cluster property.
  std::uint32_t in_virtual_time;
  std::uint32_t on_processes;
  std::string_view convenience;  // These sentences say what happens without the preset,
  std::string_view realistic;    // and with it.
};

inline constexpr RealisticSetting kRealisticSettings[] = {
    {"RebootTime", 180'000, 10'000, "A computer restarts at once.",
     "A returning computer answers ping, then WinRM. Then its node is Joining, and then Up."},
    {"ReportDeadComputers", 0, 0,
     "The cluster learns at once that a computer has crashed or lost power, unless the fault has "
     "`evidence=silent`.",
     "Nobody reports it. The cluster misses the node's heartbeats and waits for its lease, which "
     "takes 4 min 20 s with the defaults of Windows Server 2022."},
    {"DefaultBootTime", 10'000, 2000, "A VM without a `BootTime` boots at once.",
     "A boot takes time, and so does every failover."},
    {"RestartAlwaysWaits", 0, 0,
     "`Restart-Computer`, `Stop-Computer` and `Start-ClusterNode` wait until the node is Up or "
     "Down.",
     "The first two return at once. `Restart-Computer -Wait` returns when WinRM answers, and "
     "`Start-ClusterNode` when the node is Joining."},
    {"ShutdownProtectsQuorum", 0, 0,
     "`Restart-Computer`, `Stop-Computer` and `Stop-Service` refuse to end the quorum.",
     "They protect nothing."},
    {"EvictionProtectsRoles", 0, 0, "A node that owns a role cannot be evicted.",
     "A node that is Up is evicted with its roles. Its VMs are turned off, and boot on other "
     "nodes."},
    {"SeparateClusterService", 1, 1,
     "`Stop-ClusterNode`, `Stop-Cluster` and `Stop-Service ClusSvc` turn computers off, and their "
     "counterparts turn them on.",
     "They stop only the service. The computer answers and can be restarted, but its cluster "
     "cmdlets fail. No cmdlet turns a computer on. After a restart, the service obeys its start "
     "mode."},
    {"ScriptsOutliveComputer", 0, 0,
     "A script that was sent to the gateway's own address survives the restart of its computer.",
     "The script ends with its computer."},
    {"LocalFilesPinVms", 1, 1,
     "A clustered VM with a disk, an image or its configuration on a local drive moves with a "
     "warning.",
     "The VM can neither move nor fail over."},
    {"PauseIsolatedVms", 1, 1, "The VMs of an isolated node keep running.",
     "A VM on a Cluster Shared Volume is PausedCritical until its node returns. A VM on an SMB "
     "share keeps running."},
    {"PauseVmsWithoutStorage", 1, 1,
     "A VM whose storage does not answer stays Running, although it has an outage.",
     "A clustered VM is PausedCritical until storage answers its node again."},
    {"HardwareNeedsHost", 1, 1,
     "Apart from disks and checkpoints, a VM's hardware can be changed until the cluster has "
     "noticed that its host is dead.",
     "Every change is refused unless the host acknowledges it."},
    {"EndVmsWithoutQuorum", 1, 1,
     "A node without quorum freezes its VMs when its lease expires, and they continue later.",
     "The node ends its VMs, and they boot when quorum returns."},
    {"S2DStrictMaintenance", 1, 1,
     "With Storage Spaces Direct, the next node can be drained or stopped without waiting for the "
     "repair.",
     "A drain is refused with error 5987 until all volumes are healthy. Stopping a node meanwhile "
     "can take volumes offline."},
    {"ClusterNewVms", 0, 0, "`New-VM` and `Import-VM` cluster their VM.",
     "The VM does not fail over until `Add-ClusterVirtualMachineRole` has clustered it."},
    {"MigrateLikeWindows", 1, 1,
     "A role stays Online during a live migration, and the VM's uptime continues. An incompatible "
     "or full target is refused beforehand. A VM that is off just changes its owner.",
     "The role is Pending, unless the migration is queued, and the uptime restarts. A migration to "
     "such a target starts, and fails in Setup. A VM that is off needs a quick migration or "
     "`Move-ClusterGroup`."},
    {"SeparateVmConfiguration", 1, 1, "A VM's configuration resource is always Online.",
     "`Stop-ClusterGroup` and `Stop-ClusterResource` take it offline. Hyper-V then does not know "
     "the VM until the role or that resource is started."},
    {"WindowsEventData", 1, 1,
     "The message and the data of an event log entry begin with the name of its object, and the "
     "computer has its short name.",
     "The data has Windows' order, and the computer has its full DNS name."},
    {"StartFindsMemory", 0, 0, "`Start-VM` on a full node moves the VM, or preempts others.",
     "`Start-VM` fails. `Start-ClusterGroup` still finds a node."},
    {"ValuesLikeWindows", 1, 1,
     "Cmdlets and WMI show failsim's functional level. `ResiliencyLevel` and `SeparateMonitor` are "
     "numbers. `CsvBalancer` has no effect.",
     "Versions, types, default tables, core resources and "
     "[further defaults](properties.md#profiles) are "
     "[those of the profile's release](windows-differences.md#the-values-of-a-release)."},
    {"WindowsErrorRecords", 1, 1,
     "A cmdlet's error has the name of the cause as its ID, and explains the cause in its message.",
     "The error has Windows' ID, class, category and phrases. The cause is in "
     "`ErrorDetails.RecommendedAction`."},
};

}  // namespace failsim
