#include "storage/conversion/rows.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "cluster/apply/change.h"
#include "cluster/apply/core_groups.h"
#include "cluster/apply/intent.h"
#include "cluster/apply/stored_hardware.h"
#include "cluster/hardware/stored_json.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/log_data.h"
#include "storage/conversion/older.pb.h"
#include "storage/conversion/older_reasons.h"
#include "storage/conversion/settings.h"

namespace failsim::conversion {
namespace {

template <typename Message>
Message parsed_as(const std::string& bytes) {
  Message message;
  const bool is_well_formed = message.ParseFromString(bytes);
  assert(is_well_formed);  // A checksum has covered the bytes.
  return message;
}

void drop_functional_level(Change& change) {
  pb::Cluster cluster = change.state().cluster();
  cluster.DiscardUnknownFields();
  change.state().put(std::move(cluster));
}

void convert_homes(Change& change) {
  std::vector<pb::Vm> groups;
  for (const pb::Vm* group : change.state().groups()) groups.push_back(*group);
  for (pb::Vm& group : groups) {
    const auto older = parsed_as<pb::OlderGroup>(group.SerializeAsString());
    group.DiscardUnknownFields();
    if (older.drained_from() != kNoNode) {
      group.clear_homes();
      pb::Vm::Home& home = *group.add_homes();
      home.set_node(older.drained_from());
      home.set_is_due(older.goes_back());
      home.set_by_policy(older.goes_back_by_policy());
    }
    change.state().put(std::move(group));
  }
}

// Before store format 8, the name of a deleted group stayed in these lists.
void remove_deleted_providers(Change& change) {
  ClusterState& state = change.state();
  for (const std::string& group : state.groups_with("ProviderNames")) {
    std::vector<std::string> names =
        state.property(ObjectKind::kGroup, group, "ProviderNames").texts();
    const auto is_deleted = [&state](const std::string& name) {
      return state.group(state.vm_name(name)) == nullptr;
    };
    if (std::erase_if(names, is_deleted) == 0) continue;
    state.put_property(ObjectKind::kGroup, group, "ProviderNames", Value::multi_sz(names));
  }
}

// Before store format 9, users could create a group with the name of a core group. The other core
// groups are created when the first node joins.
void adopt_core_groups(Change& change) {
  for (const std::string_view name : kCoreGroups) {
    const pb::Vm* found = change.state().group(std::string(name));
    if (found == nullptr || found->is_core() || !found->only_group()) continue;
    pb::Vm group = *found;
    give_up_start(group);
    group.set_is_core(true);
    change.put(std::move(group));
    if (name == kClusterGroup) add_core_resources(change);
  }
}

// Before store format 10, these properties contained JSON. An event keeps a text that is not valid.
void convert_hardware_json(Change& change) {
  ClusterState& state = change.state();
  for (const std::string_view property : {kDisksJson, kHardwareJson, kCheckpointsJson}) {
    const ObjectKind kind = property == kDisksJson ? ObjectKind::kCluster : ObjectKind::kVm;
    for (const std::string& object : state.objects_with(kind, property)) {
      const std::string text = state.stored_property(kind, object, property)->text();
      state.erase_property(kind, object, property);
      const std::optional<Error> error = write_hardware_json(state, object, property, text);
      if (!error) continue;
      change.event("hardware-invalid", object.empty() ? "cluster" : "vm/" + object)
          .text("reason",
                error->message + " The value of " + std::string(property) + " was: " + text);
    }
  }
}

// Events have had log data since store format 13, and reason codes since 14.
void complete_events(Change& change) {
  ClusterState& state = change.state();
  for (const auto& [number, row] : SharedMap(state.events())) {
    pb::EventRecord event = *row;
    if (!event.context().has_reason()) {
      Why reason = reason_in_older_event(event);
      if (reason.ByteSizeLong() != 0)
        *event.mutable_context()->mutable_reason() = std::move(reason);
    }
    if (!event.has_log_data()) {
      pb::LogData data = lasting_log_data(state, event);
      if (data.ByteSizeLong() != 0) *event.mutable_log_data() = std::move(data);
    }
    state.put(std::move(event));
  }
}

void complete_failed_migrations(Change& change) {
  for (const auto& [id, row] : SharedMap(change.state().tasks())) {
    if (!row->has_job() || row->error() == 0 || row->has_failed_for()) continue;
    pb::Task task = *row;
    task.set_failed_for(reason_of_older_migration(task.error_message()));
    change.state().put(std::move(task));
  }
}

constexpr void (*kSteps[])(Change&) = {
    drop_functional_level, convert_homes,   remove_deleted_providers,  adopt_core_groups,
    convert_hardware_json, complete_events, complete_failed_migrations};

// Before store format 13, only the events had a Unix time.
std::int64_t last_wall_time(const ClusterState& state) {
  const pb::Cluster& cluster = state.cluster();
  if (cluster.wall_ns() != 0 || state.events().empty()) return cluster.wall_ns();
  return state.events().rbegin()->second->wall_time_ns() - cluster.passed_ns();
}

}  // namespace

ClusterState converted_state(const pb::Bootstrap& bootstrap, const std::vector<RowChange>& rows) {
  ClusterState state = rows.empty() ? ClusterState::born(converted_bootstrap(bootstrap))
                                    : ClusterState::from_rows(converted_settings(rows));
  pb::Command command;
  command.set_wall_time_ns(last_wall_time(state));
  Change change(state, command, 0, {});
  for (const auto step : kSteps) step(change);
  state.take_changes();
  return state;
}

std::optional<pb::Command> converted_command(const std::string& bytes) {
  auto command = parsed_as<pb::Command>(bytes);
  if (command.body_case() == pb::Command::BODY_NOT_SET) return std::nullopt;
  if (is_dropped_property(command.request().set_property().name())) return std::nullopt;
  command.DiscardUnknownFields();
  const auto older = parsed_as<pb::OlderCommand>(bytes);
  const std::string text = older.node_down().reason() + older.failover().reason() +
                           older.move().reason() + older.resource_step().reason() +
                           older.group_stays().reason() + command.vm_step_failed().message();
  if (!command.has_reason() && !text.empty())
    *command.mutable_reason() = reason_in_older_text(text);
  if (command.has_change_seat() && !command.change_seat().has_why())
    *command.mutable_change_seat()->mutable_why() =
        reason_in_older_text(older.change_seat().reason());
  return command;
}

}  // namespace failsim::conversion
