#include "cluster/apply/event_context.h"

#include "cluster/apply/change.h"

namespace failsim {

EventBuilder& EventBuilder::replaces(const Value& previous) {
  if (is_number(previous.format())) {
    record_.mutable_context()->set_previous(previous.number());
  }
  return *this;
}

EventBuilder& EventBuilder::keeps_outages_of(const pb::Vm& vm) {
  *record_.mutable_context()->mutable_outages() = vm.outages();
  return *this;
}

void complete_context(pb::EventRecord& event, const pb::Command& command) {
  if (static_cast<ApplyVersion>(command.rules()) < ApplyVersion::kOutages) {
    return event.clear_context();
  }
  pb::EventRecord::Context& context = *event.mutable_context();
  context.set_is_requested(command.has_request());
  context.set_is_reset(command.request().has_reset());
  context.set_trigger(command.move().trigger());
  if (!is_event(event.kind(), "node-state")) return;
  context.set_leader(command.proposer());
  context.set_last_seen_ns(command.last_seen().wall_ns());
  context.set_has_left(command.node_down().left() || command.node_joined().left());
  context.set_is_dead(command.node_down().fenced() || command.has_node_joined());
  context.set_is_cold_start(command.node_joined().cold_start() != 0);
}

}  // namespace failsim
