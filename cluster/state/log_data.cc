#include "cluster/state/log_data.h"

#include <algorithm>

#include "cluster/event/event_record.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/links.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/vm_row.h"

namespace failsim {
namespace {

void add_last_contact(const ClusterState& state, const pb::EventRecord& event,
                      const pb::Command& command, pb::LogData& data) {
  data.set_silent_since_ns(event.wall_time_ns());
  // A leader receives no messages from itself.
  if (command.last_seen().wall_ns() == 0 || command.proposer() == event.node()) return;
  data.set_last_seen_ns(command.last_seen().wall_ns() + state.cluster().passed_ns());
  // A node may have run until its next heartbeat was due.
  const Duration margin = command.last_seen().is_exit() ? 0 : state.heartbeat_interval();
  data.set_silent_since_ns(std::min(event.wall_time_ns(), data.last_seen_ns() + margin));
}

void add_undrained_roles(const ClusterState& state, NodeId node, const pb::Command& command,
                         pb::LogData& data) {
  const auto is_by_drain = [](const pb::Vm::Attempt& attempt) {
    return attempt.trigger() == pb::TRIGGER_DRAIN;
  };
  for (const pb::Vm* group : state.groups_on(node)) {
    if (!keeps_node_in_use(state, *group)) continue;
    const bool has_no_target =
        command.has_drain_step() && std::ranges::none_of(group->attempts(), is_by_drain);
    pb::LogData::Role& role = *data.add_roles();
    role.set_name(group->name());
    role.set_error(static_cast<std::uint32_t>(has_no_target ? Code::kHostNodeNotAvailable
                                                            : Code::kOperationAborted));
  }
}

void add_monitored_vms(const ClusterState& state, NodeId node, pb::LogData& data) {
  for (const pb::Vm* group : state.groups_on(node)) {
    if (holds_memory(*group) && !group->is_unclustered()) data.add_roles()->set_name(group->name());
  }
}

bool has_lost_protected_network(const ClusterState& state, const pb::Vm& vm) {
  return std::ranges::any_of(
      adapter_links(state, vm, *state.node(vm.owner())),
      [](const ClientLink& link) { return link.is_protected && !link.problem.empty(); });
}

}  // namespace

pb::LogData lasting_log_data(const ClusterState& state, const pb::EventRecord& event) {
  pb::LogData data;
  const std::string& kind = event.kind();
  const std::string& to = event_field(event, "to").named().name();
  if (to == "Running" || has_fields(event, {"job_id"})) {
    if (const pb::Vm* vm = state.vm(vm_of(event))) data.set_vm_id(vm->vm_id());
  }
  if (is_event(kind, "migrated")) {
    const pb::Task* task = state.task(event_field(event, "job_id").number());
    if (task != nullptr) data.set_migration_ns(task->job().statistics().total_ns());
  } else if (is_event(kind, "node-state")) {
    data.set_cluster_name(state.cluster().name());
  } else if (is_event(kind, "witness-unreachable") ||
             (is_event(kind, "resource-state") && to == "Failed")) {
    const std::string resource = event.object().substr(event.object().find('/') + 1);
    data.set_resource_type(std::string(resource_named(state, resource).type));
    if (data.resource_type() == kFileShareWitness) {
      data.set_share_path(state.property(ObjectKind::kResource, resource, "SharePath").text());
    }
  }
  return data;
}

pb::LogData log_data_of(const ClusterState& state, const pb::EventRecord& event,
                        const pb::Command& command) {
  pb::LogData data = lasting_log_data(state, event);
  const std::string& kind = event.kind();
  if (const pb::Vm* vm = state.vm(vm_of(event))) {
    data.set_is_unclustered(vm->is_unclustered());
    data.set_is_protected(is_event(kind, "vm-disconnected") &&
                          has_lost_protected_network(state, *vm));
  } else if (is_event(kind, "node-state") && event_field(event, "from").named().name() == "Up") {
    add_last_contact(state, event, command, data);
  } else if (is_event(kind, "node-isolated") || is_event(kind, "node-not-isolated")) {
    add_monitored_vms(state, event.node(), data);
  } else if (is_event(kind, "node-quarantined")) {
    data.set_failures(state.cluster_dword("QuarantineThreshold"));
  } else if (is_event(kind, "drain-ended")) {
    add_undrained_roles(state, event.node(), command, data);
  }
  return data;
}

}  // namespace failsim
