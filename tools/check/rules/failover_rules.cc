#include "tools/check/rules/failover_rules.h"

#include <algorithm>

#include "tools/check/invariants/policy.h"

namespace failsim::history {

void FailoverRules::take(const ClusterFormed& fact) {
  failovers_.formed(fact.nodes);
  failovers_.set_names(standing_.names);
  for (std::size_t i = 0; i < std::min(fact.nodes.size(), fact.memory.size()); ++i) {
    failovers_.memory(fact.nodes[i], fact.memory[i]);
  }
}

void FailoverRules::take(const EventApplied& fact) {
  if (!standing_.is_first_seen) return;
  const pb::EventRecord& event = *fact.event;
  if (is_event(event.kind(), "vm-deleted")) failovers_.deleted(vm_of(event));
  if (is_event(event.kind(), "node-evicted")) failovers_.evicted(event.node());
  if (is_event(event.kind(), "node-paused")) failovers_.paused(event.node(), true);
  if (is_event(event.kind(), "node-resumed")) failovers_.paused(event.node(), false);
  if (is_event(event.kind(), "node-resized")) failovers_.restrict("");
  if (is_event(event.kind(), "volume-state")) {
    failovers_.volume_state(event.object(),
                            event_field(event, "to").named().value() == pb::VOLUME_UNAVAILABLE);
  }
  const bool may_need_switch =
      is_event(event.kind(), "hardware") && event_field(event, "change").text() != "set";
  if (may_need_switch || is_event(event.kind(), "vm-clustered")) failovers_.restrict(vm_of(event));
  if (!is_event(event.kind(), "property")) return;
  take_property(event.object(), event_field(event, "name").text(),
                event_field(event, "value").text());
}

void FailoverRules::take(const InitialProperty& fact) {
  constexpr std::string_view kNodePrefix = "node/";
  if (fact.object.starts_with(kNodePrefix) && fact.name == "State") {
    failovers_.paused(standing_.names.find_node(fact.object.substr(kNodePrefix.size())),
                      fact.value == "Paused");
  }
  take_property(fact.object, fact.name, fact.value);
}

void FailoverRules::take_property(const std::string& object, const std::string& name,
                                  const std::string& value) {
  failovers_.property(object, name, value);
  if (name != "RootMemoryReserved") return;
  const std::uint64_t mebibytes = invariants::number_told(value);
  failovers_.reserved(mebibytes == 0xFFFFFFFF ? 0 : mebibytes << 20);
}

}  // namespace failsim::history
