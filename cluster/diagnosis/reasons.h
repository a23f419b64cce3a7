// The table of reason codes: every kind of problem that the diagnosis can report.
//
// All views take a problem's severity and wording from here. docs/reference/problems.md is
// generated from the table.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace failsim::diagnosis {

enum class Severity : std::uint8_t { kCritical, kWarning, kInfo };
inline constexpr std::string_view kSeverityNames[] = {"critical", "warning", "info"};
std::string_view name(Severity severity);

// The kind of object that has a problem.
enum class Subject : std::uint8_t {
  kCluster,
  kWitness,
  kNode,
  kNetwork,
  kInterface,
  kVolume,
  kVm,
  kGroup,
  kResource
};
std::string_view name(Subject subject);

// The values are in the order of the table, in which causes come before their consequences.
enum class ReasonId : std::uint8_t {
  kNoQuorum,
  kStaleState,
  kIncompleteDiagnosis,
  kForcedQuorum,
  kSingleCopy,
  kMachineDiskFull,
  kVolumeProcessStopped,
  kWitnessLost,
  kNodeDown,
  kNodeIsolated,
  kNodeQuarantined,
  kNodeUnreachable,
  kNodeCutOff,
  kNodeJoining,
  kDrainFailed,
  kNodeInUse,
  kNodeDraining,
  kNodeDrained,
  kNodePaused,
  kNetworkDown,
  kNetworkPartitioned,
  kInterfaceFailed,
  kInterfaceUnreachable,
  kVolumeUnavailable,
  kVolumeDetached,
  kVolumeNotResponding,
  kVolumeFull,
  kVolumeLowOnSpace,
  kVolumePaused,
  kVolumeRedirected,
  kVolumeDegraded,
  kVolumeRepairing,
  kVmStranded,
  kVmNeedsMemory,
  kVmPreempted,
  kVmFailed,
  kVmFailoverLimit,
  kVmUnmonitored,
  kVmFailingOver,
  kVmNotResponding,
  kVmPausedOnStorage,
  kVmWaitingForPages,
  kVmFrozen,
  kVmHung,
  kVmApplicationFailed,
  kVmProgramGone,
  kVmProgramNotReady,
  kVmProgramSpared,
  kVmMemoryCorrupt,
  kVmDisconnected,
  kVmNeedsProvider,
  kVmWaiting,
  kVmRestarting,
  kVmStorageLost,
  kMigrationNotConverging,
  kMigrationSuspended,
  kGroupNotResponding,
  kGroupStranded,
  kGroupFailed,
  kGroupWaiting,
  kGroupPartlyOnline,
  kGroupSharesNode,
  kResourceFailed,
};

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): The order keeps the table readable.
struct Reason {
  ReasonId id;
  std::string_view code;
  Subject subject;
  Severity severity;
  std::string_view label;      // It follows the state in a list, where `--state` matches it.
  std::string_view predicate;  // It begins with "is" or "has".
  std::string_view next;       // NAME stands for the name of the object.
  std::string_view meaning;
  // These two are set if the Health Service of Windows has such a fault.
  std::string_view fault_type = {};
  std::string_view fault_severity = {};
};

std::span<const Reason> reasons();
inline const Reason& reason_of(ReasonId id) {
  return reasons()[static_cast<std::size_t>(id)];
}
// Returns null for an unknown code, such as one of a newer release.
const Reason* find_reason(std::string_view code);

// Returns a sentence such as "VM web is stranded."
std::string summary_of(const Reason& reason, const std::string& object);
// Returns a clause such as "25 VMs are stranded".
std::string summary_of_many(const Reason& reason, std::size_t count);
std::string next_step(const Reason& reason, const std::string& object);

}  // namespace failsim::diagnosis
