// Outages are the intervals in which a VM should have run and did not. Every figure of downtime
// comes from them.
//
// They have two sources. The replicated state shows most of them (interruption_of), but often not
// when the guest really stopped: an unreachable node may be dead, or may still run its guests. Such
// an outage is an estimate. The hypervisors measure the pauses of their guests, and these
// measurements replace the estimates and add what the state never showed (with_pauses).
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
    "Preemption", "Guest Failure", "Restart",       "Storage"};

pb::GuestId guest_id_of(const pb::Vm& vm);
bool is_same_guest(const pb::GuestId& one, const pb::GuestId& other);

// Returns why the VM does not run. Returns nothing if it runs, or if an operator has stopped it.
std::optional<pb::Outage::Cause> interruption_of(const ClusterState& state, const pb::Vm& vm);

// Returns null unless the VM is in an outage now.
const pb::Outage* open_outage(const pb::Vm& vm);
// An open outage is counted until `now`.
Duration length_of(const pb::Outage& outage, std::int64_t now);
// Returns the length of all outages since the VM was created.
Duration downtime_of(const pb::Vm& vm, std::int64_t now);
// Returns by how much the VM's ended outages grow if `outages` replace those that it keeps.
Duration added_downtime(const pb::Vm& vm, const Outages& outages);

// Returns the VM's latest migration if it was under way between these times, and otherwise 0.
TaskId migration_between(const ClusterState& state, const pb::Vm& vm, std::int64_t start,
                         std::int64_t end);

// Adds an ended outage to ended ones, and joins it with those that it overlaps.
void insert_outage(Outages& outages, pb::Outage added);

// Returns the VM's outages as the measurements correct them. Returns nothing if they are recorded
// already, or must wait for an open outage to end.
std::optional<Outages> with_pauses(const ClusterState& state, const pb::GuestPauses& measured);

}  // namespace failsim
