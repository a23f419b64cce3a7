#include "cluster/windows_log/catalog.h"

#include <algorithm>

#include "cluster/windows_log/event_data.h"
#include "cluster/windows_log/event_match.h"

namespace failsim {
namespace event_data {
namespace {

namespace on = event_match;
using enum EventLevel;
using enum WindowsEvent::Writer;
using Datum = WindowsEvent::Value;

constexpr EventOrigin in_log(EventOrigin origin, std::string_view log) {
  origin.log = log;
  return origin;
}

constexpr EventOrigin kSystem{"Microsoft-Windows-FailoverClustering",
                              "baf908ea-3421-4ca9-9b84-6689b8c6f85f", "System", true};
constexpr EventOrigin kOperational =
    in_log(kSystem, "Microsoft-Windows-FailoverClustering/Operational");
constexpr EventOrigin kVmResource{"Microsoft-Windows-Hyper-V-High-Availability",
                                  "64e92abc-910c-4770-bd9c-c3c54699b8f9",
                                  "Microsoft-Windows-Hyper-V-High-Availability-Admin", true, true};
constexpr EventOrigin kVmms{"Microsoft-Windows-Hyper-V-VMMS",
                            "6066f867-7ca1-4418-85fd-36e3f9c0600c",
                            "Microsoft-Windows-Hyper-V-VMMS-Admin", false, true};
constexpr EventOrigin kVmmsOperational =
    in_log(kVmms, "Microsoft-Windows-Hyper-V-VMMS-Operational");
constexpr EventOrigin kWorker{"Microsoft-Windows-Hyper-V-Worker",
                              "51ddfa29-d5c8-4803-be4b-2ecb715570fe",
                              "Microsoft-Windows-Hyper-V-Worker-Admin", false, true};

constexpr EventTask kNoTask;
constexpr EventTask kResources{3, "Resource Control Manager"};
constexpr EventTask kNodes{5, "Node Mgr"};
constexpr EventTask kService{8, "Startup/Shutdown"};
constexpr EventTask kVolumes{38, "Cluster Shared Volume"};
constexpr EventTask kQuorum{42, "Quorum Manager"};

constexpr Datum kNode{"NodeName", object_name};
constexpr Datum kRole{"ResourceGroup", role_name};
constexpr Datum kResource{"ResourceName", resource_name};
constexpr Datum kSource{"SourceNode", old_value};
constexpr Datum kTarget{"DestinationNode", new_value};
constexpr Datum kInterface{"InterfaceName", interface_name};
constexpr Datum kNetwork{"NetworkName", network_name};
constexpr Datum kShare{"ShareName", share_path};
constexpr Datum kVms{"VirtualMachines", role_names};
constexpr Datum kVolume{"VolumeName", object_name};
constexpr Datum kDisk{"ResourceName", volume_resource};
constexpr Datum kVm{"VmName", object_name};
constexpr Datum kGuid{"VmId", vm_guid};
constexpr Datum kText{"ErrorMessage", reason_text};
constexpr Datum kCode{"ErrorCode", migration_error};
constexpr Datum kCause{"", cause};

// The messages are failsim's own, apart from the short phrases that scripts search for.
// clang-format off
const std::vector<WindowsEvent>& table() {
  static const std::vector<WindowsEvent> rows = {
    {1011, kWarning, kSystem, kNodes, kOtherNodes, nullptr,
     "A node was evicted.", "Cluster node '%1' has been evicted.", {kNode}},
    {1062, kInformation, kOperational, kService, kItsNode, nullptr,
     "The node joined the cluster.", "The node joined the failover cluster '%1'.",
     {{"ClusterName", cluster_name}}},
    {kServiceStopped, kInformation, kOperational, kService, kLocal, nullptr,
     "The cluster service was stopped.", "The Cluster service was stopped."},
    {1069, kError, kSystem, kResources, kPreviousNode, on::restarts_failed_guest,
     "A resource failed.",
     "Cluster resource '%1' of type '%3' in clustered role '%2' failed with error code '%5'.%6",
     {kResource, kRole, {"ResTypeDll", resource_type}, kText, {"ErrorCode", resource_error},
      kCause}},
    {kServiceHalted, kCritical, kSystem, kService, kLocal, nullptr,
     "The cluster service halted, because it cannot go on safely.",
     "The Cluster service was halted with error code '%1', because it cannot continue safely.",
     {{"ErrorCode"}}},
    {1106, kError, kVmmsOperational, kNoTask, kItsNode, on::fails_migration,
     "Hyper-V traced the error of a migration.",
     "The migration of '%1' ended with an error (%4).%5",
     {kVm, kGuid, kText, kCode, kCause}},
    {1125, kInformation, kOperational, kNoTask, kAllNodes, nullptr,
     "A network interface is Up.", "Cluster network interface '%1' is operational.",
     {kInterface, kNode, kNetwork}},
    {1126, kWarning, kSystem, kNoTask, kAllNodes, nullptr,
     "A network interface is unreachable.",
     "Cluster network interface '%1' is unreachable from some nodes.",
     {kInterface, kNode, kNetwork}},
    {1127, kError, kSystem, kNoTask, kAllNodes, nullptr,
     "A network interface failed.", "Cluster network interface '%1' failed.",
     {kInterface, kNode, kNetwork}},
    {1128, kInformation, kOperational, kNoTask, kAllNodes, nullptr,
     "A network is Up.", "Cluster network '%1' is operational.", {kNetwork}},
    {1129, kError, kSystem, kNoTask, kAllNodes, nullptr,
     "A network is partitioned.", "Cluster network '%1' is partitioned.", {kNetwork}},
    {1130, kError, kSystem, kNoTask, kAllNodes, nullptr,
     "A network is Down.", "Cluster network '%1' is down.", {kNetwork}},
    {kNodeRemoved, kCritical, kSystem, kNodes, kOtherNodes, nullptr,
     "A node was removed from the active membership.",
     "Cluster node '%1' was removed from the active failover cluster membership.", {kNode}},
    {kRoleNotDrained, kError, kSystem, kResources, kItsNode, nullptr,
     "A drain could not move a group.",
     "The drain could not move cluster role '%1', which failed with error code %2.",
     {kRole, {"ErrorCode", drain_error}}},
    {kResourceHostEnded, kCritical, kSystem, kResources, kLocal, nullptr,
     "The resource host ended after the loss of quorum.",
     "The Resource Hosting Subsystem (RHS) was terminated, because the node has no quorum."},
    {1153, kInformation, kOperational, kResources, kItsNode, on::fails_over,
     "A group is failing over.",
     "The cluster begins to fail over the clustered role '%1' from node '%2' to node '%3'.",
     {kRole, kSource, kTarget}},
    {1154, kInformation, kOperational, kResources, kItsNode, on::fails_back,
     "A group is failing back.",
     "The cluster begins to fail back the clustered role '%1' from node '%2' to node '%3'.",
     {kRole, kSource, kTarget}},
    {kQuorumLost, kCritical, kSystem, kQuorum, kLocal, nullptr,
     "The node lost quorum.", "The node has left the cluster, because quorum was lost."},
    {1200, kInformation, kOperational, kResources, kItsNode, on::begins_start,
     "A VM's group is being brought online.",
     "The cluster begins to bring the clustered role '%1' online.", {kRole}},
    {1201, kInformation, kOperational, kResources, kItsNode, on::has_started,
     "A VM's group is online.", "The cluster brought the clustered role '%1' online.", {kRole}},
    {1203, kInformation, kOperational, kResources, kItsNode, on::begins_stop,
     "A VM's group is being taken offline.",
     "The cluster begins to bring the clustered role '%1' offline.", {kRole}},
    {1204, kInformation, kOperational, kResources, kItsNode, on::has_stopped,
     "A VM's group is offline.", "The cluster brought the clustered role '%1' offline.", {kRole}},
    {1205, kError, kSystem, kResources, kItsNode, on::stays_failed,
     "A group could not be brought online or offline.",
     "The cluster failed to bring clustered role '%1' online or offline.%2", {kRole, kCause}},
    {1251, kWarning, kSystem, kResources, kItsNode, nullptr,
     "A VM was preempted by a VM with a higher priority.",
     "Clustered role '%2' was preempted by '%1', which has a higher priority.",
     {{"PreemptingGroup", preempting_role}, kRole}},
    {1254, kError, kSystem, kResources, kItsNode, nullptr,
     "A group was left Failed.",
     "Clustered role '%1' has exceeded its failover threshold or has no node left, so it stays "
     "Failed.%2", {kRole, kCause}},
    {1255, kError, kSystem, kResources, kItsNode, on::loses_protected_network,
     "A VM lost a protected network.",
     "Cluster resource '%1' in clustered role '%2' has lost a critical network.%3",
     {kResource, kRole, kCause}},
    {kDatabaseOutdated, kCritical, kSystem, kService, kLocal, nullptr,
     "The node cannot form the cluster, because its copy of the cluster database is not the "
     "latest.",
     "The Cluster service failed to start, because the node lacks the latest copy of the cluster "
     "database."},
    {1562, kWarning, kSystem, kNoTask, kItsNode, on::fails_share_witness,
     "The file share witness failed.",
     "File share witness resource '%1' failed a health check on '%2'.", {kResource, kShare}},
    {1564, kCritical, kSystem, kNoTask, kItsNode, on::loses_share_witness,
     "The file share witness is unreachable.",
     "File share witness resource '%1' failed to arbitrate, because '%2' is unreachable.",
     {kResource, kShare}},
    {1637, kInformation, kOperational, kResources, kItsNode, nullptr,
     "The state of a resource changed.",
     "Cluster resource '%1' in clustered role '%2' went from state %3 to state %4.",
     {kResource, kRole, {"OldState", old_value}, {"NewState", new_value}}},
    {1641, kInformation, kOperational, kResources, kItsNode, nullptr,
     "A group is moving.",
     "Clustered role '%1' is moving from cluster node '%2' to cluster node '%3'.",
     {kRole, kSource, kTarget}},
    {1672, kCritical, kSystem, kNodes, kOtherNodes, nullptr,
     "A node was quarantined.",
     "Cluster node '%1' has been quarantined until '%3', because it failed too often.",
     {kNode, {"FailureCount", failure_count}, {"QuarantineEnd", quarantine_end}}},
    {1673, kWarning, kSystem, kNodes, kOtherNodes, nullptr,
     "A node was isolated.", "Cluster node '%1' is now in the isolated state.", {kNode}},
    {kSelfQuarantined, kError, kSystem, kNodes, kLocal, nullptr,
     "The node cannot join, because it is quarantined.",
     "This node has been quarantined by '%1', and cannot join until '%2'.",
     {{"QuarantinedBy"}, {"QuarantineEnd"}}},
    {1677, kError, kSystem, kResources, kItsNode, on::fails_drain,
     "A drain failed.", "Node drain failed on '%1'.%2", {kNode, kCause}},
    {1680, kInformation, kOperational, kNodes, kOtherNodes, nullptr,
     "A node is no longer isolated.", "Cluster node '%1' has left the isolated state.", {kNode}},
    {1681, kWarning, kSystem, kResources, kOtherNodes, on::begins_isolation,
     "The VMs of an isolated node are unmonitored.",
     "The virtual machines on node '%1' are unmonitored: '%2'.", {kNode, kVms}},
    {1682, kInformation, kOperational, kResources, kOtherNodes, on::ends_isolation,
     "The VMs of a node are monitored again, or fail over.",
     "The virtual machines of node '%1' are monitored again, or fail over: '%2'.", {kNode, kVms}},
    {3050, kError, kWorker, kNoTask, kTargetNode, on::target_lacks_memory,
     "The target of a migration has insufficient memory.",
     "'%1' could not initialize memory (%4).%5", {kVm, kGuid, kText, kCode, kCause}},
    {5120, kWarning, kSystem, kVolumes, kAllNodes, nullptr,
     "A Cluster Shared Volume is paused.",
     "Cluster Shared Volume '%1' ('%2') is in a paused state because of '%3'.%4",
     {kVolume, kDisk, {"ErrorCode", volume_status}, kCause}},
    {5121, kInformation, kOperational, kVolumes, kAllNodes, nullptr,
     "A Cluster Shared Volume uses redirected access.",
     "Cluster Shared Volume '%1' ('%2') is no longer directly accessible, so I/O is redirected.%3",
     {kVolume, kDisk, kCause}},
    {5142, kError, kSystem, kVolumes, kAllNodes, nullptr,
     "A Cluster Shared Volume is not accessible.",
     "Cluster Shared Volume '%1' ('%2') is no longer accessible because of '%3'.%4",
     {kVolume, kDisk, {"ErrorCode", volume_status}, kCause}},
    {kOverruled, kError, kSystem, kService, kLocal, nullptr,
     "Quorum was forced elsewhere, so the node restarts to rejoin.",
     "The Cluster service restarts to rejoin, because quorum was forced on another node."},
    {kCannotForm, kError, kSystem, kService, kLocal, nullptr,
     "The node cannot form the cluster, because it has no quorum.",
     "The cluster failed to start, because the node reaches too few votes.",
     {{"VotesRequired"}, {"VotesAvailable"}, {"NodesWithVotes"}}},
    {20415, kInformation, kVmms, kNoTask, kPreviousNode, on::ends_blackout<false>,
     "A live migration completed with a normal blackout.",
     "The live migration of virtual machine '%1' had a blackout time of %3 seconds (VMID %2).",
     {{"Parameter0", object_name}, {"Parameter1", vm_guid}, {"Parameter2", blackout_seconds}}},
    {20417, kInformation, kVmms, kNoTask, kPreviousNode, on::ends_blackout<true>,
     "A live migration completed with a blackout of more than a second.",
     "The live migration of virtual machine '%1' had a long blackout time of %3 seconds (VMID %2).",
     {{"Parameter0", object_name}, {"Parameter1", vm_guid}, {"Parameter2", blackout_seconds}}},
    {20418, kInformation, kVmms, kNoTask, kPreviousNode, on::has_migrated,
     "Hyper-V completed a live migration.",
     "Hyper-V successfully completed the live migration of virtual machine '%1' in %3 s (VMID %2).",
     {{"Parameter0", object_name}, {"Parameter1", vm_guid}, {"", migration_seconds}}},
    {21024, kError, kVmms, kNoTask, kItsNode, on::fails_migration,
     "A migration failed on the source node.",
     "The migration of '%1' failed at migration source '%3' (%4). Its VMID is %2.%5",
     {kVm, kGuid, {"Parameter0", old_value}, {"", migration_error}, kCause}},
    {21026, kError, kVmms, kNoTask, kTargetNode, on::fails_migration,
     "A migration failed on the target node.",
     "The migration of '%1' failed at migration destination '%3' (%4). Its VMID is %2.%5",
     {kVm, kGuid, {"Parameter0", new_value}, {"", migration_error}, kCause}},
    {21111, kError, kVmResource, kNoTask, kItsNode, on::refuses_migration,
     "A live migration failed.", "Live migration of '%1' failed.", {kResource}},
    {21119, kInformation, kVmResource, kNoTask, kItsNode, on::has_started,
     "A VM was started.", "'%1' has started its virtual machine.", {kResource}},
    {21300, kInformation, kVmResource, kNoTask, kItsNode, on::begins_migration,
     "A live migration began on the source node.",
     "The live migration of '%2' started on the source node (VMID %1).", {kGuid, kResource}},
    {21301, kInformation, kVmResource, kNoTask, kPreviousNode, nullptr,
     "A live migration completed on the source node.",
     "The live migration of '%3' completed on the source node after %2 s (VMID %1).",
     {kGuid, {"Time", migration_seconds}, kResource}},
    {21304, kInformation, kVmResource, kNoTask, kItsNode, on::begins_handover,
     "The Move phase began on the source node.",
     "The Move phase of '%2' started on the source node (VMID %1).", {kGuid, {"", resource_name}}},
    {21307, kInformation, kVmResource, kNoTask, kItsNode, on::has_migrated,
     "A live migration completed on the target node.",
     "The live migration of '%3' completed on the target node after %2 s (VMID %1).",
     {kGuid, {"Time", migration_seconds}, kResource}},
    {21502, kError, in_log(kVmResource, "System"), kNoTask, kItsNode, on::fails_migration,
     "A live migration failed, and this entry has the cause.", "%3",
     {kResource, kGuid, {"ErrorMessage", migration_failure}}},
  };
  return rows;
}
// clang-format on

}  // namespace
}  // namespace event_data

// Each log of a provider has one bit, beginning with the highest.
std::uint64_t WindowsEvent::keywords() const {
  return std::uint64_t{1} << (origin.log.ends_with("Operational") ? 62U : 63U);
}

std::span<const WindowsEvent> windows_events() {
  return event_data::table();
}

const WindowsEvent* find_windows_event(std::uint16_t id) {
  const std::span<const WindowsEvent> events = windows_events();
  const auto found = std::ranges::find(events, id, &WindowsEvent::id);
  return found == events.end() ? nullptr : &*found;
}

std::vector<const WindowsEvent*> windows_events_of(const pb::EventRecord& event) {
  // A group that restarts on its node does not move.
  const bool stays = event_match::is_new_owner(event) &&
                     event_field(event, "from").text() == event_field(event, "to").text();
  const std::uint16_t declared = stays ? 0 : standing_of(event).id;
  std::vector<const WindowsEvent*> found;
  for (const WindowsEvent& one : windows_events()) {
    if (one.origin.is_of_cluster && event.log_data().is_unclustered()) continue;
    if (one.id == declared || (one.matches != nullptr && one.matches(event))) found.push_back(&one);
  }
  return found;
}

}  // namespace failsim
