#include "tools/check/rules/policy_rules.h"

#include "cluster/migration/migration_state.h"

namespace failsim::history {

namespace {

// Of one without a VM.
std::string group_of(const pb::EventRecord& event) {
  return event.object().substr(sizeof "group/" - 1);
}

}  // namespace

// Healing a fault can end a cycle of stops and starts, so the recovery check would not see it.
void PolicyRules::check_comes_to_rest(const pb::EventRecord& event) {
  constexpr int kMostFutileStops = 5;
  if (is_event(event.kind(), "task") || is_event(event.kind(), "node-state")) stops_.clear();
  if (is_event(event.kind(), "vm-state")) stops_.erase(vm_of(event));
  if (!is_event(event.kind(), "vm-preempted")) return;
  const std::string& waiting = event_field(event, "by").text();
  if (++stops_[waiting][vm_of(event)] != kMostFutileStops + 1) return;
  standing_.findings.add("L13", "VM " + vm_of(event) + " keeps being stopped and started for VM " +
                                    waiting + ", which never starts");
}

void PolicyRules::take(const EventApplied& fact) {
  if (!standing_.is_first_seen) return;
  const pb::EventRecord& event = *fact.event;
  check_comes_to_rest(event);
  if (is_event(event.kind(), "property")) {
    policies_.property(event.object(), event_field(event, "name").text(),
                       event_field(event, "value").text());
  } else if (is_event(event.kind(), "vm-created")) {
    policies_.created(vm_of(event), standing_.names.node(event.node()));
  } else if (is_event(event.kind(), "vm-clustered")) {
    policies_.clustered(vm_of(event), event_field(event, "is_clustered").flag());
  } else if (is_event(event.kind(), "node-paused")) {
    policies_.paused(standing_.names.node(event.node()));
  } else if (is_event(event.kind(), "node-resumed") || is_event(event.kind(), "node-added")) {
    // An evicted node of the added node's name was paused.
    policies_.resumed(standing_.names.node(event.node()));
  } else if (is_event(event.kind(), "drain-ended")) {
    const bool is_empty = event_field(event, "result").text() == "Completed";
    if (is_empty) policies_.drained(standing_.names.node(event.node()), standing_.findings);
  } else if (is_event(event.kind(), "node-state")) {
    policies_.node_changed(standing_.names.node(event.node()));
  } else if (is_event(event.kind(), "vm-preempted")) {
    policies_.preempted(vm_of(event), event_field(event, "by").text(), standing_.findings);
  } else if (is_event(event.kind(), "group-created")) {
    policies_.created(group_of(event), standing_.names.node(event.node()));
  } else if (is_event(event.kind(), "group-deleted")) {
    policies_.deleted(group_of(event));
  } else if (is_event(event.kind(), "group-moves")) {
    policies_.migrates(group_of(event));
  } else if (is_event(event.kind(), "group-owner")) {
    const bool is_failover = failsim::is_failover(event);
    policies_.given(group_of(event), standing_.names.node(event.node()), is_failover,
                    standing_.event_time, standing_.findings);
  } else if (is_event(event.kind(), "vm-deleted")) {
    policies_.deleted(vm_of(event));
  } else if (is_event(event.kind(), "vm-state")) {
    policies_.state(vm_of(event), event_field(event, "to").named().name());
  } else if (is_event(event.kind(), "migration-state")) {
    const std::uint32_t to = event_field(event, "to").named().value();
    if (to == static_cast<std::uint32_t>(MigrationState::kSetup)) policies_.migrates(vm_of(event));
  } else if (is_event(event.kind(), "owner")) {
    const bool is_failover = failsim::is_failover(event);
    policies_.given(vm_of(event), standing_.names.node(event.node()), is_failover,
                    standing_.event_time, standing_.findings);
  }
}

}  // namespace failsim::history
