// Outages are the intervals in which a VM should have run and did not. Every figure of downtime
// comes from them.
//
// They have three sources. The replicated state shows most of them (interruption_of), but often not
// when the guest really stopped: an unreachable node may be dead, or may still run its guests. Such
// an outage is an estimate. The hypervisors measure the pauses of their guests, and the journal of
// a VM says when a lost guest wrote last. These two replace the estimates, and add what the state
// never showed (with_pauses). No view corrects an outage by itself.
//
// A VM's outages are sorted and do not overlap. Only the last one can be open.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "cluster/state/cluster_state.h"

namespace failsim {

using Outages = std::vector<pb::Outage>;

inline constexpr int kOutagesKept = 16;  // for each VM
inline constexpr std::string_view kOutageCauseNames[pb::Outage::Cause_ARRAYSIZE] = {
    "Host Lost",  "Host Frozen",   "Lease Expired", "Live Migration", "Offline Move",
    "Preemption", "Guest Failure", "Restart",       "Storage",        "Page Wait"};

pb::GuestId guest_id_of(const pb::Vm& vm);
bool is_same_guest(const pb::GuestId& one, const pb::GuestId& other);

// Returns true if the VM is meant to run and has finished its start. A request to stop it changes
// that only when the guest has obeyed.
bool is_in_service(const pb::Vm& vm);
// Returns why the VM does not run. Returns nothing if it runs, or if an operator has stopped it.
std::optional<pb::Outage::Cause> interruption_of(const ClusterState& state, const pb::Vm& vm);

// Returns null unless the VM is in an outage now.
const pb::Outage* open_outage(const pb::Vm& vm);
// Returns null unless the VM's guest is waiting for its disk or for pages, as its node has
// reported.
const pb::Outage* open_wait(const pb::Vm& vm);
// Returns by how much the event has advanced the clock. That is 0 unless it is a `time advance`.
Duration time_skipped_by(const pb::EventRecord& event);
// Returns when an interval of this real length began, if it ended at `end`.
std::int64_t time_before(const ClusterState& state, std::int64_t end, Duration length);
// A node that has not applied a `time advance` yet measures times which the cluster has skipped.
// Returns such a time with that advance, and any other time as it is.
std::int64_t with_all_advances(const ClusterState& state, std::int64_t time);
// Returns true if the node of a guest that still runs has to confirm or correct the outage.
bool is_unconfirmed(const pb::Outage& outage);
// Returns false for a wait for pages that the guest survived. A migration reports that as a stall.
bool is_downtime_of_job(const pb::Outage& outage);
// An open outage is counted until `now`.
Duration length_of(const pb::Outage& outage, std::int64_t now);
// Returns the length of all outages since the VM was created.
Duration downtime_of(const pb::Vm& vm, std::int64_t now);
// Returns by how much the VM's ended outages grow if `outages` replace those that it keeps.
Duration added_downtime(const pb::Vm& vm, const Outages& outages);

// Returns the VM's latest migration if it was under way between these times, and otherwise 0.
TaskId migration_between(const ClusterState& state, const pb::Vm& vm, std::int64_t start,
                         std::int64_t end);

// Gives each outage to the migration during which it began. A correction may have moved its start.
void assign_jobs(const ClusterState& state, const pb::Vm& vm, Outages& outages);

// Adds an ended outage to ended ones, and joins it with those that it overlaps.
void insert_outage(Outages& outages, pb::Outage added);

// Returns the VM's outages as the measurements correct them. Returns nothing if they are recorded
// already, or must wait for an open outage to end.
std::optional<Outages> with_pauses(const ClusterState& state, const pb::GuestPauses& measured);

}  // namespace failsim
