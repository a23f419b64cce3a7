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
    {"RestartAlwaysWaits", 0, 0,
     "`Restart-Computer` and `Stop-Computer` wait until the node is Up or Down.",
     "They return at once. `Restart-Computer -Wait` returns when WinRM answers, which is before "
     "the node is Up."},
    {"ShutdownProtectsQuorum", 0, 0,
     "`Restart-Computer`, `Stop-Computer` and `Stop-Service` refuse to end the quorum.",
     "They protect nothing."},
    {"SeparateClusterService", 1, 1,
     "`Stop-ClusterNode`, `Stop-Cluster` and `Stop-Service ClusSvc` turn computers off, and their "
     "counterparts turn them on.",
     "They stop only the service. The computer answers and can be restarted, but its cluster "
     "cmdlets fail. No cmdlet turns a computer on. After a restart, the service obeys its start "
     "mode."},
    {"ScriptsOutliveComputer", 0, 0,
     "A script that was sent to the gateway's own address survives the restart of its computer.",
     "The script ends with its computer."},
    {"ClusterNewVms", 0, 0, "`New-VM` and `Import-VM` cluster their VM.",
     "The VM does not fail over until `Add-ClusterVirtualMachineRole` has clustered it."},
};

}  // namespace failsim
