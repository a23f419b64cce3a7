// Exports the cluster with the metric names, labels and types of windows_exporter, so that
// dashboards and alerts written for a real cluster work. Metrics that failsim does not simulate are
// omitted.
#include <algorithm>
#include <chrono>

#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/vm_hardware.h"
#include "node/api/metrics.h"
#include "node/model/classes.h"
#include "node/model/computer/host_disks.h"
#include "node/model/hyperv/vm_status.h"

namespace failsim::node {
namespace {

void collect_hyperv(const ClusterState& state, const pb::Node& host, Exposition& out) {
  constexpr std::uint64_t kBytesOfPage = 4096;
  std::map<std::string_view, std::uint64_t> health = {{"ok", 0}, {"critical", 0}};
  for (const auto& [name, vm] : state.vms()) {
    if (vm->owner() != host.id() || !is_registered(*vm)) continue;
    ++health[vm->left_failed() || model::is_health_critical(state, *vm) ? "critical" : "ok"];
    if (!holds_memory(*vm)) continue;
    const std::string of_vm = labels({{"vm", name}});
    const std::uint64_t bytes = assigned_memory(*vm);
    out.add("windows_hyperv_dynamic_memory_vm_physical_bytes",
            "Physical memory assigned to the VM.", of_vm, bytes);
    out.add("windows_hyperv_dynamic_memory_vm_guest_visible_physical_memory_bytes",
            "Memory visible to the guest.", of_vm, bytes);
    out.add("windows_hyperv_vid_physical_pages_allocated", "Pages of 4 KiB assigned to the VM.",
            of_vm, bytes / kBytesOfPage);
  }
  for (const auto& [word, vms] : health) {
    out.add("windows_hyperv_virtual_machine_health_total_count",
            "VMs of this node; a VM that is Failed or has lost its storage counts as critical.",
            labels({{"state", word}}), vms);
  }
  out.add("windows_hyperv_dynamic_memory_balancer_available_memory_bytes",
          "Free memory for VMs on this node.", labels({{"balancer", "System Balancer"}}),
          state.memory_free(host));
}

void collect_shared_volumes(const ClusterState& state, Exposition& out) {
  for (const std::string& volume : volume_names(state)) {
    const std::string name = model::resource_name_of_volume(state, volume);
    const std::string guid = model::derived_guid(state, "ClusterSharedVolume", volume);
    const std::string of_volume = labels({{"name", name}, {"volume_guid", guid}});
    out.add("windows_mscluster_shared_volumes_info", "A Cluster Shared Volume and its mount point.",
            labels({{"name", name}, {"path", volume_folder(volume)}, {"volume_guid", guid}}), 1);
    out.add("windows_mscluster_shared_volumes_total_bytes", "The size of the volume.", of_volume,
            capacity_of(state, volume));
    out.add("windows_mscluster_shared_volumes_free_bytes", "The free space on the volume.",
            of_volume, bytes_free(state, volume));
  }
}

// Processor time is not simulated, so all cores are idle. These series give panels something to
// show.
void collect_processors(const ClusterState& state, const pb::Node& host, std::int64_t now,
                        Exposition& out) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(
      std::chrono::nanoseconds(now - host.booted_wall_ns()));
  const std::int64_t idle =
      host.booted_wall_ns() == 0 ? 0 : std::max<std::int64_t>(seconds.count(), 0);
  const std::uint64_t cores = parse_count(model::kLogicalProcessors, 1, 2048).value();
  for (std::uint64_t core = 0; core < cores; ++core) {
    for (const std::string_view mode : {"guest", "hypervisor", "idle"}) {
      out.add("windows_hyperv_hypervisor_logical_processor_time_total",
              "Seconds since the node joined; all of them are idle.",
              labels({{"core", std::to_string(core)}, {"state", mode}}), mode == "idle" ? idle : 0);
    }
  }
  for (const pb::Vm* vm : state.groups_on(host.id())) {
    if (!holds_memory(*vm) || vm->only_group()) continue;
    const pb::VmOptions options =
        effective_options(hardware_row(state, vm->name()).settings().options());
    for (std::uint32_t number = 0; number < options.processor_count(); ++number) {
      const std::string core = std::to_string(number);
      out.add("windows_hyperv_hypervisor_virtual_processor_run_time_total",
              "Always 0, because guests use no processor time.",
              labels({{"core", core}, {"vm", vm->name()}}), 0);
      for (const std::string_view mode : {"guest", "hypervisor"}) {
        out.add("windows_hyperv_hypervisor_virtual_processor_mode_time_total",
                "Always 0, because guests use no processor time.",
                labels({{"core", core}, {"state", mode}, {"vm", vm->name()}}), 0);
      }
    }
  }
}

}  // namespace

void add_windows_metrics(const ClusterState& state, NodeId self, bool has_quorum,
                         std::int64_t wall_time_ns, Exposition& out) {
  for (const char* collector : {"hyperv", "mscluster"}) {
    out.add("windows_exporter_collector_success", "0 without a quorum.",
            labels({{"collector", collector}}), has_quorum);
  }
  for (const bool runs : {true, false}) {
    out.add("windows_service_state", "The cluster service runs while this node has a quorum.",
            labels({{"name", "ClusSvc"}, {"state", runs ? "running" : "stopped"}}),
            runs == has_quorum);
  }
  if (!has_quorum) return;
  collect_shared_volumes(state, out);
  const pb::Node* host = state.node(self);
  if (host == nullptr) return;
  collect_hyperv(state, *host, out);
  collect_processors(state, *host, wall_time_ns, out);
}

}  // namespace failsim::node
