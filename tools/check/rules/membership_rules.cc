#include "tools/check/rules/membership_rules.h"

namespace failsim::history {

void MembershipRules::take(const EventApplied& fact) {
  if (!standing_.is_first_seen) return;
  const pb::EventRecord& event = *fact.event;
  take_trouble(event);
  if (is_event(event.kind(), "node-state")) {
    placements_.node_state(event.node(), event_field(event, "to").named().value());
  }
  if (is_event(event.kind(), "vm-created")) {
    placements_.given(vm_of(event), event.node(), "created", standing_.findings);
  }
  if (!is_event(event.kind(), "owner")) return;
  const std::string& reason = event_field(event, "reason").text();
  if (reason_code(event) == Why::LIVE_MIGRATION) return;
  placements_.given(vm_of(event), event.node(), reason, standing_.findings);
}

void MembershipRules::take(const Votes& fact) {
  silences_.votes(fact.leader, fact.voters, fact.is_change);
  if (std::count(fact.voters.begin(), fact.voters.end(), fact.leader) == 0) settling_.hands_over();
  if (!fact.is_change) return vote_changes_.elected(fact.leader, fact.voters);
  vote_changes_.changed(fact.leader, fact.voters, fact.is_early, standing_.findings);
}

void MembershipRules::take_trouble(const pb::EventRecord& event) {
  const std::string node = standing_.names.node(event.node());
  if (is_event(event.kind(), "node-quarantined")) {
    troubles_.quarantined(node, event_field(event, "for_s").number(), standing_.event_time,
                          standing_.findings);
  } else if (is_event(event.kind(), "node-quarantine-cleared")) {
    troubles_.cleared(node);
  } else if (is_event(event.kind(), "node-added")) {
    troubles_.added();
  } else if (is_event(event.kind(), "node-evicted")) {
    troubles_.evicted(node);
  } else if (is_event(event.kind(), "node-isolated")) {
    troubles_.isolated(node);
  } else if (is_event(event.kind(), "node-not-isolated")) {
    troubles_.not_isolated(node);
  } else if (is_event(event.kind(), "node-state")) {
    const bool is_up = event_field(event, "to").named().value() == pb::NODE_UP;
    if (is_up) troubles_.is_up(node, standing_.event_time, standing_.findings);
    if (reason_code(event) == Why::PROCESS_JOINED) troubles_.joined(node);
  } else if (is_event(event.kind(), "vm-created") || is_event(event.kind(), "group-created")) {
    troubles_.owned(event.object());
  } else if (is_event(event.kind(), "owner") || is_event(event.kind(), "group-owner")) {
    if (is_event(event.kind(), "owner") && is_failover(event)) {
      troubles_.failed_over(event.object(), event_field(event, "from").text(), standing_.findings);
    }
    troubles_.owned(event.object());
  }
}

void MembershipRules::take(const HandoverStep& fact) {
  if (fact.action.step != handover::Step::kStartMigration) return;
  if (fact.action.process.node == kNoNode) return;  // over in the step that began it
  placements_.given(fact.vm, fact.action.process.node, "target of a migration", standing_.findings);
}

}  // namespace failsim::history
