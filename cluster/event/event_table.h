// Declares every kind of cluster event, with its fields, severity and Windows event ID.
//
// Events are written when a command is applied (apply/change.h), and are read by invariant
// checkers, reports, scenarios and clients. Using a kind or field that is not in this table is a
// compile error, and so is a kind without a row in sentence_table.cc. docs/reference/events.md is
// generated from both tables.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "cluster/event/reasons.h"

namespace failsim {

enum class EventValue : std::uint8_t { kText, kNumber, kFlag, kNamed };

struct EventField {
  std::string_view name;
  EventValue value;
  std::string_view meaning;
  bool is_pinned = false;  // part of the expected events of a scenario: each run has the same
};

// Numbered as in the event log of Windows.
enum class EventLevel : std::uint8_t { kCritical = 1, kError = 2, kWarning = 3, kInformation = 4 };

constexpr std::string_view name(EventLevel level) {
  constexpr std::string_view kNames[] = {"", "Critical", "Error", "Warning", "Information"};
  return kNames[static_cast<std::size_t>(level)];
}

struct EventKind {
  static constexpr std::size_t kMostFields = 9;

  std::string_view name;
  std::string_view meaning;
  EventField declared[kMostFields] = {};  // as they are written; the rest is empty
  EventLevel level = EventLevel::kInformation;
  std::uint16_t id = 0;  // in the logs of a real cluster; 0 if there is none
  // A new kind is left out of the expected events of scenarios, so that released ones still pass.
  bool is_pinned = true;

