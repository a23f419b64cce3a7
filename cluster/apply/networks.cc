#include "cluster/apply/networks.h"

#include <algorithm>
#include <utility>

#include "cluster/apply/needs.h"
#include "cluster/state/networks.h"

namespace failsim {
namespace {

EventKindName event_of(InterfaceState state) {
  if (state == InterfaceState::kUp) return "interface-up";
  if (state == InterfaceState::kFailed) return "interface-failed";
  return "interface-unreachable";
}

EventKindName event_of(NetworkState state) {
  if (state == NetworkState::kUp) return "network-up";
  if (state == NetworkState::kPartitioned) return "network-partitioned";
  return "network-down";
}

void tell_changes(Change& change, NetworkId id, const pb::Network& seen) {
  const ClusterState& state = change.state();
  for (const auto& [number, node] : state.nodes()) {
    const InterfaceState now = state_on(seen, *node);
    if (now == interface_state(state, id, number)) continue;
    change.event(event_of(now), "node/" + node->name(), number)
        .text("network", state.names().network(id));
  }
  const NetworkState now = state_of_all(state, seen);
  if (now == network_state(state, id)) return;
  change.event(event_of(now), "cluster").text("network", state.names().network(id));
}

}  // namespace

void apply_networks_seen(Change& change, const pb::Command::NetworksSeen& command) {
  NetworkId id = 0;
  NodeSet changed = 0;
  for (const pb::Network& seen : command.networks()) {
    tell_changes(change, ++id, seen);
    changed |= seen.failed() ^ agreed_network(change.state(), id).failed();
  }
  pb::Cluster cluster = change.state().cluster();
  *cluster.mutable_networks() = command.networks();
  change.state().put(std::move(cluster));
  for (const auto& [number, node] : change.state().nodes()) {
    if ((changed & bit_of(number)) != 0) settle_links_on(change, number);
  }
}

std::optional<Error> network_setting_refused(const ClusterState& state, ObjectKind kind,
                                             const std::string& object, std::string_view property,
                                             const Value& value) {
  const bool is_role = kind == ObjectKind::kNetwork && property == "Role";
  if (!is_role && property != kMigrationOrder && property != kMigrationExcluded)
    return std::nullopt;
  if (is_role && value.number() == 2) {
    return Error{Code::kInvalidData, "A network cannot be for clients only.", "Give 0, 1 or 3."};
  }
  if (!is_role) {
    for (const std::string& name : value.texts()) {
      if (!state.has(ObjectKind::kNetwork, name)) return no_such_network(name);
      if (std::ranges::count(value.texts(), name) == 1) continue;
      return Error{Code::kInvalidData, "The list has '" + name + "' twice.",
                   "Name each network once."};
    }
  }
  ClusterState trial = state;
  trial.put_property(kind, object, property, value);
  if (trial.layout().migration_networks.front() != 0) return std::nullopt;
  const bool has_heartbeats = trial.layout().cluster_networks.front() != 0;
  return Error{Code::kLastInternalNetwork,
               std::string("No network would be left for ") +
                   (has_heartbeats ? "live migration." : "heartbeats."),
               "Allow another network first."};
}

void set_network_property(ClusterState& state, const std::string& network,
                          std::string_view property, const Value& value) {
  constexpr ObjectKind kKind = ObjectKind::kNetwork;
  if (property != "AutoMetric") return state.put_property(kKind, network, property, value);
  if (value.number() != 0) return state.erase_property(kKind, network, "Metric");
  state.put_property(kKind, network, "Metric", state.property(kKind, network, "Metric"));
}

}  // namespace failsim
