// These predicates say which cluster events a row of catalog.cc stands for.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "cluster/base/error.h"
#include "cluster/event/event_record.h"
#include "cluster/property/resource_types.h"

namespace failsim::event_match {

inline bool changes_to(const pb::EventRecord& event, EventKindName kind,
                       std::initializer_list<std::string_view> states) {
  return is_event(event.kind(), kind) &&
         std::ranges::count(states, event_field(event, "to").named().name()) != 0;
}

inline bool comes_from(const pb::EventRecord& event,
                       std::initializer_list<std::string_view> states) {
  return std::ranges::count(states, event_field(event, "from").named().name()) != 0;
}

inline bool is_new_owner(const pb::EventRecord& event) {
  return is_event(event.kind(), "owner") || is_event(event.kind(), "group-owner");
}

inline bool fails_over(const pb::EventRecord& event) {
  return is_new_owner(event) && is_failover(event) &&
         event_field(event, "from").text() != event_field(event, "to").text();
}

// The restart of a failed guest has the guest's error as its reason.
inline bool restarts_failed_guest(const pb::EventRecord& event) {
  if (!is_event(event.kind(), "owner")) return false;
  const Why::Code reason = reason_code(event);
  return is_failover(event) && reason != Why::OWNER_GONE && reason != Why::MAY_RUN_AGAIN;
}

inline bool fails_back(const pb::EventRecord& event) {
  if (!is_event(event.kind(), "vm-moves") && !is_event(event.kind(), "group-moves")) return false;
  return reason_code(event) == Why::FAILBACK_POLICY || reason_code(event) == Why::NODE_RESUMED;
}

inline bool stays_failed(const pb::EventRecord& event) {
  return is_event(event.kind(), "vm-left-failed") || is_event(event.kind(), "group-left-failed") ||
         is_event(event.kind(), "vm-operation-failed");
}

inline bool begins_start(const pb::EventRecord& event) {
  return changes_to(event, "vm-state", {"TurningOn"});
}

inline bool has_started(const pb::EventRecord& event) {
  return changes_to(event, "vm-state", {"Running"}) &&
         comes_from(event, {"TurningOn", "Restoring"});
}

inline bool begins_stop(const pb::EventRecord& event) {
  return changes_to(event, "vm-state", {"Saving", "TurningOff"}) &&
         comes_from(event, {"Running", "Paused"});
}

inline bool has_stopped(const pb::EventRecord& event) {
  return changes_to(event, "vm-state", {"TurnedOff"}) && comes_from(event, {"DeleteMachine"});
}

inline bool begins_migration(const pb::EventRecord& event) {
  return changes_to(event, "migration-state", {"Setup"}) &&
         event_field(event, "job_id").number() != 0;
}

inline bool begins_handover(const pb::EventRecord& event) {
  return changes_to(event, "migration-state", {"Move"}) &&
         event_field(event, "job_id").number() != 0;
}

// Microsoft does not document when a blackout counts as long. The limit of one second is ours.
template <bool kIsLong>
bool ends_blackout(const pb::EventRecord& event) {
  return is_event(event.kind(), "migrated") &&
         (event_field(event, "downtime_us").number() > 1'000'000) == kIsLong;
}

inline bool has_migrated(const pb::EventRecord& event) {
  return is_event(event.kind(), "migrated");
}

inline bool fails_migration(const pb::EventRecord& event) {
  return is_event(event.kind(), "migration-failed") &&
         event_field(event, "outcome").text() != "canceled";
}

// A migration that is refused, or fails in the queue, never changes MigrationState.
inline bool refuses_migration(const pb::EventRecord& event) {
  return fails_migration(event) && (event_field(event, "job_id").number() == 0 ||
                                    event_field(event, "phase").text() == "Queued");
}

inline bool target_lacks_memory(const pb::EventRecord& event) {
  return fails_migration(event) && event_field(event, "code").number() ==
                                       static_cast<std::uint32_t>(Code::kNoSystemResources);
}

inline bool fails_drain(const pb::EventRecord& event) {
  return is_event(event.kind(), "drain-ended") && event_field(event, "result").text() == "Failed";
}

// Only the failure of a resource records its type.
inline bool fails_share_witness(const pb::EventRecord& event) {
  return event.log_data().resource_type() == kFileShareWitness;
}

inline bool loses_share_witness(const pb::EventRecord& event) {
  return fails_share_witness(event) && is_event(event.kind(), "witness-unreachable");
}

inline bool loses_protected_network(const pb::EventRecord& event) {
  return event.log_data().is_protected();
}

// After a partition, a node can be marked Down for the heartbeats that it missed meanwhile,
// although its first messages have just arrived.
inline bool is_late_removal(const pb::EventRecord& event) {
  return reason_code(event) == Why::HEARTBEATS_MISSED &&
         event.log_data().silent_since_ns() == event.wall_time_ns();
}

inline bool begins_isolation(const pb::EventRecord& event) {
  return is_event(event.kind(), "node-isolated");
}

inline bool ends_isolation(const pb::EventRecord& event) {
  return is_event(event.kind(), "node-not-isolated");
}

}  // namespace failsim::event_match
