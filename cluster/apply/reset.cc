#include "cluster/apply/reset.h"

#include <string>
#include <utility>

#include "cluster/apply/configuration.h"
#include "cluster/apply/core_groups.h"
#include "cluster/apply/drain.h"
#include "cluster/apply/group.h"
#include "cluster/apply/job.h"
#include "cluster/apply/leases.h"
#include "cluster/apply/members.h"
#include "cluster/apply/node.h"
#include "cluster/apply/property.h"
#include "cluster/apply/resource.h"
#include "cluster/apply/vm.h"
#include "cluster/apply/volume.h"
#include "cluster/apply/witness.h"
#include "cluster/state/configuration.h"
#include "cluster/state/dependencies.h"
#include "cluster/state/node_trouble.h"
#include "cluster/state/vm_transition.h"

namespace failsim {
namespace {

// Objects are stopped and deleted by the handlers of the usual requests, with their checks and
// events.
class ResetStep {
 public:
  ResetStep(Change& change, const pb::Bootstrap& bootstrap)
      : change_(change), state_(change.state()), initial_(ClusterState::born(bootstrap)) {}

  void run() {
    for (const auto& [id, node] : SharedMap(state_.nodes())) bring_back(*node);
    for (const auto& [name, group] : SharedMap(state_.groups_without_vm())) delete_group(name);
    for (const auto& [name, vm] : SharedMap(state_.vms()))
      cancel_migration_if_possible(change_, *state_.vm(name));
    for (const auto& [name, vm] : SharedMap(state_.vms())) delete_vm(*vm);
    // A running VM may depend on any setting.
    if (state_.vms().empty()) restore_configuration();
    *change_.accept(task_).mutable_reset() = std::move(progress_);
  }

 private:
  void note_remaining(const std::string& sentence) {
    if (progress_.remaining().empty()) progress_.set_remaining(sentence);
  }

  // Returns false if the request is refused. The next step then tries it again.
  template <typename Request, typename Fill>
  bool attempt(void (*handler)(Change&, const Request&), const Fill& fill) {
    Request request;
    fill(request);
    handler(change_, request);
    const pb::Reply& reply = *change_.applied().reply;
    if (reply.code() != 0) note_remaining(reply.message());
    wait_for(reply.task());
    return reply.code() == 0;
  }

  void wait_for(TaskId id) {
    const pb::Task* task = state_.task(id);
    if (task == nullptr || task->complete()) return;
    task_ = id;
    note_remaining("The task " + task->kind() + " of " + task->object() + " is running.");
  }

  void count_setting() { progress_.set_settings(progress_.settings() + 1); }

  void bring_back(const pb::Node& node) {
    const auto of_node = [&node](auto& request) { request.set_node(node.id()); };
    const bool is_released =
        is_quarantined(node, state_.policy_time()) && attempt(apply_clear_quarantine, of_node);
    const bool is_resumed = node.paused() && attempt(apply_resume_node, of_node);
    if (is_released || is_resumed) progress_.add_nodes(node.name());
    if (node.state() != pb::NODE_UP) note_remaining(node.name() + " has not joined.");
  }

  void delete_group(const std::string& name) {
    const bool is_deleted = attempt(apply_delete_group, [&name](auto& request) {
      request.set_group(name);
      request.set_resources(true);
    });
    if (is_deleted) progress_.set_groups(progress_.groups() + 1);
  }

  void delete_vm(const pb::Vm& vm) {
    const TaskId copying =
        work_under_way(vm) == Work::kMerge ? vm.operation().task() : vm.storage_move().task();
    if (copying != 0) attempt(apply_cancel_task, [=](auto& request) { request.set_task(copying); });
    if (vm.want() != pb::GUEST_ABSENT) {
      attempt(apply_vm_method, [&vm](auto& request) {
        request.set_vm(vm.name());
        request.set_method(static_cast<std::uint32_t>(VmMethod::kTurnOff));
      });
    }
    wait_for(vm.job());
    wait_for(vm.operation().task());
    if (attempt(apply_delete_vm, [&vm](auto& request) { request.set_vm(vm.name()); }))
      progress_.set_groups(progress_.groups() + 1);
  }

  void restore_configuration() {
    restore_storage();
    restore_witness();
    for (const ObjectKind kind : kObjectKinds) {
      if (kind != ObjectKind::kCluster) restore_objects(kind);
    }
    restore_network_names();
    restore_objects(ObjectKind::kCluster);  // These properties refer to the networks by name.
    raise_lease_bound(change_);
    change_.applied().cluster_properties = true;
    change_.applied().nodes = true;
    for (const auto& [id, node] : SharedMap(state_.nodes())) restore_memory(*node);
    for (const auto& [name, resource] : SharedMap(state_.resources())) restore_resource(*resource);
    for (const auto& [name, group] : SharedMap(state_.core_groups())) restore_core_group(*group);
  }

