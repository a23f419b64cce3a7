#include "cluster/diagnosis/reasons.h"

#include <algorithm>

#include "cluster/base/units.h"

namespace failsim::diagnosis {
namespace {

struct SubjectWords {
  std::string_view code;
  std::string_view singular;
  std::string_view plural;
};

const SubjectWords& words_for(Subject subject) {
  static constexpr SubjectWords kWords[] = {
      {"cluster", "The cluster", "clusters"},
      {"witness", "The witness", "witnesses"},
      {"node", "Node", "nodes"},
      {"network", "Network", "networks"},
      {"interface", "Network interface", "network interfaces"},
      {"volume", "Volume", "volumes"},
      {"vm", "VM", "VMs"},
      {"group", "Group", "groups"},
      {"resource", "Resource", "resources"}};
  return kWords[static_cast<std::size_t>(subject)];
}

constexpr Reason kReasons[] = {
    {ReasonId::kNoQuorum, "no-quorum", Subject::kCluster, Severity::kCritical, "no quorum",
     "has no quorum", "See: failsim explain quorum",
     "The answering node is not in contact with a quorum. The rest of its list may be out of "
     "date."},
    {ReasonId::kStaleState, "stale-state", Subject::kCluster, Severity::kWarning, "unconfirmed",
     "has an unconfirmed state", "See: failsim explain quorum",
     "No leader has confirmed the state of the answering node, as during an election."},
    {ReasonId::kIncompleteDiagnosis, "incomplete-diagnosis", Subject::kCluster, Severity::kWarning,
     "not diagnosed", "has an incomplete list of problems", "See: failsim node list",
     "No node answered. Only commands report this."},
    {ReasonId::kForcedQuorum, "forced-quorum", Subject::kCluster, Severity::kWarning,
     "forced quorum", "is running with forced quorum", "See: failsim explain quorum",
     "Quorum was forced, and a majority of the nodes has not returned yet."},
    {ReasonId::kSingleCopy, "single-copy", Subject::kCluster, Severity::kWarning, "single copy",
     "is at risk of losing changes", "See: failsim quorum show",
     "Changes to the cluster database may be stored on only one disk."},
    {ReasonId::kMachineDiskFull, "machine-disk-full", Subject::kCluster, Severity::kCritical,
     "disk full", "has run out of disk space on this machine", "Free some space on that disk.",
     "The disk that holds the cluster's directory is full. Only `status` reports this."},
    {ReasonId::kVolumeProcessStopped, "volume-process-stopped", Subject::kCluster,
     Severity::kCritical, "no storage", "has no storage", "See: failsim fault list",
     "The Cluster Shared Volume process is not running. Only `status` reports this."},
    {ReasonId::kWitnessLost, "witness-lost", Subject::kWitness, Severity::kWarning, "unavailable",
     "is unavailable", "See: failsim explain quorum",
     "The witness is unreachable, or its resource is not Online.", "ClusterQuorumWitness.Error",
     "Critical"},
    {ReasonId::kNodeDown, "node-down", Subject::kNode, Severity::kCritical, "Down", "is Down",
     "See: failsim explain incident", "The node takes no part in the cluster.", "Server.Down",
     "Critical"},
    {ReasonId::kNodeIsolated, "node-isolated", Subject::kNode, Severity::kCritical, "Isolated",
     "is isolated", "See: failsim explain incident",
     "The node is unreachable, and the cluster waits for it before its VMs fail over.",
     "Server.Isolated", "Critical"},
    {ReasonId::kNodeQuarantined, "node-quarantined", Subject::kNode, Severity::kCritical,
     "Quarantined", "is quarantined", "To let it join: failsim node clear-quarantine NAME",
     "The node has failed too often, and may not join.", "Server.Quarantined", "Critical"},
    {ReasonId::kNodeUnreachable, "node-unreachable", Subject::kNode, Severity::kCritical,
     "not responding", "is not responding", "See: failsim explain quorum",
     "The answering node cannot reach the node, which has not been marked Down."},
    {ReasonId::kNodeCutOff, "node-cut-off", Subject::kNode, Severity::kCritical, "cut off",
     "is cut off", "See: failsim explain quorum",
     "The node reports no quorum, or another leader. Only `status` reports this."},
    {ReasonId::kNodeJoining, "node-joining", Subject::kNode, Severity::kWarning, "Joining",
     "has not joined yet", "See: failsim node list", "The node is Joining."},
    {ReasonId::kDrainFailed, "drain-failed", Subject::kNode, Severity::kWarning, "drain failed",
     "has failed to drain", "To try again: failsim node drain NAME",
     "The drain has ended with roles left on the node."},
    {ReasonId::kNodeInUse, "node-in-use", Subject::kNode, Severity::kWarning, "still in use",
     "is paused, but still in use", "See: failsim node show NAME",
     "The node is paused, and a restart would stop the roles or unclustered VMs that run on it."},
    {ReasonId::kNodeDraining, "node-draining", Subject::kNode, Severity::kInfo, "draining",
     "is draining", "See: failsim node show NAME", "Roles are leaving the node."},
    {ReasonId::kNodeDrained, "node-drained", Subject::kNode, Severity::kInfo, "drained",
     "is paused and drained", "To resume: failsim node resume NAME",
     "The drain of the node is complete."},
    {ReasonId::kNodePaused, "node-paused", Subject::kNode, Severity::kInfo, "Paused", "is paused",
     "To resume: failsim node resume NAME", "The node is paused, and runs nothing."},
    {ReasonId::kNetworkDown, "network-down", Subject::kNetwork, Severity::kCritical, "Down",
     "is Down", "See: failsim network list", "No two nodes can communicate on the network."},
    {ReasonId::kNetworkPartitioned, "network-partitioned", Subject::kNetwork, Severity::kWarning,
     "Partitioned", "is partitioned", "See: failsim network list",
     "Some nodes cannot reach each other on the network."},
    {ReasonId::kInterfaceFailed, "interface-failed", Subject::kInterface, Severity::kWarning,
     "Failed", "has failed", "See: failsim network list",
     "The interface reaches no other interface.", "NetworkAdapter.Disconnected", "Minor"},
    {ReasonId::kInterfaceUnreachable, "interface-unreachable", Subject::kInterface,
     Severity::kWarning, "Unreachable", "is unreachable", "See: failsim network list",
     "The interface reaches only some of the other interfaces."},
    {ReasonId::kVolumeUnavailable, "volume-unavailable", Subject::kVolume, Severity::kCritical,
     "Unavailable", "is unavailable", "See: failsim volume show NAME",
     "The volume is offline or in maintenance mode, or no node reaches its disk."},
    {ReasonId::kVolumeDetached, "volume-detached", Subject::kVolume, Severity::kCritical,
     "Detached", "is detached", "See: failsim volume show NAME",
     "A volume of Storage Spaces Direct lacks too many copies, or its pool has no quorum.",
     "VirtualDisks.Detached", "Critical"},
    {ReasonId::kVolumeNotResponding, "volume-not-responding", Subject::kVolume, Severity::kCritical,
     "not responding", "is not responding", "See: failsim explain incident",
     "Some nodes report that the volume has not answered them for `GuestWaitThreshold`."},
    {ReasonId::kVolumeFull, "volume-full", Subject::kVolume, Severity::kCritical, "nearly full",
     "is nearly full", "See: failsim volume show NAME",
     "A volume that has a `Size`, or is in a storage pool, is at least 90 % full.",
     "Volume.Capacity", "Major"},
    {ReasonId::kVolumeLowOnSpace, "volume-low-on-space", Subject::kVolume, Severity::kWarning,
     "low on space", "is low on space", "See: failsim volume show NAME",
     "A volume that has a `Size`, or is in a storage pool, is at least 80 % full.",
     "Volume.Capacity", "Minor"},
    {ReasonId::kVolumePaused, "volume-paused", Subject::kVolume, Severity::kWarning, "Paused",
     "is paused", "See: failsim volume show NAME",
     "The volume is getting a new coordinator node, or coming online."},
    {ReasonId::kVolumeRedirected, "volume-redirected", Subject::kVolume, Severity::kWarning,
     "Redirected", "is in redirected access", "See: failsim volume show NAME",
     "I/O goes through the coordinator node."},
    {ReasonId::kVolumeDegraded, "volume-degraded", Subject::kVolume, Severity::kWarning, "Degraded",
     "is degraded", "See: failsim volume show NAME",
     "A volume of Storage Spaces Direct lacks copies.", "VirtualDisks.NeedsRepair", "Information"},
    {ReasonId::kVolumeRepairing, "volume-repairing", Subject::kVolume, Severity::kInfo, "Repairing",
     "is being repaired", "See: failsim volume show NAME",
     "All missing copies of the volume are being repaired.", "VirtualDisks.NeedsRepair",
     "Information"},
    {ReasonId::kVmStranded, "vm-stranded", Subject::kVm, Severity::kCritical, "stranded",
     "is stranded", "See: failsim explain placement NAME",
     "The VM should run, and a placement rule other than memory rules out every node."},
    {ReasonId::kVmNeedsMemory, "vm-needs-memory", Subject::kVm, Severity::kCritical,
     "waiting for memory", "is waiting for memory", "See: failsim explain placement NAME",
     "The VM should run, and no eligible node has enough free memory."},
    {ReasonId::kVmPreempted, "vm-preempted", Subject::kVm, Severity::kCritical, "preempted",
     "is preempted", "See: failsim explain group NAME",
     "The VM was stopped for a VM of a higher priority."},
    {ReasonId::kVmFailed, "vm-failed", Subject::kVm, Severity::kCritical, "failed", "has failed",
     "See: failsim explain group NAME", "The resource of the VM is Failed."},
    {ReasonId::kVmFailoverLimit, "vm-failover-limit", Subject::kVm, Severity::kCritical,
     "left off after too many failovers", "is left off", "See: failsim explain group NAME",
     "The group of the VM has reached its `FailoverThreshold`."},
    {ReasonId::kVmUnmonitored, "vm-unmonitored", Subject::kVm, Severity::kCritical, "unmonitored",
     "is unmonitored", "See: failsim explain incident",
     "The cluster cannot tell whether the VM still runs on its node."},
    {ReasonId::kVmFailingOver, "vm-failing-over", Subject::kVm, Severity::kCritical, "failing over",
     "is failing over", "See: failsim explain incident",
     "The owner node is lost, and the VM is about to get a new one."},
    {ReasonId::kVmNotResponding, "vm-not-responding", Subject::kVm, Severity::kCritical,
     "not responding", "is not responding", "See: failsim node list",
     "The owner node is Up, but does not report the guest."},
    {ReasonId::kVmPausedOnStorage, "vm-paused-on-storage", Subject::kVm, Severity::kCritical,
     "waiting for storage", "is waiting for storage", "See: failsim explain group NAME",
     "The VM cannot use one of its volumes, or its guest has waited for `GuestWaitThreshold` for a "
     "disk write. Hyper-V shows a running VM as PausedCritical."},
    {ReasonId::kVmWaitingForPages, "vm-waiting-for-pages", Subject::kVm, Severity::kCritical,
     "waiting for pages", "is waiting for pages", "See: failsim explain migration NAME",
     "In post-copy, the guest has waited for `GuestWaitThreshold` for pages from the source node, "
     "or waits for them most of the time."},
    {ReasonId::kVmFrozen, "vm-frozen", Subject::kVm, Severity::kCritical, "frozen", "is frozen",
     "See: failsim explain incident", "The owner node reports that the guest does not execute."},
    {ReasonId::kVmHung, "vm-hung", Subject::kVm, Severity::kCritical, "hung", "is hung",
     "To restart it: failsim vm reset NAME", "The guest sends no heartbeat."},
    {ReasonId::kVmApplicationFailed, "vm-application-failed", Subject::kVm, Severity::kCritical,
     "application failed", "has a failed application", "See: failsim explain group NAME",
     "The heartbeat of the guest reports a critical application."},
    {ReasonId::kVmProgramGone, "vm-program-gone", Subject::kVm, Severity::kCritical, "program gone",
     "has lost its program",
     "See `failsim guest logs NAME`. To go on without it: failsim guest stop NAME",
     "The program of `failsim guest run` has ended, although its VM runs and nobody stopped it."},
    {ReasonId::kVmProgramNotReady, "vm-program-not-ready", Subject::kVm, Severity::kCritical,
     "program not ready", "has a program that is not ready", "See: failsim guest logs NAME",
     "The program of `failsim guest run` fails its healthcheck, or waits for its restart."},
    {ReasonId::kVmProgramSpared, "vm-program-spared", Subject::kVm, Severity::kWarning,
     "program spared", "has a program that a fault did not fully reach",
     "A pass proves nothing about that fault. See: failsim explain incident",
     "A real fault would have done more to the program. This lasts until the VM gets another "
     "program."},
    {ReasonId::kVmMemoryCorrupt, "vm-memory-corrupt", Subject::kVm, Severity::kCritical,
     "corrupt memory", "has corrupt memory",
     "Boot it again: failsim vm reset NAME, or discard its saved state.",
     "A page of the guest failed verification after a live migration, and the VM has not booted "
     "since."},
    {ReasonId::kVmDisconnected, "vm-disconnected", Subject::kVm, Severity::kCritical,
     "disconnected", "is disconnected", "See: failsim explain group NAME",
     "A network adapter has lost its virtual switch, or the network of that switch."},
    {ReasonId::kVmNeedsProvider, "vm-needs-provider", Subject::kVm, Severity::kWarning,
     "waiting for a provider", "is waiting for a provider", "See: failsim explain group NAME",
     "The VM waits for the groups that have to start before it."},
    {ReasonId::kVmWaiting, "vm-waiting", Subject::kVm, Severity::kWarning, "waiting to start",
     "is waiting to start", "See: failsim explain placement NAME",
     "The VM waits for a delay to pass, or for its turn."},
    {ReasonId::kVmRestarting, "vm-restarting", Subject::kVm, Severity::kWarning, "restarting",
     "is restarting", "See: failsim explain incident", "The VM is starting after a failure."},
    {ReasonId::kVmStorageLost, "vm-storage-lost", Subject::kVm, Severity::kWarning,
     "storage unavailable", "is unable to start", "See: failsim explain group NAME",
     "The VM is off or saved, and one of its volumes is Unavailable."},
    {ReasonId::kMigrationNotConverging, "migration-not-converging", Subject::kVm,
     Severity::kWarning, "not converging", "has a live migration that does not converge",
     "See: failsim migrate list", "The guest dirties its memory too fast for the downtime limit."},
    {ReasonId::kMigrationSuspended, "migration-suspended", Subject::kVm, Severity::kWarning,
     "migration suspended", "has a suspended live migration", "See: failsim job list",
     "The migration job is Suspended, or in the state Service."},
    {ReasonId::kGroupNotResponding, "group-not-responding", Subject::kGroup, Severity::kCritical,
     "not responding", "is not responding", "See: failsim node list",
     "The owner node of a group without a VM is Up, but its heartbeats are missing."},
    {ReasonId::kGroupStranded, "group-stranded", Subject::kGroup, Severity::kCritical, "stranded",
     "is stranded", "See: failsim explain placement NAME",
     "A group without a VM should be online, and no node can take it."},
    {ReasonId::kGroupFailed, "group-failed", Subject::kGroup, Severity::kCritical, "Failed",
     "has failed", "See: failsim explain group NAME",
     "A group without a VM was left offline after too many failures."},
    {ReasonId::kGroupWaiting, "group-waiting", Subject::kGroup, Severity::kWarning,
     "waiting to start", "is waiting to start", "See: failsim explain placement NAME",
     "A group without a VM waits for its failover or its start."},
    {ReasonId::kGroupPartlyOnline, "group-partly-online", Subject::kGroup, Severity::kWarning,
     "PartialOnline", "is only partly online", "To start the rest: failsim group online NAME",
     "Some resources of the group are Online, and others are Offline."},
    {ReasonId::kGroupSharesNode, "group-shares-node", Subject::kGroup, Severity::kWarning,
     "not kept apart", "is not kept apart", "To separate it: failsim group move NAME",
     "The group runs on the same node as a group of its anti-affinity class, although a node "
     "without one could take it."},
    {ReasonId::kResourceFailed, "resource-failed", Subject::kResource, Severity::kCritical,
     "Failed", "has failed", "To try again: failsim resource online NAME",
     "A resource other than a VM is Failed."},
};

}  // namespace

std::string_view name(Severity severity) {
  return kSeverityNames[static_cast<std::size_t>(severity)];
}

std::string_view name(Subject subject) {
  return words_for(subject).code;
}

std::span<const Reason> reasons() {
  return kReasons;
}

const Reason* find_reason(std::string_view code) {
  const Reason* found = std::ranges::find(kReasons, code, &Reason::code);
  return found == std::end(kReasons) ? nullptr : found;
}

std::string summary_of(const Reason& reason, const std::string& object) {
  std::string text(words_for(reason.subject).singular);
  if (reason.subject != Subject::kCluster) text += " " + object;
  return text + " " + std::string(reason.predicate) + ".";
}

std::string summary_of_many(const Reason& reason, std::size_t count) {
  const std::string_view predicate = reason.predicate;
  return std::to_string(count) + " " + std::string(words_for(reason.subject).plural) +
         (predicate.starts_with("is ") ? " are" : " have") +
         std::string(predicate.substr(predicate.find(' ')));
}

std::string next_step(const Reason& reason, const std::string& object) {
  constexpr std::string_view kPlaceholder = "NAME";
  std::string text(reason.next);
  const std::size_t position = text.find(kPlaceholder);
  if (position != std::string::npos)
    text.replace(position, kPlaceholder.size(), shell_word(object));
  return text;
}

}  // namespace failsim::diagnosis
