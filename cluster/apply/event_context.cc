#include "cluster/apply/event_context.h"

#include <utility>

#include "cluster/apply/change.h"

namespace failsim {
namespace {

std::string request_of_task(const ClusterState& state, TaskId id) {
  const pb::Task* task = state.task(id);
  return task == nullptr ? "" : task->request_id();
}

// The later steps of a task belong to the request that began it.
std::string request_of_work(const pb::EventRecord& event, const ClusterState& state) {
  if (has_fields(event, {"job_id"}))
    return request_of_task(state, event_field(event, "job_id").number());
  if (has_fields(event, {"task"}))
    return request_of_task(state, event_field(event, "task").number());
  if (is_event(event.kind(), "drain-ended"))
    return request_of_task(state, state.node(event.node())->drain().task());
  const pb::Vm* vm = state.vm(vm_of(event));
  if (vm == nullptr) return "";
  return request_of_task(state, vm->job() != 0 ? vm->job() : vm->operation().task());
}

// Returns the node whose loss is the reason of the event, or null.
const pb::Node* lost_node_of(const pb::EventRecord& event, const ClusterState& state) {
  const Why& reason = event.context().reason();
  if (reason.code() == Why::OWNER_GONE) return state.node_named(event_field(event, "from").text());
  const bool is_loss = reason.code() == Why::NODE_NOT_UP || reason.code() == Why::COORDINATOR_GONE;
  return is_loss ? state.node_named(reason.nodes(0)) : nullptr;
}

void add_causes(pb::EventRecord& event, const pb::Command& command, const ClusterState& state) {
  pb::EventRecord::Context& context = *event.mutable_context();
  if (!context.has_reason() && has_fields(event, {"reason"}))
    *context.mutable_reason() = in_words(event_field(event, "reason").text());
  if (is_event(event.kind(), "node-paused"))
    context.set_is_for_shutdown(command.request().pause_node().until_start());
  if (const pb::Node* lost = lost_node_of(event, state))
    return context.set_caused_by(lost->departure_event());
  std::string request = request_behind(command, state);
  if (request.empty() && !command.has_failover()) request = request_of_work(event, state);
  context.set_request_id(std::move(request));
}

}  // namespace

EventBuilder& EventBuilder::reason(const Why& reason, EventFieldName name) {
  *record_.mutable_context()->mutable_reason() = reason;
  return text(name, stored_text(reason));
}

std::string request_behind(const pb::Command& command, const ClusterState& state) {
  if (command.has_request())
    return command.request().client() + ":" + std::to_string(command.request().sequence());
  const std::string& drained = command.move().trigger() == pb::TRIGGER_DRAIN
                                   ? command.move().migrate().vm()
                                   : command.stop_group().vm();
  const bool is_drain = command.has_move() || command.stop_group().for_drain();
  const pb::Vm* group = is_drain ? state.group(drained) : nullptr;
  return group == nullptr ? "" : request_of_task(state, state.node(group->owner())->drain().task());
}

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

void complete_context(pb::EventRecord& event, const pb::Command& command,
                      const ClusterState& state) {
  pb::EventRecord::Context& context = *event.mutable_context();
  context.set_is_requested(command.has_request());
  context.set_is_reset(command.request().has_reset());
  context.set_trigger(command.move().trigger());
  add_causes(event, command, state);
  if (!is_event(event.kind(), "node-state")) return;
  context.set_leader(command.proposer());
  context.set_last_seen_ns(command.last_seen().wall_ns());
  context.set_has_left(command.node_down().left() || command.node_joined().left());
  context.set_is_dead(command.node_down().fenced() || command.has_node_joined());
  context.set_is_cold_start(command.node_joined().cold_start() != 0);
}

}  // namespace failsim
