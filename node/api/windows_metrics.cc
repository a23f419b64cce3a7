#include "node/api/windows_metrics.h"

namespace failsim::node {
namespace {

void collect_hyperv(const ClusterState& state, const pb::Node& host, Exposition& out) {
  constexpr std::uint64_t kBytesOfPage = 4096;
  std::map<std::string_view, std::uint64_t> health = {{"ok", 0}, {"critical", 0}};
  for (const auto& [name, vm] : state.vms()) {
    if (vm->owner() != host.id()) continue;
    ++health[vm->left_failed() ? "critical" : "ok"];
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
            "VMs of this node; a VM that was left Failed counts as critical.",
            labels({{"state", word}}), vms);
  }
  out.add("windows_hyperv_dynamic_memory_balancer_available_memory_bytes",
          "Free memory for VMs on this node.", labels({{"balancer", "System Balancer"}}),
          state.memory_free(host));
}

}  // namespace

void add_windows_metrics(const ClusterState& state, NodeId self, bool has_quorum, Exposition& out) {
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
  if (const pb::Node* host = state.node(self)) collect_hyperv(state, *host, out);
}

}  // namespace failsim::node
