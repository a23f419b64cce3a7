#include "tools/check/coverage.h"

#include <string_view>

#include "cluster/event/event_record.h"

namespace failsim::history {

void Coverage::event(const pb::EventRecord& event) {
  happened("event " + event.kind());
  if (is_event(event.kind(), "migration-state")) return migration_state(event);
  if (is_event(event.kind(), "owner")) return owner(event);
  if (is_event(event.kind(), "vm-state")) happened("vm " + event_field(event, "to").named().name());
  if (is_event(event.kind(), "node-state"))
    happened("node " + event_field(event, "to").named().name());
}

void Coverage::migration_state(const pb::EventRecord& event) {
  // A client resets the property; its edges are none of the engine's.
  if (event_field(event, "job_id").number() == 0) return happened("migration reset by a client");
  happened("migration " + event_field(event, "from").named().name() + " -> " +
           event_field(event, "to").named().name());
}

void Coverage::owner(const pb::EventRecord& event) {
  const Why reason = reason_of(event);
  if (reason.code() == Why::LIVE_MIGRATION) return happened("owner changed by migration");
  happened(reason.is_in_place() ? "owner restarted in place" : "owner changed by failover");
}

void Coverage::fact(const failsim::Fact& fact) {
  if (fact.kind != "leader") return happened("fact " + fact.kind);
  happened(fact.text == "none" ? "leader lost sight of" : "leader found");
}

void Coverage::guest_executes(NodeId node, const std::string& vm, Time now, Time until) {
  if (until <= now) return;
  const auto [known, added] = executes_until_.try_emplace({node, vm}, until);
  if (added) return;
  if (known->second < now) happened("guest frozen when its lease ended, and resumed");
  known->second = until;
}

}  // namespace failsim::history
