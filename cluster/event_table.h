// Events of record: what people are told of the cluster, each kind with its fields declared once.
//
// Applying a command writes them (state/change.h); invariants, reports, scenarios and clients read
// them. A name that this table does not have does not compile. docs/reference/events.md is made
// from it.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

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
  static constexpr std::size_t kMostFields = 5;

  std::string_view name;
  std::string_view meaning;
  EventField declared[kMostFields] = {};  // as they are written; the rest is empty
  EventLevel level = EventLevel::kInformation;
  std::uint16_t id = 0;  // in the logs of a real cluster; 0 if there is none

  constexpr std::span<const EventField> fields() const {
    std::size_t count = 0;
    while (count < kMostFields && !declared[count].name.empty()) ++count;
    return {declared, count};
  }
};

namespace event_fields {
using enum EventValue;
inline constexpr EventField kVm{"vm", kText, "its name"};
inline constexpr EventField kJob{"job_id", kNumber, "the migration's task", true};
inline constexpr EventField kFromState{"from", kNamed, "the state before", true};
inline constexpr EventField kToState{"to", kNamed, "the state now", true};
inline constexpr EventField kFault{"fault", kNumber, "its number", true};
inline constexpr EventField kOrder{"order", kText, "what was ordered, in one line", true};
inline constexpr EventField kBy{"by", kText, "who ordered it", true};
inline constexpr EventField kOnNetwork{"network", kText, "its name", true};

inline constexpr EventKind kKinds[] = {
    {"vm-created",
     "There is a new VM.",
     {kVm, {"vm_id", kText, "its GUID"}, {"memory_bytes", kNumber, "its memory"}}},
    {"vm-deleted", "A VM is no more.", {kVm}},
    {"vm-state", "EnabledState of a VM has changed.", {kVm, kFromState, kToState}},
    {"vm-operation-failed",
     "A VM could not do what it was asked to.",
     {kVm,
      {"method", kText, "what it was asked to do", true},
      {"reason", kText, "why it could not"}},
     EventLevel::kError,
     1069},
    {"vm-waits-for-room",
     "The node of a VM is gone and no other has room for it: it is off, and starts when one has.",
     {kVm, {"reason", kText, "how much it needs"}},
     EventLevel::kError,
     1205},
    {"vm-left-failed",
     "A VM has failed over as often as its group may: it is off, and starts when it may again.",
     {kVm, {"reason", kText, "how often that is"}},
     EventLevel::kError,
     1254},
    {"owner",
     "A VM belongs to another node, or to another process of its node.",
     {kVm,
      {"from", kText, "the node before", true},
      {"to", kText, "the node now", true},
      {"epoch", kText, "RECOVERY.COUNTER of the ownership"},
      {"reason", kText, "\"live migration\", or why it failed over"}},
     EventLevel::kInformation,
     1641},
    {"vm-moves",
     "The cluster moves a VM by itself.",
     {kVm, {"target", kText, "the node it goes to", true}, {"reason", kText, "why"}},
     EventLevel::kInformation,
     1641},
    {"vm-preempted",
     "A VM was stopped to make room for one of a higher priority; it starts when there is room.",
     {kVm, {"by", kText, "the VM that needs the room", true}},
     EventLevel::kWarning,
     1251},
    {"guest",
     "A guest has done something by itself.",
     {kVm,
      {"does", kText, "hang, fail-application, recover, restart, shutdown or grow", true},
      {"memory_bytes", kNumber, "the memory that it has now"}}},
    {"undo-disks",
     "The undo disks of a VM are empty again.",
     {kVm, {"how", kText, "merged or discarded", true}, {"bytes", kNumber, "what they held"}}},
    {"storage-moves",
     "The files of a VM are being copied to another volume.",
     {kVm,
      {"from", kText, "the volume that has them", true},
      {"to", kText, "the one that gets them", true},
      {"bytes", kNumber, "how much that is"}}},
    {"storage-moved",
     "The files of a VM lie on another volume.",
     {kVm, {"to", kText, "that volume", true}}},
    {"volume-added", "There is a new shared volume.", {}},
    {"volume-removed", "A shared volume is no more.", {}},
    {"volume-state",
     "A shared volume is in another state, or has another coordinator.",
     {kFromState,
      kToState,
      {"coordinator", kText, "the node that is, or was last", true},
      {"reason", kText, "why"}}},
    {"group-created", "There is a new group without a VM.", {}},
    {"group-deleted", "A group without a VM is no more.", {}},
    {"group-owner",
     "A group without a VM belongs to another node, or to another process of its node.",
     {{"from", kText, "the node before", true},
      {"to", kText, "the node now", true},
      {"epoch", kText, "RECOVERY.COUNTER of the ownership"},
      {"reason", kText, "\"moved\", or why it failed over"}},
     EventLevel::kInformation,
     1641},
    {"group-moves",
     "A group without a VM is moved.",
     {{"target", kText, "the node it goes to", true}, {"reason", kText, "why"}},
     EventLevel::kInformation,
     1641},
    {"group-left-failed",
     "A resource failed too often, and its group does not leave the node.",
     {{"reason", kText, "why it does not"}},
     EventLevel::kError,
     1254},
    {"resource-added", "A group has a new resource.", {{"group", kText, "the group", true}}},
    {"resource-depends",
     "A resource waits for another one, or does so no more.",
     {{"on", kText, "the one that has to be online first", true},
      {"no_more", kFlag, "whether that is over", true}}},
    {"resource-removed", "A resource is no more.", {{"group", kText, "the group it was in", true}}},
    {"resource-state",
     "The state of a resource has changed.",
     {kFromState, kToState, {"group", kText, "its group"}, {"reason", kText, "why it failed"}},
     EventLevel::kInformation,
     1637},
    {"queued",
     "A migration waits for its turn.",
     {kVm, kJob, {"detail", kText, "what it waits for"}}},
    {"migration-state",
     "MigrationState of a VM has changed; job_id is 0 when a client wrote it.",
     {kVm, kFromState, kToState, kJob}},
    {"job-state",
     "A migration was suspended or resumed, is being ended, or begins after it has waited.",
     {kVm, kJob, kFromState, kToState}},
    {"not-converging",
     "A guest writes faster than its memory can be sent.",
     {kVm, kJob, {"detail", kText, "the numbers, and what would help"}},
     EventLevel::kWarning,
     0},
    {"post-copy",
     "A guest goes on at its target before all of its memory is there.",
     {kVm,
      kJob,
      {"from", kText, "the node that has the rest"},
      {"missing_bytes", kNumber, "how much that is"}}},
    {"pages-complete",
     "After a post-copy all of the memory has come.",
     {kVm,
      kJob,
      {"followed_pages", kNumber, "pages that came after the guest"},
      {"requested_pages", kNumber, "those of them that the guest had to wait for"},
      {"stalled_us", kNumber, "how long it waited in all"}}},
    {"migrated",
     "A live migration has succeeded.",
     {kVm,
      kJob,
      {"rounds", kNumber, "rounds of pre-copy"},
      {"bytes_sent", kNumber, "what went over the link"},
      {"downtime_us", kNumber, "how long the guest stood still"}},
     EventLevel::kInformation,
     21301},
    {"digest",
     "Every page was compared after a migration.",
     {kVm,
      kJob,
      {"match", kFlag, "whether the memory is what it was", true},
      {"detail", kText, "the first difference"}}},
    {"node-state",
     "A node has joined, or went Up or Down.",
     {kFromState, kToState, {"reason", kText, "why"}},
     EventLevel::kInformation,
     1062},
    {"node-isolated",
     "A node is not heard, and its VMs are left alone for as long as it may be isolated.",
     {{"for_ms", kNumber, "how long that is", true}},
     EventLevel::kWarning,
     1673},
    {"node-not-isolated",
     "A node is heard again, or its VMs are left alone no more.",
     {{"reason", kText, "why", true}},
     EventLevel::kInformation,
     1680},
    {"node-quarantined",
     "A node failed too often within an hour, and may not join.",
     {{"for_s", kNumber, "for how long; 4294967295 until it is cleared", true}},
     EventLevel::kCritical,
     1672},
    {"node-quarantine-cleared", "A client lets a node join again.", {}},
    {"node-added", "There is a new node. It learns the log before it votes.", {}},
    {"node-evicted", "A node is no member any more.", {}, EventLevel::kWarning, 1011},
    {"witness",
     "A client has chosen a witness.",
     {{"name", kText, "share-witness, disk-witness or none", true}}},
    {"vote",
     "A node or the witness has got a vote, or lost it.",
     {{"of", kText, "its name", true},
      {"weight", kNumber, "its vote now: 1 or 0", true},
      {"votes", kNumber, "how many there are now", true},
      {"reason", kText, "why"}}},
    {"quorum-forced",
     "What this node had stored is the cluster from now on, and it alone votes.",
     {{"recovery_epoch", kNumber, "the shared volume refuses owners of an earlier one"}},
     EventLevel::kCritical},
    {"quorum-not-forced", "A majority of the nodes is Up again.", {}},
    {"functional-level",
     "Every member runs a newer program: what came with it can be used.",
     {{"functional_level", kNumber, "ClusterFunctionalLevel now", true}}},
    {"interface-up",
     "A node reaches the others on this network again.",
     {kOnNetwork},
     EventLevel::kInformation,
     1125},
    {"interface-unreachable",
     "A node reaches only some of the others on this network.",
     {kOnNetwork},
     EventLevel::kWarning,
     1126},
    {"interface-failed",
     "A node reaches no other on this network.",
     {kOnNetwork},
     EventLevel::kError,
     1127},
    {"network-up",
     "The interfaces that have not failed reach each other.",
     {kOnNetwork},
     EventLevel::kInformation,
     1128},
    {"network-partitioned",
     "Some nodes do not reach each other on this network.",
     {kOnNetwork},
     EventLevel::kError,
     1129},
    {"network-down",
     "No node reaches another on this network.",
     {kOnNetwork},
     EventLevel::kError,
     1130},
    {"node-paused",
     "Nothing is placed on the node any more.",
     {{"drain", kFlag, "its VMs are moved away, too", true}}},
    {"drain-ended",
     "The VMs of a node were moved away, or could not be.",
     {{"result", kText, "NodeDrainStatus", true},
      {"left", kNumber, "VMs that are still there", true},
      {"reason", kText, "why they are"}}},
    {"node-resumed", "VMs may be placed on the node again.", {}},
    {"node-fenced",
     "The process of a node that was Down already is certainly dead.",
     {{"reason", kText, "how that is known"}},
     EventLevel::kWarning,
     0},
    {"task",
     "A task has ended.",
     {{"task", kNumber, "its number", true},
      {"task_kind", kText, "what it did", true},
      {"result", kNamed, "VMTaskResult", true}}},
    {"property",
     "A client has written a property.",
     {{"name", kText, "its name", true}, {"value", kText, "what it is now", true}}},
    {"time-advanced",
     "A client has turned the clock of policies on.",
     {{"by_ms", kNumber, "by how much", true}}},
    {"fault-injected",
     "Something was broken on purpose.",
     {kFault, kOrder, kBy},
     EventLevel::kWarning,
     0},
    {"fault-healed", "A fault was taken back.", {kFault, kOrder, kBy}},
    {"fault-expired", "The time of a fault is over.", {kFault, kOrder, kBy}},
};

// Where a value of a field makes more of an event than its kind does.
struct GraverEvent {
  std::string_view kind;
  std::string_view field;
  std::string_view value;
  EventLevel level;
  std::uint16_t id;
};
inline constexpr GraverEvent kGraver[] = {
    {"node-state", "to", "Down", EventLevel::kCritical, 1135},
    {"resource-state", "to", "Failed", EventLevel::kError, 1069},
    {"migration-state", "to", "Failure", EventLevel::kError, 21111},
    {"drain-ended", "result", "Failed", EventLevel::kError, 1137},
    {"volume-state", "to", "Paused", EventLevel::kWarning, 5120},
    {"volume-state", "to", "ActiveVolumeRedirected", EventLevel::kInformation, 5121},
    {"volume-state", "to", "Unavailable", EventLevel::kError, 5142},
    {"digest", "match", "false", EventLevel::kCritical, 0},
};
}  // namespace event_fields

// Reasons of an "owner" that no failover made: a guest went along, or nothing of the VM ran.
inline constexpr std::string_view kLiveMigration = "live migration";
inline constexpr std::string_view kQuickMigration = "quick migration";
inline constexpr std::string_view kMovedWhileOff = "moved while it was off";
inline constexpr std::string_view kMovedWithoutVm = "moved";
// Of a "node-state" by which another process speaks for the node: guests of the former are dead.
inline constexpr std::string_view kProcessJoined = "a process joined";
// Of a "group-owner" that is a failover.
inline constexpr std::string_view kResourceFailedThere = "a resource failed too often there";

constexpr bool is_failover(std::string_view reason) {
  return reason != kLiveMigration && reason != kQuickMigration && reason != kMovedWhileOff &&
         reason != kMovedWithoutVm;
}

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

// Whether the kind of an event, as a record or its JSON has it, is this one.
constexpr bool is_event(std::string_view kind, EventKindName name) {
  return kind == name.text;
}

}  // namespace failsim
