#include "node/api/render.h"

#include "cluster/base/ids.h"
#include "cluster/base/incarnation.h"
#include "cluster/base/time.h"
#include "cluster/event/event_record.h"
#include "cluster/event/sentence.h"
#include "cluster/migration/migration_state.h"
#include "cluster/state/migration_check.h"
#include "cluster/state/migration_queue.h"
#include "cluster/state/node_ids.h"
#include "cluster/windows_log/catalog.h"
#include "node/api/json_words.h"
#include "node/api/model_json.h"
#include "node/base/time_text.h"
#include "node/model/classes.h"

namespace failsim::node::render {
namespace {

namespace json = boost::json;

using node::named;

json::value name_of(const ClusterState& state, NodeId id) {
  if (id == kNoNode) return nullptr;
  return text(state.names().node(id));
}

std::int64_t milliseconds(Duration duration) {
  return duration / kMillisecond;
}

json::value number_or_text(const Value& value) {
  if (is_number(value.format())) return value.number();
  return text(to_text(value));
}

json::value field_value(const pb::EventRecord::Field& field) {
  switch (field.value_case()) {
    case pb::EventRecord::Field::kText:
      return text(field.text());
    case pb::EventRecord::Field::kNumber:
      return field.number();
    case pb::EventRecord::Field::kNamed:
      return named(field.named().value(), field.named().name());
    case pb::EventRecord::Field::kFlag:
      return field.flag();
    case pb::EventRecord::Field::VALUE_NOT_SET:
      break;
  }
  return nullptr;
}

}  // namespace

json::object status(const ClusterState& state, const Standing& standing) {
  const model::Snapshot snapshot{state, nullptr, standing.subnet};
  json::array nodes;
  for (const model::Object& node : model::kNode.list(snapshot)) {
    const auto read = [&node](std::string_view name) {
      const model::Property& property = *model::find_property(model::kNode, name);
      return json_of(property.type, model::read(property, node));
    };
    json::value pid = nullptr;  // of another node only its launcher knows it
    if (node.node->id() == standing.self) pid = standing.process_id;
    json::value guests = nullptr;  // Only the node itself knows how many guests it has built.
    if (node.node->id() == standing.self && standing.guests) guests = *standing.guests;
    nodes.push_back(json::object{{"name", node.key},
                                 {"state", read("state")},
                                 {"status_information", read("status_information")},
                                 {"pid", pid},
                                 {"guests", guests},
                                 {"address", read("address")}});
  }
  return {{"cluster", state.cluster().name()},
          {"quorum", standing.has_quorum},
          {"leader", name_of(state, standing.leader)},
          {"profile", text(state.profile().name)},
          {"nodes", std::move(nodes)}};
}

json::object quorum(const ClusterState& state, const QuorumView& view, NodeId self, bool is_led) {
  json::array nodes;
  json::value witness;
  const NodeId next = id_for_new_node(state);
  for (const QuorumView::Seat& seat : view.seats) {
    const Incarnation process = is_witness(seat.id) ? 0 : state.node(seat.id)->incarnation();
    (is_witness(seat.id) ? witness : nodes.emplace_back(nullptr)) =
        json::object{{"name", name_of(state, seat.id)},     {"id", seat.id},
                     {"weight", seat.may_vote ? 1 : 0},     {"votes", seat.votes ? 1 : 0},
                     {"is_present", seat.is_present},       {"is_needed", seat.is_needed},
                     {"may_stop", seat.may_stop},           {"generation", generation_of(process)},
                     {"has_joined", start_of(process) != 0}};
  }
  json::value lacks;
  if (view.lacks_index != 0) {
    lacks = json::object{{"term", view.lacks_term}, {"index", view.lacks_index}};
  }
  return {{"quorum", is_led && view.has_votes()},
          {"seen_by", name_of(state, self)},
          {"votes", view.votes},
          {"votes_needed", view.needed},
          {"votes_present", view.present},
          {"may_fail", view.may_fail()},
          {"copies", view.copies},
          {"is_dynamic", view.is_dynamic},
          {"is_settled", view.is_settled},
          {"is_forced", state.cluster().is_forced()},
          {"is_prevented", view.is_prevented},
          {"recovery_epoch", state.cluster().recovery_epoch()},
          {"lacks", std::move(lacks)},
          {"next_node", node_name(next == kNoNode ? state.last_node() + 1 : next)},
          {"nodes", std::move(nodes)},
          {"witness", std::move(witness)}};
}

json::object transport(const TransportCounters& counters) {
  return {{"frames_sent", counters.frames_sent},
          {"frames_received", counters.frames_received},
          {"heartbeats_sent", counters.heartbeats_sent},
          {"heartbeats_received", counters.heartbeats_received},
          {"dropped_oversized", counters.dropped_oversized},
          {"dropped_wrong_version", counters.dropped_wrong_version},
          {"dropped_corrupt", counters.dropped_corrupt},
          {"dropped_foreign_cluster", counters.dropped_foreign_cluster},
          {"dropped_old_epoch", counters.dropped_old_epoch},
          {"dropped_misaddressed", counters.dropped_misaddressed},
          {"dropped_unproven", counters.dropped_unproven},
          {"dropped_late", counters.dropped_late},
          {"dropped_queue_full", counters.dropped_queue_full},
          {"links_lost", counters.links_lost}};
}

json::object migration_check(const ClusterState& state, const pb::Vm& vm,
                             const pb::Request::Migrate& asked) {
  const std::vector<FailedCheck> failed = failed_checks(state, vm, asked);
  json::array checks;
  for (const FailedCheck& check : failed) {
    checks.push_back(json::object{
        {"check", text(check.check)},
        {"return_value", named(static_cast<std::uint32_t>(check.returns), name(check.returns))},
        {"message", check.error.message},
        {"next", check.error.next}});
  }
  const CheckReturn returns = check_return(failed);
  return {{"vm", vm.name()},
          {"from", name_of(state, vm.owner())},
          {"to", asked.target_name()},
          {"is_migratable", failed.empty()},
          {"return_value", named(static_cast<std::uint32_t>(returns), name(returns))},
          {"would_wait", failed.empty() && would_wait(state, vm.owner(), asked.target())},
          {"failed_checks", std::move(checks)}};
}

json::object forecast(const ClusterState& state, const pb::Request::Migrate& asked,
                      const PlannedMigration& planned) {
  const MigrationPlan& plan = planned.plan;
  const MigrationForecast& told = planned.forecast;
  const DirtyModel guest = plan.guest.in_numbers();
  return {{"vm", asked.vm()},
          {"from", name_of(state, plan.source)},
          {"to", name_of(state, plan.target)},
          {"converges", told.ends_with == PrecopyDecision::kSwitch},
          {"succeeds", told.succeeds()},
          {"post_copy", told.ends_with == PrecopyDecision::kPostCopy},
          {"rounds", told.rounds},
          {"bytes_sent", told.sent_bytes},
          {"total_ms", milliseconds(told.total)},
          {"downtime_ms", milliseconds(told.downtime)},
          {"dirty_bytes_per_second", guest.bytes_per_second},
          {"working_set_bytes", guest.working_set_bytes},
          {"sent_bytes_per_second", planned.link_bytes_per_second},
          {"link_basis", text(planned.link_basis)},
          {"memory_bytes", plan.memory_bytes},
          {"setup_ms", milliseconds(plan.times.setup_time)},
          {"throttle_percent", told.throttle_percent},
          {"is_watched", planned.is_watched},
          {"not_converging", told.not_converging},
          {"failure", told.failure},
          {"setup_timeout_ms", milliseconds(plan.times.setup_timeout)},
          {"move_timeout_ms", milliseconds(plan.times.move_timeout)},
          {"other_migrations", planned.other_migrations},
          {"close_limits", json::array(planned.close_limits.begin(), planned.close_limits.end())},
          {"not_modelled", json::array(kNotForecast.begin(), kNotForecast.end())}};
}

json::value job_error(const pb::Task& task) {
  if (task.error() == 0) return nullptr;
  json::array actions;
  if (!task.error_next().empty()) actions.push_back(text(task.error_next()));
  return json::object{{"error_source", text("vm/" + task.job().vm())},
                      {"owning_entity", "failsim"},
                      {"message_id", code_name(static_cast<Code>(task.error()))},
                      {"message", task.error_message()},
                      {"recommended_actions", std::move(actions)}};
}

json::value state_change_reason(const pb::EventRecord& event) {
  if (is_event(event.kind(), "owner") || is_event(event.kind(), "group-owner")) {
    return is_failover(event) ? named(2, "Failover") : named(1, "Move");
  }
  const bool has_failed = is_event(event.kind(), "migration-state") &&
                          event_field(event, "job_id").number() != 0 &&
                          event_field(event, "to").named().value() ==
                              static_cast<std::uint32_t>(MigrationState::kFailure);
  return has_failed ? json::value(named(3, "FailedMove")) : json::value();
}

json::object event(const pb::EventRecord& event, const ClusterState& state) {
  const EventSeverity standing = standing_of(event);
  json::object rendered{
      {"number", event.number()},
      {"time", rfc3339_utc(event.wall_time_ns())},
      {"node", nullptr},
      {"kind", event.kind()},
      {"object", event.object()},
      {"level", named(static_cast<std::uint32_t>(standing.level), failsim::name(standing.level))},
      {"event_id", nullptr}};
  if (standing.id != 0) rendered["event_id"] = standing.id;
  json::array& ids = rendered["windows_event_ids"].emplace_array();
  for (const WindowsEvent* written : windows_events_of(event)) ids.emplace_back(written->id);
  if (json::value reason = state_change_reason(event); !reason.is_null()) {
    rendered["state_change_reason"] = std::move(reason);
  }
  const std::string node = event.node() == kNoNode ? "" : node_name_in_event(state, event);
  if (!node.empty()) rendered["node"] = node;
  for (const auto& field : event.fields()) rendered[field.name()] = field_value(field);
  if (has_fields(event, {"reason"}) || is_event(event.kind(), "queued"))
    rendered["reason_code"] = row_of(reason_code(event)).name;
  if (!event.context().request_id().empty()) rendered["request_id"] = event.context().request_id();
  if (event.context().caused_by() != 0) rendered["caused_by"] = event.context().caused_by();
  rendered["message"] = sentence_of(event, node);
  return rendered;
}

json::object property(const PropertySpec& spec, const Value& value, const Value& by_default) {
  return {{"name", text(spec.name)},
          {"value", number_or_text(value)},
          {"type", text(name(spec.format))},
          {"minimum", spec.minimum},
          {"maximum", spec.maximum},
          {"unit", text(spec.unit)},
          {"default", number_or_text(by_default)},
          {"access", spec.access == Access::kReadOnly ? "read-only" : "read/write"},
          {"no_meaning", spec.no_meaning.empty() ? json::value(nullptr) : text(spec.no_meaning)},
          {"private_name", spec.is_private() ? text(spec.private_name) : json::value(nullptr)}};
}

}  // namespace failsim::node::render
