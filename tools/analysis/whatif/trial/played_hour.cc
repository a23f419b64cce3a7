// Plays a case of any kind in the full simulation. The result follows from the guests that execute
// and the links that were cut, rather than from the table of needs on which `whatif` relies.
#include <algorithm>
#include <stdexcept>

#include "cluster/state/balancing.h"
#include "cluster/state/links.h"
#include "cluster/state/networks.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/vm_row.h"
#include "tools/analysis/whatif/trial/played.h"

namespace failsim::whatif {
namespace {

bool is_cut(const Case& lost, NetworkId network, NodeId node) {
  return !is_witness(node) && lost.interfaces.contains(network) &&
         (lost.interfaces.at(network) & bit_of(node)) != 0;
}

bool is_reached_by_clients(const ClusterState& state, const pb::Vm& group, NodeId node,
                           const Case& lost) {
  std::vector<ClientLink> links = adapter_links(state, group, *state.node(node));
  for (const ClientLink& link : address_links(state, group, *state.node(node)))
    links.push_back(link);
  if (links.empty()) {
    ClientLink& any = links.emplace_back();
    for (NetworkId id = 1; id <= state.layout().networks; ++id) {
      const Value role = state.property(ObjectKind::kNetwork, state.names().network(id), "Role");
      if (role.number() == kRoleClusterAndClient) any.networks.push_back(id);
    }
  }
  // A cluster with two nodes cannot tell whose interface has failed, and treats both as failed.
  const auto works = [&](NetworkId id) {
    return !is_cut(lost, id, node) && interface_state(state, id, node) != InterfaceState::kFailed;
  };
  return std::ranges::all_of(links, [&](const ClientLink& link) {
    return !lost.switches.contains({node, link.virtual_switch}) &&
           std::ranges::any_of(link.networks, works);
  });
}

}  // namespace

void SimulatedCluster::await_balancing() {
  world_.run_for(next_balancing_at(0) + kSecond);
  come_to_rest(10 * kSecond);
}

void SimulatedCluster::cause(const Case& one) {
  pb::Request request;
  if (one.drained != kNoNode) {
    ask(drain_request(one.drained));
    come_to_rest(10 * kSecond);
  }
  if (one.kind == CaseKind::kDrain) {
    const auto is_left = [&](const pb::Vm* group) { return serves(*group, one.drained, one); };
    if (std::ranges::none_of(state().groups_on(one.drained), is_left))
      world_.power_off(one.drained, sim::World::Evidence::kReported);
    return;
  }
  for (const std::string& volume : one.volumes) {
    request.mutable_offline_volume()->set_volume(volume);
    ask(request);
  }
  for (const auto& [node, lost] : one.switches) ask(switch_removal(state(), node, lost));
  for (const auto& [network, nodes] : one.interfaces) {
    for (const NodeId from : world_.members()) {
      for (const NodeId to : world_.members()) {
        if (from == to || (!is_cut(one, network, from) && !is_cut(one, network, to))) continue;
        world_.network().add(from, to, {.network = network});
      }
    }
  }
  // The simulation has to find out by itself which members those cuts remove.
  if (!one.interfaces.empty()) return;
  if (one.lacks_witness) world_.power_off(state().cluster().witness());
  for (const NodeId node : one.nodes) world_.power_off(node);
}

bool SimulatedCluster::serves(const pb::Vm& group, NodeId node, const Case& lost) const {
  if (!world_.is_running(node)) return false;
  const bool executes = group.only_group()
                            ? group.owner() == node && world_.has_quorum(node) &&
                                  group_state(state(), group) == GroupState::kOnline
                            : world_.process(node)->host().is_executing(guest_name_of(group));
  return executes && is_reached_by_clients(state(), group, node, lost);
}

Places SimulatedCluster::play_for_an_hour(const Case& one) {
  cause(one);
  // The further minutes let the migrations of the last round of VM load balancing end.
  world_.run_for(kHour + kHour / 12);
  if (!world_.checker().violations().empty()) throw std::runtime_error("An invariant is violated.");
  Places places;
  if (world_.furthest() == nullptr) return places;
  for (const pb::Vm* group : state().groups()) {
    for (const NodeId node : world_.nodes()) {
      if (serves(*group, node, one)) places[group->name()] = node;
    }
  }
  return places;
}

}  // namespace failsim::whatif
