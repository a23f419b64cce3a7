#include "cluster/state/links.h"

#include <algorithm>
#include <utility>

#include "cluster/base/subnet.h"
#include "cluster/hardware/passive_settings.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/networks.h"
#include "cluster/state/vm_hardware.h"

namespace failsim {
namespace {

std::string interface_problem(const ClusterState& state, const std::vector<NetworkId>& networks,
                              const pb::Node& node) {
  const auto has_failed = [&](NetworkId id) {
    return state_on(agreed_network(state, id), node) == InterfaceState::kFailed;
  };
  if (networks.empty() || !std::ranges::all_of(networks, has_failed)) return "";
  return "the interface of " + node.name() + " on " + state.names().network(networks.front()) +
         " has failed";
}

// Scripts name the networks of their own servers, so an unknown name counts as none.
NetworkId network_of_address(const ClusterState& state, const pb::Resource& address) {
  const auto setting = [&](std::string_view name) {
    return state.property(ObjectKind::kResource, address.name(), name);
  };
  if (const NetworkId named = find_network(state, setting("Network").text())) return named;
  for (NetworkId id = 2; id <= state.layout().networks; ++id) {
    if (setting("Address").text().starts_with(subnet_of_network(id) + ".")) return id;
  }
  return client_network(state);
}

std::string switch_problem(const ClusterState& state, const std::string& name,
                           const pb::Node& node) {
  const Value* switches = state.stored_property(ObjectKind::kNode, node.name(), "VirtualSwitches");
  if (switches != nullptr && std::ranges::count(switches->texts(), name) != 0) return "";
  return node.name() + " has no virtual switch '" + name + "'";
}

ClientLink link_of_adapter(const ClusterState& state, const pb::Vm& vm, const pb::Adapter& adapter,
                           const pb::Node& node) {
  std::string name = switch_of(state, vm.name(), adapter);
  if (name.empty()) return {};
  ClientLink link{adapter.options().name(),
                  std::move(name),
                  {},
                  passive::value_in(adapter.options().settings(), "ClusterMonitored") == "True"};
  link.problem = switch_problem(state, link.virtual_switch, node);
  if (!link.problem.empty()) return link;
  link.networks = networks_of_switch(state, node.name() + "/" + link.virtual_switch);
  link.problem = interface_problem(state, link.networks, node);
  return link;
}

}  // namespace

NetworkId client_network(const ClusterState& state) {
  for (NetworkId id = 1; state.layout().networks > 1 && id <= state.layout().networks; ++id) {
    const Value role = state.property(ObjectKind::kNetwork, state.names().network(id), "Role");
    if (role.number() == kRoleClusterAndClient) return id;
  }
  return 1;
}

std::string adapter_description(NetworkId network) {
  return "failsim Ethernet Adapter #" + std::to_string(network);
}

NetworkId network_of_uplink(const ClusterState& state, const std::string& entry) {
  for (NetworkId id = 1; id <= state.layout().networks; ++id) {
    if (entry == adapter_description(id)) return id;
  }
  return find_network(state, entry);
}

std::vector<NetworkId> networks_of_switch(const ClusterState& state, const std::string& key) {
  constexpr std::uint64_t kExternal = 2;
  if (state.property(ObjectKind::kSwitch, key, "SwitchType").number() != kExternal) return {};
  std::vector<NetworkId> networks;
  const Value uplinks = state.property(ObjectKind::kSwitch, key, "NetAdapters");
  for (const std::string& entry : uplinks.texts()) {
    if (const NetworkId id = network_of_uplink(state, entry)) networks.push_back(id);
  }
  if (networks.empty()) networks.push_back(client_network(state));
  return networks;
}

std::vector<ClientLink> adapter_links(const ClusterState& state, const pb::Vm& vm,
                                      const pb::Node& node) {
  std::vector<ClientLink> links;
  if (vm.only_group()) return links;
  for (const pb::Adapter& adapter : hardware_row(state, vm.name()).settings().adapters()) {
    ClientLink link = link_of_adapter(state, vm, adapter, node);
    if (!link.virtual_switch.empty()) links.push_back(std::move(link));
  }
  return links;
}

std::vector<ClientLink> address_links(const ClusterState& state, const pb::Vm& group,
                                      const pb::Node& node) {
  std::vector<ClientLink> links;
  for (const pb::Resource* resource : state.resources_of(group.name())) {
    if (resource->type() != kIpAddress || !resource->wanted()) continue;
    links.push_back({resource->name(),
                     "",
                     {network_of_address(state, *resource)},
                     false,
                     address_problem(state, *resource, node)});
  }
  return links;
}

std::string address_problem(const ClusterState& state, const pb::Resource& resource,
                            const pb::Node& node) {
  if (resource.type() != kIpAddress || !has_failed_interface(state)) return "";
  return interface_problem(state, {network_of_address(state, resource)}, node);
}

std::string adapter_problem(const ClusterState& state, const pb::Vm& vm,
                            const pb::Adapter& adapter) {
  const pb::Node& owner = *state.node(vm.owner());
  if (has_failed_interface(state)) return link_of_adapter(state, vm, adapter, owner).problem;
  const std::string name = switch_of(state, vm.name(), adapter);
  return name.empty() ? "" : switch_problem(state, name, owner);
}

bool has_failed_interface(const ClusterState& state) {
  return std::ranges::any_of(state.cluster().networks(),
                             [](const pb::Network& one) { return one.failed() != 0; });
}

}  // namespace failsim
