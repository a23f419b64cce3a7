#include "cluster/apply/needs.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "cluster/base/unicode.h"
#include "cluster/state/links.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_hardware.h"
#include "cluster/state/volumes.h"

namespace failsim {
namespace {

std::string disconnection_of(const ClusterState& state, const pb::Vm& vm) {
  for (const pb::Adapter& adapter : hardware_row(state, vm.name()).settings().adapters()) {
    std::string problem = adapter_problem(state, vm, adapter);
    if (!problem.empty()) return problem;
  }
  return "";
}

void settle_adapters(Change& change, const pb::Vm& found) {
  const ClusterState& state = change.state();
  // The cluster knows nothing new about the adapters on a node that is not Up.
  if (holds_memory(found) && !owner_lives(state, found)) return;
  const std::string problem = holds_memory(found) ? disconnection_of(state, found) : "";
  if (problem.empty() == (found.disconnected_ns() == 0)) return;
  pb::Vm vm = found;
  if (problem.empty()) {
    vm.clear_disconnected_ns();
    if (holds_memory(vm)) change.vm_event("vm-reconnected", vm);
    // The next disconnection is a new reason to move, even if this move was canceled.
    auto& attempts = *vm.mutable_attempts();
    const auto is_canceled = [](const pb::Vm::Attempt& one) {
      return one.outcome() == pb::Vm::Attempt::MOVE_CANCELED &&
             one.trigger() == pb::TRIGGER_NETWORK;
    };
    attempts.erase(std::remove_if(attempts.begin(), attempts.end(), is_canceled), attempts.end());
  } else {
    vm.set_disconnected_ns(std::max<Duration>(1, state.policy_time()));
    change.vm_event("vm-disconnected", vm).text("reason", problem);
  }
  change.applied().replanned.insert(vm.name());
  change.put_intent(std::move(vm));
}

// Returns the node whose switches the command has reconfigured, or null.
const pb::Node* rewired_node(const Change& change) {
  const pb::Request::SetProperty& set = change.command().request().set_property();
  const bool is_of_switches =
      set.kind() == name(ObjectKind::kSwitch) ||
      (set.kind() == name(ObjectKind::kNode) && folded(set.name()) == "virtualswitches");
  if (!is_of_switches) return nullptr;
  return change.state().find_node(set.object().substr(0, set.object().find('/')));
}

bool may_rewire_all_nodes(const pb::Command& command) {
  const pb::Request& request = command.request();
  return request.has_add_switch() || request.has_remove_switch() || request.has_rename_switch() ||
         request.has_rename_network() || request.has_reset() ||
         request.set_property().kind() == name(ObjectKind::kNetwork);
}

}  // namespace

void mark_vms_on_volume(Change& change, const std::string& volume) {
  for (const std::string& vm : vms_on_volume(change.state(), volume)) {
    if (change.makes(Mistake::kForgetDataDisks) && volume_of(*change.state().vm(vm)) != volume)
      continue;
    change.applied().vms.insert(vm);
  }
}

void settle_links_on(Change& change, NodeId node) {
  const ClusterState& state = change.state();
  std::vector<const pb::Vm*> groups = state.groups_on(node);
  for (const auto& [name, core] : state.core_groups()) {
    if (core->owner() == node) groups.push_back(core.get());
  }
  for (const pb::Vm* group : groups) {
    if (!state.cluster().networks().empty() &&
        !address_links(state, *group, *state.node(node)).empty())
      change.applied().vms.insert(group->name());
    settle_adapters(change, *group);
  }
}

void settle_needs(Change& change) {
  const ClusterState& state = change.state();
  if (may_rewire_all_nodes(change.command())) {
    for (const auto& [id, node] : state.nodes()) settle_links_on(change, id);
  } else if (const pb::Node* node = rewired_node(change)) {
    settle_links_on(change, node->id());
  }
  for (const NodeId node : change.nodes_that_came_or_went()) {
    if (state.node(node)->state() == pb::NODE_UP) settle_links_on(change, node);
  }
  for (const std::string& name : change.applied().vms) {
    const pb::Vm* vm = state.vm(name);
    if (vm == nullptr) continue;
    const pb::Vm& before = change.row_before(*vm);
    const bool has_moved = before.owner() != vm->owner();
    // Only a request changes the adapters themselves.
    if (has_moved || before.owner_incarnation() != vm->owner_incarnation() ||
        holds_memory(before) != holds_memory(*vm) || change.command().has_request()) {
      settle_adapters(change, *vm);
    }
  }
}

}  // namespace failsim
