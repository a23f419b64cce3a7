#include "node/api/render.h"

#include <algorithm>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/event/event_record.h"
#include "cluster/migration/job.h"
#include "cluster/migration/migration_state.h"
#include "cluster/migration/progress.h"
#include "cluster/request/form.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/group_status.h"
#include "cluster/state/migration_check.h"
#include "cluster/state/migration_queue.h"
#include "cluster/state/networks.h"
#include "cluster/state/node_state.h"
#include "cluster/state/node_trouble.h"
#include "cluster/state/vm_turn.h"
#include "cluster/state/volumes.h"
#include "cluster/vm/task_result.h"
#include "cluster/vm/vm_state.h"
#include "cluster/windows_log.h"
#include "node/api/json_words.h"
#include "node/base/address.h"
#include "node/base/time_text.h"

namespace failsim::node::render {
namespace {

namespace json = boost::json;

constexpr std::string_view kNodeStates[] = {"Up", "Down", "Paused", "Joining"};

template <std::size_t Size>
json::value word(const std::string_view (&words)[Size], int value) {
  const auto index = static_cast<std::size_t>(value);
  return index < Size ? text(words[index]) : json::value(nullptr);
}

using node::named;

template <typename Enumeration>
json::object named(std::uint32_t value, std::optional<Enumeration> known) {
  return named(value, known ? name(*known) : std::string_view("Unknown"));
}

json::value name_of(const ClusterState& state, NodeId id) {
  if (id == kNoNode) return nullptr;
  const pb::Node* const row = state.node(id);
  return text(row != nullptr ? row->name() : node_name(id));
}

json::object node_state(const pb::Node& node) {
  const pb::NodeState state = shown_state(node);
  return {{"value", static_cast<std::uint32_t>(state)}, {"name", word(kNodeStates, state)}};
}

json::object node_status(const ClusterState& state, const pb::Node& node) {
  const auto bits = static_cast<std::uint32_t>(
      state.property(ObjectKind::kNode, node.name(), "StatusInformation").number());
  return named(bits, node_status_text(bits));
}

std::int64_t milliseconds(Duration duration) {
  return duration / kMillisecond;
}

json::value task_error(const pb::Task& task) {
  if (task.error() == 0) return nullptr;
  return json::object{{"code", task.error()},
                      {"name", code_name(static_cast<Code>(task.error()))},
                      {"message", task.error_message()},
                      {"next", task.error_next()}};
}

json::value result(const pb::Task& task) {
  if (!task.complete()) return nullptr;
  return named(task.result(), task_result_of(task.result()));
}

json::object migration_state(std::uint32_t value) {
  return named(value, migration_state_of(value));
}

json::value guest(const Live& live) {
  if (!live || !live->has_guest()) return nullptr;
  return json::object{
      {"counter", live->counter()}, {"boot_id", live->boot_id()}, {"executing", live->executing()}};
}

// Unknown until the target has checked every page.
json::value digest_match(const pb::MigrationStatistics& statistics) {
  if (statistics.digest() == pb::MigrationStatistics::DIGEST_UNKNOWN) return nullptr;
  return statistics.digest() == pb::MigrationStatistics::DIGEST_MATCH;
}

json::array rounds_record(const google::protobuf::RepeatedPtrField<pb::MigrationRound>& rounds) {
  json::array shown;
  for (const pb::MigrationRound& round : rounds) {
    json::value decided = nullptr;
    if (round.decision() <= static_cast<std::uint32_t>(PrecopyDecision::kPostCopy)) {
      decided = text(name(static_cast<PrecopyDecision>(round.decision())));
    }
    shown.push_back(json::object{{"number", round.number()},
                                 {"bytes_sent", round.sent_bytes()},
                                 {"duration_ms", milliseconds(round.duration_ns())},
                                 {"bytes_dirty", round.dirty_bytes()},
                                 {"sent_bytes_per_second", round.sent_bytes_per_second()},
                                 {"dirty_bytes_per_second", round.dirty_bytes_per_second()},
                                 {"throttle_percent", round.throttle_percent()},
                                 {"decision", decided}});
  }
  return shown;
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

bool is_transferring(const pb::Task& task, const Live& live) {
  return !task.complete() && live.has_value() && live->has_transfer();
}

// Null for a node that nobody has drained.
json::value drain(const ClusterState& state, const pb::Node& node) {
  if (!node.has_drain()) return nullptr;
  const pb::Node::Drain& drain = node.drain();
  return json::object{
      {"status", json::object{{"value", drain.status()},
                              {"name", word(kDrainStatusNames, static_cast<int>(drain.status()))}}},
      {"to", name_of(state, drain.target())},
      {"vms", drain.vms()},
      {"left", drain.left()},
      {"task", drain.task()}};
}

}  // namespace

std::uint32_t migration_progress(const pb::Task& task, const Live& live) {
  if (!is_transferring(task, live)) return task.progress();
  return std::max(task.progress(), std::min(live->migration_progress(), kProgressAtMove));
}

json::object status(const ClusterState& state, const Standing& standing) {
  json::array nodes;
  for (const auto& [id, row] : state.nodes()) {
    json::value pid = nullptr;  // of another node only its launcher knows it
    if (id == standing.self) pid = standing.process_id;
    nodes.push_back(json::object{{"name", row->name()},
                                 {"state", node_state(*row)},
                                 {"status_information", node_status(state, *row)},
                                 {"pid", pid},
                                 {"address", address_in(standing.subnet, row->address())}});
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
  for (const QuorumView::Seat& seat : view.seats) {
    (is_witness(seat.id) ? witness : nodes.emplace_back(nullptr)) =
        json::object{{"name", node_name(seat.id)},  {"weight", seat.may_vote ? 1 : 0},
                     {"votes", seat.votes ? 1 : 0}, {"is_present", seat.is_present},
                     {"is_needed", seat.is_needed}, {"may_stop", seat.may_stop}};
  }
  json::value lacks;
  if (view.lacks_index != 0) {
    lacks = json::object{{"term", view.lacks_term}, {"index", view.lacks_index}};
  }
  return {{"quorum", is_led && view.has_votes()},
          {"seen_by", node_name(self)},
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
          {"next_node", "node-" + std::to_string(state.last_node() + 1)},
          {"nodes", std::move(nodes)},
          {"witness", std::move(witness)}};
}

json::object network(const ClusterState& state, NetworkId network) {
  const auto shown = [](auto one) { return named(static_cast<std::uint32_t>(one), name(one)); };
  json::array interfaces;
  for (const auto& [id, row] : state.nodes()) {
    interfaces.push_back(json::object{{"node", row->name()},
                                      {"site", site_name(state.layout().site_of(id))},
                                      {"state", shown(interface_state(state, network, id))}});
  }
  return {{"name", network_name(network)},
          {"state", shown(network_state(state, network))},
          {"interfaces", std::move(interfaces)}};
}

json::object node(const ClusterState& state, const pb::Node& node, const std::string& subnet) {
  json::array vms;
  for (const auto& [name, row] : state.vms()) {
    if (row->owner() == node.id()) vms.push_back(text(name));
  }
  return {{"name", node.name()},
          {"id", node.id()},
          {"state", node_state(node)},
          {"status_information", node_status(state, node)},
          {"address", address_in(subnet, node.address())},
          {"site", site_name(state.layout().site_of(node.id()))},
          {"incarnation", node.incarnation()},
          {"memory_bytes", node.memory_bytes()},
          {"memory_in_use_bytes", state.memory_in_use(node.id())},
          {"vms", std::move(vms)},
          {"drain", drain(state, node)}};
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

std::uint32_t migration_progress(const ClusterState& state, const std::string& vm,
                                 const Live& live) {
  const pb::Task* const last = state.last_migration(vm);
  return last != nullptr ? migration_progress(*last, live) : 0;
}

json::object vm(const ClusterState& state, const pb::Vm& vm, const Live& live) {
  const auto migration = static_cast<std::uint32_t>(state.migration_state(vm.name()));
  const auto reason = static_cast<std::uint32_t>(
      state.property(ObjectKind::kVm, vm.name(), "MigrationFailureReason").number());
  json::value job = nullptr;
  if (const pb::Task* const open = state.open_migration(vm)) job = open->id();
  const std::uint64_t status =
      state.property(ObjectKind::kGroup, vm.name(), "StatusInformation").number();
  const Heartbeat heartbeat = heartbeat_of(state, vm);
  const pb::Task* const task =
      state.task(vm.has_storage_move() ? vm.storage_move().task() : vm.operation().task());
  return {{"name", vm.name()},
          {"vm_id", vm.vm_id()},
          {"state", named(vm.state(), vm_state_of(vm.state()))},
          {"waits_for_room", vm.waits_for_room()},
          {"owner_node", name_of(state, vm.owner())},
          {"boots", vm.boots()},
          {"epoch", to_string(Epoch{vm.epoch().recovery(), vm.epoch().counter()})},
          {"memory_bytes", vm.config().memory_bytes()},
          {"dirty_bytes_per_second", vm.config().dirty_bytes_per_second()},
          {"working_set_bytes", vm.config().working_set_bytes()},
          {"pattern", request::word_of(vm.config().pattern())},
          {"fill", request::word_of(vm.config().fill())},
          {"modelled", vm.config().modelled()},
          {"migration_state", migration_state(migration)},
          {"migration_progress", migration_progress(state, vm.name(), live)},
          {"migration_failure_reason", named(reason, migration_failure_of(reason))},
          {"status_information", named(static_cast<std::uint32_t>(status), status_text(status))},
          {"job_id", job},
          {"guest", guest(live)},
          {"left_failed", vm.left_failed()},
          {"assigned_memory_bytes", holds_memory(vm) ? assigned_memory(vm) : 0},
          {"heartbeat", named(static_cast<std::uint32_t>(heartbeat), failsim::name(heartbeat))},
          {"volume", volume_of(vm)},
          {"waits_for_volume", holds_memory(vm) && !is_usable(state, volume_of(vm))},
          {"task", task == nullptr ? json::value() : json::value(render::task(*task))}};
}

json::object group(const ClusterState& state, const pb::Vm& group) {
  const std::vector<ResourceView> views = resources_in(state, group);
  const GroupState now = state_of(views);
  const auto number = [&](const char* property) {
    return state.property(ObjectKind::kGroup, group.name(), property).number();
  };
  json::array resources;
  for (const ResourceView& one : views) resources.push_back(text(one.name));
  return {{"name", group.name()},
          {"state", named(static_cast<std::uint32_t>(now), failsim::name(now))},
          {"owner_node", name_of(state, group.owner())},
          {"status_information", named(static_cast<std::uint32_t>(number("StatusInformation")),
                                       status_text(number("StatusInformation")))},
          {"priority", number("Priority")},
          {"has_vm", !group.only_group()},
          {"resources", std::move(resources)}};
}

json::object resource(const ClusterState& state, const ResourceView& resource) {
  return {{"name", resource.name},
          {"state",
           named(static_cast<std::uint32_t>(resource.state), failsim::name(resource.state))},
          {"owner_node", name_of(state, state.group(resource.group)->owner())},
          {"group", resource.group},
          {"type", text(resource.type)},
          {"depends_on", json::array(resource.depends_on.begin(), resource.depends_on.end())}};
}

json::object migration(const ClusterState& state, const pb::Task& task, const Live& live) {
  const pb::MigrationJob& job = task.job();
  const bool is_live = is_transferring(task, live);
  const pb::MigrationStatistics& statistics = is_live ? live->statistics() : job.statistics();
  return {{"job_id", task.id()},
          {"vm", job.vm()},
          {"from", name_of(state, job.source())},
          {"to", name_of(state, job.target())},
          {"migration_state", migration_state(job.phase())},
          {"migration_progress", migration_progress(task, live)},
          {"job_state", named(job.job_state(), job_state_of(job.job_state()))},
          {"result", result(task)},
          {"is_complete", task.complete()},
          {"rounds", statistics.rounds()},
          {"bytes_sent", statistics.bytes_sent()},
          {"bytes_remaining", is_live ? live->bytes_remaining() : 0},
          {"dirty_bytes_per_second", statistics.dirty_bytes_per_second()},
          {"working_set_bytes", statistics.working_set_bytes()},
          {"sent_bytes_per_second", statistics.sent_bytes_per_second()},
          {"throttle_percent", statistics.throttle_percent()},
          {"not_converging", statistics.not_converging()},
          {"expected_total_ms", milliseconds(statistics.expected_total_ns())},
          {"expected_downtime_ms", milliseconds(statistics.expected_downtime_ns())},
          {"total_ms", milliseconds(statistics.total_ns())},
          {"downtime_ms", milliseconds(statistics.downtime_ns())},
          {"downtime_limit_ms", milliseconds(job.parameters().downtime_limit_ns())},
          {"max_downtime_ms", milliseconds(job.parameters().max_downtime_ns())},
          {"downtime_cause", statistics.downtime_cause()},
          {"forced_switch", statistics.forced_switch()},
          {"post_copy", job.post_copy()},
          {"requested_pages", statistics.requested_pages()},
          {"followed_pages", statistics.followed_pages()},
          {"stalled_ms", milliseconds(statistics.stalled_ns())},
          {"streams", std::max(job.parameters().streams(), 1U)},
          {"compression", request::word_of(job.parameters().compression())},
          {"zero_pages", statistics.zero_pages()},
          {"duplicate_pages", statistics.duplicate_pages()},
          {"compressed_pages", statistics.compressed_pages()},
          {"kept_pages", statistics.kept_pages()},
          {"digest_match", digest_match(job.statistics())},
          {"restarted_elsewhere", job.restarted_elsewhere()},
          {"rounds_record",
           rounds_record(is_live && live->rounds_size() > job.rounds_size() ? live->rounds()
                                                                            : job.rounds())},
          {"error", task_error(task)}};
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
                      const PlannedMigration& plan) {
  const MigrationForecast& told = plan.forecast;
  return {{"vm", asked.vm()},
          {"from", name_of(state, state.vm(asked.vm())->owner())},
          {"to", name_of(state, asked.target())},
          {"converges", told.ends_with == PrecopyDecision::kSwitch},
          {"succeeds", told.ends_with != PrecopyDecision::kFail},
          {"post_copy", told.ends_with == PrecopyDecision::kPostCopy},
          {"rounds", told.rounds},
          {"bytes_sent", told.sent_bytes},
          {"total_ms", milliseconds(told.total)},
          {"downtime_ms", milliseconds(told.downtime)},
          {"dirty_bytes_per_second", plan.guest.bytes_per_second},
          {"working_set_bytes", plan.guest.working_set_bytes},
          {"sent_bytes_per_second", plan.link_bytes_per_second},
          {"throttle_percent", told.throttle_percent},
          {"is_watched", plan.is_watched},
          {"not_converging", told.not_converging}};
}

json::object task(const pb::Task& task) {
  return {{"id", task.id()},          {"kind", task.kind()},
          {"object", task.object()},  {"progress", task.progress()},
          {"result", result(task)},   {"is_complete", task.complete()},
          {"error", task_error(task)}};
}

// CLUSTER_RESOURCE_STATE_CHANGE_REASON, of an event that moves a group or fails to; else null.
static json::value state_change_reason(const pb::EventRecord& event) {
  if (is_event(event.kind(), "owner") || is_event(event.kind(), "group-owner")) {
    return is_failover(event_field(event, "reason").text()) ? named(2, "Failover")
                                                            : named(1, "Move");
  }
  const bool has_failed = is_event(event.kind(), "migration-state") &&
                          event_field(event, "job_id").number() != 0 &&
                          event_field(event, "to").named().value() ==
                              static_cast<std::uint32_t>(MigrationState::kFailure);
  return has_failed ? json::value(named(3, "FailedMove")) : json::value();
}

json::object event(const pb::EventRecord& event) {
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
  if (event.node() != kNoNode) rendered["node"] = node_name(event.node());
  for (const auto& field : event.fields()) rendered[field.name()] = field_value(field);
  return rendered;
}

json::object property(const PropertySpec& spec, const Value& value, const Value& by_default) {
  return {{"name", text(spec.name)},
          {"value", number_or_text(value)},
          {"type", text(name(spec.format))},
          {"minimum", spec.minimum},
          {"maximum", spec.maximum},
          {"default", number_or_text(by_default)},
          {"access", spec.access == Access::kReadOnly ? "read-only" : "read/write"},
          {"no_meaning", spec.no_meaning.empty() ? json::value(nullptr) : text(spec.no_meaning)}};
}

}  // namespace failsim::node::render
