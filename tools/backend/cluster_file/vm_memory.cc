#include "tools/backend/cluster_file/vm_memory.h"

#include <algorithm>
#include <vector>

#include "cluster/base/units.h"

namespace failsim::whatif {
namespace {

std::uint64_t capacity_in(const ClusterFile& file, NodeId node) {
  std::uint64_t reserved = 0;
  for (const auto& [name, value] : file.settings) {
    if (name == "RootMemoryReserved" && value.number() != UINT32_MAX) {
      reserved = value.number() * kMebibyte;
    }
  }
  return file.node_memory_bytes[node - 1] - std::min(reserved, file.node_memory_bytes[node - 1]);
}

void lower_memory(pb::Request::CreateVm& create, std::uint64_t bytes) {
  pb::VmConfig& config = *create.mutable_config();
  config.set_memory_bytes(bytes);
  config.set_working_set_bytes(std::min(config.working_set_bytes(), bytes));
}

}  // namespace

void fit_vm_memory(const std::map<std::string, VmMemory>& vms, ClusterFile& file) {
  std::vector<SetupStep*> creations;
  std::map<NodeId, std::uint64_t> used;
  for (SetupStep& step : file.steps) {
    if (!step.request.has_create_vm()) continue;
    creations.push_back(&step);
    const pb::Request::CreateVm& create = step.request.create_vm();
    const VmMemory& vm = vms.at(create.name());
    if (vm.is_stopped) continue;
    used[create.owner()] += std::max(create.config().memory_bytes(), vm.assigned_bytes);
  }
  for (SetupStep* step : creations) {
    pb::Request::CreateVm& create = *step->request.mutable_create_vm();
    const VmMemory& vm = vms.at(create.name());
    const std::uint64_t startup = create.config().memory_bytes();
    const std::uint64_t capacity = capacity_in(file, create.owner());
    const std::string& node = file.names.nodes.at(create.owner());
    // A saved VM is started once, while its node is still empty.
    const std::uint64_t most =
        create.start() ? capacity : file.node_memory_bytes[create.owner() - 1];
    if (vm.is_stopped && startup > most && most >= kMebibyte) {
      lower_memory(create, most / kMebibyte * kMebibyte);
      file.warnings.push_back({step->position,
                               create.name() + " could not start on " + node + " with its " +
                                   show_size(startup) + ", so it is given " + show_size(most) + ".",
                               ""});
    } else if (vm.assigned_bytes != 0 && vm.assigned_bytes < startup &&
               used[create.owner()] > capacity) {
      used[create.owner()] -= startup - vm.assigned_bytes;
      lower_memory(create, vm.assigned_bytes);
      file.warnings.push_back(
          {step->position,
           create.name() + " needs " + show_size(startup) + " to restart, but counts with the " +
               show_size(vm.assigned_bytes) + " that it has, because " + node + " is full.",
           "A failover needs more memory than is shown."});
    }
  }
}

}  // namespace failsim::whatif