  void restore_storage() {
    for (const auto& [key, disk] : SharedMap(state_.disks())) {
      if (!initial_.disks().contains(key))
        change_.event("disk", "disk/" + disk->path()).text("change", "delete");
      state_.erase_disk(key);
    }
    for (const auto& [key, row] : SharedMap(state_.volumes())) {
      const std::string& volume = key;
      attempt(apply_remove_volume, [&volume](auto& request) { request.set_volume(volume); });
    }
    report_name("volume/", first_volume(state_), first_volume(initial_));
    pb::Cluster cluster = state_.cluster();
    cluster.set_first_volume(initial_.cluster().first_volume());
    state_.put(std::move(cluster));
    for (const auto& [key, disk] : initial_.disks()) state_.put(*disk);
  }

  void restore_witness() {
    restart_witness(change_);
    pb::Cluster cluster = state_.cluster();
    cluster.clear_witness_resource();
    state_.put(std::move(cluster));
  }

  void restore_network_names() {
    for (NetworkId id = 1; id <= state_.layout().networks; ++id)
      report_name("network/", state_.names().network(id), initial_.names().network(id));
    pb::Cluster cluster = state_.cluster();
    *cluster.mutable_network_names() = initial_.cluster().network_names();
    state_.put(std::move(cluster));
  }

  void report_name(const std::string& prefix, const std::string& from, const std::string& to) {
    if (from == to) return;
    change_.event("renamed", prefix + to).text("from", from);
    count_setting();
  }

  void restore_objects(ObjectKind kind) {
    if (is_configuration(kind)) {
      for (const std::string& object : configuration_names(state_, kind)) {
        attempt(apply_delete_object,
                [&](auto& request) { request.set_object(path_of(kind, object)); });
      }
      return;
    }
    for (const PropertySpec& spec : properties_of(kind)) {
      for (const std::string& object : state_.objects_with(kind, spec.name))
        restore_property(spec, object);
    }
  }

  // The row is erased rather than given the default, because some features are on while it exists.
  void restore_property(const PropertySpec& spec, const std::string& object) {
    const Value before = *state_.stored_property(spec.kind, object, spec.name);
    const Value* initial = initial_.stored_property(spec.kind, object, spec.name);
    if (initial != nullptr && *initial == before) return;
    initial == nullptr ? state_.erase_property(spec.kind, object, spec.name)
                       : state_.put_property(spec.kind, object, spec.name, *initial);
    if (!state_.has(spec.kind, object)) return;
    const Value after = state_.property(spec.kind, object, spec.name);
    if (after == before) return;
    change_.event("property", path_of(spec.kind, object))
        .replaces(before)
        .text("name", spec.name)
        .text("value", to_text(after));
    count_setting();
  }

  static std::string path_of(ObjectKind kind, const std::string& object) {
    return std::string(name(kind)) + (object.empty() ? "" : "/" + object);
  }

  void restore_memory(const pb::Node& node) {
    const pb::Node* founder = initial_.node(node.id());
    const bool is_founder = founder != nullptr && founder->store_id() == node.store_id();
    const std::uint64_t bytes = is_founder ? founder->memory_bytes() : node.first_memory_bytes();
    if (bytes == 0 || bytes == node.memory_bytes()) return;
    const bool is_resized = attempt(apply_set_node, [&](auto& request) {
      request.set_node(node.id());
      request.set_memory_bytes(bytes);
    });
    if (is_resized) count_setting();
  }

  // Only the resources of the core groups are left by now.
  void restore_resource(const pb::Resource& resource) {
    const auto of_resource = [&](auto& request) { request.set_resource(resource.name()); };
    if (!resource.is_core()) {
      if (resource.wanted()) attempt(apply_offline_resource, of_resource);
      attempt(apply_remove_resource, of_resource);
      return;
    }
    const Dependencies initial = initial_dependencies(state_, resource.name());
    if (dependencies_of(resource) != initial) {
      attempt(apply_depend_resource, [&](auto& request) {
        of_resource(request);
        request.set_expression(expression_of(initial));
      });
    }
    if (!resource.wanted() || resource.state() == pb::RESOURCE_FAILED)
      attempt(apply_online_resource, of_resource);
    if (resource.state() != pb::RESOURCE_ONLINE)
      note_remaining("Resource '" + resource.name() + "' is not online.");
  }

  void restore_core_group(const pb::Vm& group) {
    change_.applied().vms.insert(group.name());  // The settings of its resources may have changed.
    wait_for(group.group_task());
    const NodeId first = state_.nodes().begin()->first;
    if (group.owner() == first || !progress_.remaining().empty()) return;
    attempt(apply_move_group, [&](auto& request) {
      request.set_group(group.name());
      request.set_target(first);
    });
  }

  Change& change_;
  ClusterState& state_;
  const ClusterState initial_;
  pb::ResetProgress progress_;
  TaskId task_ = 0;
};

}  // namespace

void apply_reset(Change& change, const pb::Request::Reset& request) {
  ResetStep(change, request.bootstrap()).run();
}

}  // namespace failsim