  constexpr std::span<const EventField> fields() const {
    std::size_t count = 0;
    while (count < kMostFields && !declared[count].name.empty()) ++count;
    return {declared, count};
  }
};

namespace event_fields {
using enum EventValue;
inline constexpr EventField kVm{"vm", kText, "the name of the VM"};
inline constexpr EventField kJob{"job_id", kNumber, "the task ID of the migration", true};
inline constexpr EventField kFromState{"from", kNamed, "the previous state", true};
inline constexpr EventField kToState{"to", kNamed, "the new state", true};
inline constexpr EventField kFault{"fault", kNumber, "the ID of the fault", true};
inline constexpr EventField kOrder{
    "order", kText, "the fault's kind, target and parameters, written as one line", true};
inline constexpr EventField kEpoch{
    "epoch", kText,
    "the ownership epoch, which is two numbers joined by a dot, such as `1.7`. The first number "
    "increases when quorum is forced or the cluster is restored or re-created. The second "
    "number increases whenever a node takes ownership."};
inline constexpr EventField kBy{"by", kText, "who injected the fault", true};
inline constexpr EventField kEarlier{
    "earlier_ms", kNumber,
    "how long before the event it happened, as without quorum; 0 if that is less than a second"};
inline constexpr EventField kCopiesOf{"of", kText, "the node that has the copies"};
inline constexpr EventField kOnNetwork{"network", kText, "the name of the network", true};

inline constexpr EventKind kKinds[] = {
    {"vm-created",
     "A VM was created.",
     {kVm,
      {"vm_id", kText, "the GUID of the VM"},
      {"memory_bytes", kNumber, "the memory size of the VM"}}},
    {"vm-deleted", "A VM was deleted.", {kVm}},
    {"vm-clustered",
     "A VM was added to the cluster or taken out of it.",
     {kVm, {"is_clustered", kFlag, "true if the VM is now a clustered role", true}}},
    {"hardware",
     "The hardware, the checkpoints or the key-value data of a VM changed.",
     {kVm, {"change", kText, "the request that changed it, such as `add-adapter`", true}}},
    {"hardware-invalid",
     "An upgrade could not convert hardware that was stored as JSON.",
     {{"reason", kText, "what is wrong with the JSON, and the JSON itself"}},
     EventLevel::kWarning},
    {"disk",
     "A virtual hard disk was created, resized or deleted.",
     {{"change", kText, "`create`, `resize` or `delete`", true}}},
    {"configuration",
     "An affinity rule, a group set or another configuration object was created or deleted.",
     {{"change", kText, "`create` or `delete`", true}}},
    {"renamed",
     "An object was renamed. The event names it by its new name.",
     {{"from", kText, "the previous name", true}}},
    {"vm-state", "The state of a VM changed.", {kVm, kFromState, kToState}},
    {"vm-operation-failed",
     "An operation on a VM failed.",
     {kVm, {"method", kText, "the operation", true}, {"reason", kText, "why the operation failed"}},
     EventLevel::kError,
     1069},
    {"vm-disconnected",
     "A network adapter of a VM lost its virtual switch, or the switch lost its network.",
     {kVm, {"reason", kText, "what the adapter has lost"}},
     EventLevel::kWarning,
     0,
     false},
    {"vm-reconnected",
     "All network adapters of a VM work again.",
     {kVm},
     EventLevel::kInformation,
     0,
     false},
    {"local-file",
     "A VM with a file on a local drive got a new owner node. Only the history of an upgraded "
     "cluster has this event.",
     {kVm, {"reason", kText, "which file is local"}},
     EventLevel::kWarning,
     0,
     false},
    {"vm-waits-for-room",
     "The owner node of a VM failed, and no other node can take the VM. The VM stays off until a "
     "node can.",
     {kVm, {"reason", kText, "why no node can take the VM"}},
     EventLevel::kError,
     1205},
    {"vm-left-failed",
     "A VM reached the `FailoverThreshold` of its group, or has failed on every node. The VM stays "
     "off until it is retried.",
     {kVm, {"reason", kText, "the failover limit that the VM reached"}},
     EventLevel::kError,
     1254},
    {"owner",
     "A VM has a new owner node, or its owner node has restarted and taken ownership again.",
     {kVm,
      {"from", kText, "the previous owner node", true},
      {"to", kText, "the new owner node", true},
      kEpoch,
      {"reason", kText,
       "why the owner changed: either the kind of move, such as \"live migration\", or the cause "
       "of a failover"}},
     EventLevel::kInformation,
     1641},
    {"vm-moves",
     "The cluster started to move a VM automatically.",
     {kVm, {"target", kText, "the target node", true}, {"reason", kText, "why"}},
     EventLevel::kInformation,
     1641},
    {"vm-preempted",
     "A VM was stopped to free memory for a VM with a higher priority. The stopped VM restarts "
     "when memory is available.",
     {kVm, {"by", kText, "the VM that needs the memory", true}},
     EventLevel::kWarning,
     1251},
    {"guest",
     "Something happened inside a guest.",
     {kVm,
      {"does", kText,
       "what the guest did (`hang`, `fail-application`, `recover`, `restart`, `shutdown` or "
       "`grow`)",
       true},
      {"memory_bytes", kNumber, "the current memory size of the guest"}}},
    {"undo-disks",
     "The undo disks of a VM were merged or discarded.",
     {kVm,
      {"how", kText, "merged or discarded", true},
      {"bytes", kNumber, "the size of the undo disks"}}},
    {"storage-moves",
     "A storage move started: the files of a VM are being copied to another volume.",
     {kVm,
      {"from", kText, "the source volume", true},
      {"to", kText, "the target volume", true},
      {"bytes", kNumber, "the size of the files"}}},
    {"storage-moved",
     "A storage move finished.",
     {kVm, {"to", kText, "the volume that now contains the files", true}}},
    {"volume-added", "A Cluster Shared Volume was added.", {}},
    {"volume-removed", "A Cluster Shared Volume was removed.", {}},
    {"volume-degraded",
     "A node's copies of a Storage Spaces Direct volume became stale, or their repair was "
     "interrupted.",
     {kCopiesOf},
     EventLevel::kWarning,
     0,
     false},
    {"volume-repairing",
     "The repair of a node's copies of a volume began.",
     {kCopiesOf},
     EventLevel::kInformation,
     0,
     false},
    {"volume-repaired",
     "A node's copies of a volume are up to date again.",
     {kCopiesOf},
     EventLevel::kInformation,
     0,
     false},
    {"volume-state",
     "The state or the coordinator node of a Cluster Shared Volume changed.",
     {kFromState,
      kToState,
      {"coordinator", kText, "the current or most recent coordinator node", true},
      {"reason", kText, "why"}}},
    {"storage-silent",
     "A node reported that the Cluster Shared Volumes do not answer it (`GuestWaitThreshold`).",
     {{"for_ms", kNumber, "how long the node has been waiting"}},
     EventLevel::kError,
     0,
     false},
    {"storage-silence-ended",
     "The Cluster Shared Volumes answer a node again, or the node has ceased to report on them.",
     {{"for_ms", kNumber, "how long the silence has lasted"},
      {"has_expired", kFlag, "true if the node's report has expired"}},
     EventLevel::kInformation,
     0,
     false},
    {"group-created", "A group without a VM was created.", {}},
    {"group-deleted", "A group without a VM was deleted.", {}},
    {"group-owner",
     "A group without a VM has a new owner node, or its owner node has restarted and taken "
     "ownership again.",
     {{"from", kText, "the previous owner node", true},
      {"to", kText, "the new owner node", true},
      kEpoch,
      {"reason", kText,
       "why the owner changed: either \"moved\" for a planned move, or the cause of a failover"}},
     EventLevel::kInformation,
     1641},
    {"group-moves",
     "A group without a VM started to move.",
     {{"target", kText, "the target node", true}, {"reason", kText, "why"}},
     EventLevel::kInformation,
     1641},
    {"group-left-failed",
     "A resource reached its restart limit, and its group cannot fail over to another node.",
     {{"reason", kText, "why the group cannot fail over"}},
     EventLevel::kError,
     1254},
    {"group-cannot-leave",
     "A group cannot leave a node that is stopping or is drained by force. The group is taken "
     "offline, and starts again as soon as a node can take it.",
     {{"reason", kText, "why the group cannot move"}},
     EventLevel::kError,
     1137},
    {"resource-added", "A resource was added to a group.", {{"group", kText, "the group", true}}},
    {"resource-depends",
     "A dependency between two resources was added or removed.",
     {{"on", kText, "the resource that the other resource depends on", true},
      {"no_more", kFlag, "true if the dependency was removed", true}}},
    {"resource-dependencies",
     "All dependencies of a resource were replaced.",
     {{"expression", kText, "the new dependency expression", true}}},
    {"resource-removed",
     "A resource was removed.",
     {{"group", kText, "the group that contained the resource", true}}},
    {"resource-state",
     "The state of a resource changed.",
     {kFromState,
      kToState,
      {"group", kText, "the group of the resource"},
      {"reason", kText, "why the resource failed"}},
     EventLevel::kInformation,
     1637},
    {"queued",
     "A migration was queued.",
     {kVm, kJob, {"detail", kText, "what the migration is waiting for"}}},
    {"migration-state",
     "The `MigrationState` of a VM changed. The field `job_id` is 0 if a client set "
     "`MigrationState` directly.",
     {kVm, kFromState, kToState, kJob}},
    {"migration-failed",
     "A live migration failed, was canceled, or was refused before it began.",
     {kVm,
      {"job_id", kNumber, "the task ID of the migration, or 0 if it was refused"},
      {"outcome", kText, "`failed`, `canceled` or `refused`"},
      {"source", kText, "the source node"},
      {"target", kText, "the target node, or the node that came closest to being eligible"},
      {"phase", kText, "`Queued`, `Setup`, `Data Transfer` or `Move`; empty if it was refused"},
      {"check", kText, "the first failed check of `migrate --check` at its start, if any"},
      {"reason", kText, "the cause"},
      {"code", kNumber, "the number of the [error](errors.md)"}},
     EventLevel::kError,
     0,
     false},
    {"job-state",
     "A migration job was suspended, was resumed, is being terminated, or left the queue.",
     {kVm, kJob, kFromState, kToState}},
    {"not-converging",
     "A migration is not converging: the guest writes to memory faster than the memory can be "
     "copied.",
     {kVm, kJob, {"detail", kText, "the measured rates and a suggested remedy"}},
     EventLevel::kWarning,
     0},
    {"post-copy",
     "A migration switched to post-copy: the guest runs on the target node before all its memory "
     "has arrived.",
     {kVm,
      kJob,
      {"from", kText, "the node that has the memory pages that are not yet copied"},
      {"missing_bytes", kNumber, "the total size of the memory pages that are not yet copied"}}},
    {"pages-complete",
     "Post-copy finished: all memory has arrived on the target node.",
     {kVm,
      kJob,
      {"followed_pages", kNumber, "the number of pages copied after the switchover"},
      {"requested_pages", kNumber, "the number of pages that the guest had to wait for"},
      {"stalled_us", kNumber,
       "the total time that the guest waited for memory pages, in microseconds"}}},
    {"migrated",
     "A live migration succeeded.",
     {kVm,
      kJob,
      {"rounds", kNumber, "the number of pre-copy rounds"},
      {"bytes_sent", kNumber, "the number of bytes sent to the target node"},
      {"downtime_us", kNumber, "the downtime (blackout) of the guest"}},
     EventLevel::kInformation,
     21301},
    {"digest",
     "Every memory page was verified after a migration.",
     {kVm,
      kJob,
      {"match", kFlag,
       "true if the guest's memory is the same on the target node as on the source node", true},
      {"detail", kText, "the first difference"}}},
    {"node-state",
     "The state of a node changed: it joined, came Up or went Down.",
     {kFromState, kToState, {"reason", kText, "why"}},
     EventLevel::kInformation,
     1062},
    {"node-isolated",
     "A node is unreachable and was isolated. The node's VMs do not fail over until the resiliency "
     "period ends.",
     {{"for_ms", kNumber, "the resiliency period", true}},
     EventLevel::kWarning,
     1673},
    {"node-not-isolated",
     "The isolation of a node ended. If the node is still unreachable, its VMs may now fail over.",
     {{"reason", kText, "why", true}},
     EventLevel::kInformation,
     1680},
    {"node-quarantined",
     "A node was quarantined because it failed too often within an hour. A quarantined node cannot "
     "join the cluster.",
     {{"for_s", kNumber,
       "the duration of the quarantine in seconds. The value 4294967295 means that the quarantine "
       "lasts until a client clears it.",
       true}},
     EventLevel::kCritical,
     1672},
    {"node-quarantine-cleared", "A client cleared the quarantine of a node.", {}},
    {"node-added",
     "A node was added. The new node catches up with the Raft log before it gets a vote.",
     {}},
    {"node-evicted", "A node was evicted from the cluster.", {}, EventLevel::kWarning, 1011},
    {"node-resized",
     "The memory of a node changed.",
     {{"memory_bytes", kNumber, "the memory that is now available to VMs", true}}},
    {"witness",
     "A client configured the witness.",
     {{"name", kText, "share-witness (also for a cloud witness), disk-witness or none", true}}},
    {"witness-unreachable",
     "The cluster cannot reach its witness, so the witness resource is Failed.",
     {},
     EventLevel::kError,
     1069,
     false},
    {"vote",
     "A node or the witness gained or lost its vote.",
     {{"of", kText, "the name of the node or witness", true},
      {"weight", kNumber, "1 if the node or witness now has a vote, otherwise 0", true},
      {"votes", kNumber, "the new total number of votes", true},
      {"reason", kText, "why"}}},
    {"quorum-lost",
     "The cluster lost quorum. It can write this event only when quorum has returned.",
     {{"ago_ms", kNumber, "how long before this event the nodes noticed the loss"}},
     EventLevel::kCritical,
     0,
     false},
    {"quorum-regained",
     "The cluster has quorum again.",
     {{"for_ms", kNumber, "how long the nodes could not reach a majority of the votes"}},
     EventLevel::kInformation,
     0,
     false},
    {"quorum-forced",
     "Quorum was forced. The node on which quorum was forced is now the only voter. That node's "
     "copy of the cluster database is authoritative.",
     {{"recovery_epoch", kNumber,
       "the new recovery epoch, a number that increases whenever quorum is forced. Shared storage "
       "rejects VM owners from earlier recovery epochs."}},
     EventLevel::kCritical},
    {"quorum-not-forced", "Forced quorum ended, because a majority of the nodes is Up again.", {}},
    {"functional-level",
     "The cluster functional level was raised. Only the history of an upgraded cluster has this "
     "event.",
     {{"functional_level", kNumber, "the new value of `ClusterFunctionalLevel`", true}}},
    {"interface-up",
     "A node can reach the other nodes on this network again.",
     {kOnNetwork},
     EventLevel::kInformation,
     1125},
    {"interface-unreachable",
     "A node can reach only some of the other nodes on this network.",
     {kOnNetwork},
     EventLevel::kWarning,
     1126},
    {"interface-failed",
     "A node cannot reach any other node on this network.",
     {kOnNetwork},
     EventLevel::kError,
     1127},
    {"network-up",
     "All working interfaces on this network can reach each other.",
     {kOnNetwork},
     EventLevel::kInformation,
     1128},
    {"network-partitioned",
     "The network is partitioned: some nodes cannot reach each other on it.",
     {kOnNetwork},
     EventLevel::kError,
     1129},
    {"network-down",
     "The network is down: no node can reach another node on it.",
     {kOnNetwork},
     EventLevel::kError,
     1130},
    {"node-paused",
     "A node was paused, so no groups are placed on it.",
     {{"drain", kFlag, "true if the node is also being drained", true}}},
    {"drain-ended",
     "The drain of a node completed or failed.",
     {{"result", kText, "NodeDrainStatus", true},
      {"left", kNumber, "the number of VMs that remain on the node", true},
      {"reason", kText, "why those VMs remain"}}},
    {"node-resumed", "A paused node was resumed and accepts groups again.", {}},
    {"node-fenced",
     "The process of a node that was already Down is now confirmed to be dead.",
     {{"reason", kText, "the evidence"}},
     EventLevel::kWarning,
     0},
    {"task",
     "A task finished.",
     {{"task", kNumber, "the ID of the task", true},
      {"task_kind", kText, "the operation that the task performed", true},
      {"result", kNamed, "VMTaskResult", true}}},
    {"property",
     "A client set a property.",
     {{"name", kText, "the name of the property", true}, {"value", kText, "the new value", true}}},
    {"time-advanced",
     "A client advanced cluster time.",
     {{"by_ms", kNumber, "how far cluster time was advanced", true}}},
    {"fault-injected",
     "A fault was injected.",
     {kFault, kOrder, kBy, kEarlier},
     EventLevel::kWarning,
     0},
    {"fault-healed", "A fault was healed before it expired.", {kFault, kOrder, kBy, kEarlier}},
    {"fault-expired", "A fault expired.", {kFault, kOrder, kBy, kEarlier}},
};

// Overrides the severity and ID of an event when one of its fields has a particular value.
struct SeverityOverride {
  std::string_view kind;
  std::string_view field;
  std::string_view value;
  EventLevel level;
  std::uint16_t id;
};
inline constexpr SeverityOverride kSeverityOverrides[] = {
    {"node-state", "to", "Down", EventLevel::kCritical, 1135},
    {"resource-state", "to", "Failed", EventLevel::kError, 1069},
    {"migration-state", "to", "Failure", EventLevel::kError, 21111},
    {"migration-failed", "outcome", "canceled", EventLevel::kInformation, 0},
    {"drain-ended", "result", "Failed", EventLevel::kError, 1137},
    {"volume-state", "to", "Paused", EventLevel::kWarning, 5120},
    {"volume-state", "to", "ActiveVolumeRedirected", EventLevel::kInformation, 5121},
    {"volume-state", "to", "Unavailable", EventLevel::kError, 5142},
    {"digest", "match", "false", EventLevel::kCritical, 0},
};
}  // namespace event_fields

constexpr std::span<const EventKind> event_kinds() {
  return event_fields::kKinds;
}

// Null if there is none.
constexpr const EventKind* find_event_kind(std::string_view name) {
  for (const EventKind& kind : event_kinds()) {
    if (kind.name == name) return &kind;
  }
  return nullptr;
}

// The name of a kind, looked up by the compiler.
struct EventKindName {
  consteval EventKindName(const char* name) : text(name) {  // NOLINT: implicit by design
    for (const EventKind& kind : event_kinds()) {
      if (kind.name == text) return;
    }
    throw "There is no such kind of event.";
  }
  std::string_view text;
};

// The name of a field of any kind, likewise.
struct EventFieldName {
  consteval EventFieldName(const char* name) : text(name) {  // NOLINT: implicit by design
    for (const EventKind& kind : event_kinds()) {
      for (const EventField& field : kind.fields()) {
        if (field.name == text) return;
      }
    }
    throw "No event has such a field.";
  }
  std::string_view text;
};

// Returns true if `kind`, taken from a record or its JSON, is the named kind.
constexpr bool is_event(std::string_view kind, EventKindName name) {
  return kind == name.text;
}

}  // namespace failsim
