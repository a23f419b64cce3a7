#include "tools/analysis/sweep/faults/monitor_scope.h"

#include <algorithm>
#include <optional>

#include "cluster/base/unicode.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/volumes.h"

namespace failsim::cli::sweep {
namespace {

constexpr ClusterParts kEveryPart = kMemberPart | kRolePart | kVolumePart | kNetworkPart;

// `name` is a cmdlet, a command, a WMI class or the name of a request.
std::optional<MonitorScope> scope_named(const std::string& name) {
  static const std::vector<std::pair<MonitorScope, std::vector<std::string_view>>> kReads = {
      {{kMemberPart},
       {"Get-ClusterNode", "Get-ClusterQuorum", "failsim node list", "failsim node show",
        "failsim quorum show", "listNodes", "getNode", "getQuorum", "listObjects/node",
        "getObject/node", "MSCluster_Node"}},
      {{kRolePart},
       {"Get-VM", "failsim vm list", "failsim vm show", "failsim group list", "listVms", "getVm",
        "listObjects/vm", "getObject/vm", "listGroups", "listObjects/group", "Msvm_ComputerSystem",
        "Msvm_SummaryInformation"}},
      // A monitor may read these only for the witness or the core group.
      {{0, kRolePart},
       {"Get-ClusterGroup", "Get-ClusterResource", "failsim group show", "failsim resource list",
        "failsim resource show", "getGroup", "getObject/group", "listResources", "getResource",
        "listObjects/resource", "getObject/resource", "MSCluster_ResourceGroup",
        "MSCluster_Resource"}},
      {{kVolumePart},
       {"Get-ClusterSharedVolume", "Get-ClusterSharedVolumeState", "failsim volume list",
        "failsim volume show", "listVolumes", "getVolume", "listObjects/volume", "getObject/volume",
        "MSCluster_ClusterSharedVolume"}},
      {{kNetworkPart},
       {"Get-ClusterNetwork", "Get-ClusterNetworkInterface", "failsim network list", "listNetworks",
        "listObjects/network", "listObjects/interface", "MSCluster_Network",
        "MSCluster_NetworkInterface"}},
      // These only find the cluster, or describe an object that another read has returned.
      {{},
       {"Get-Cluster", "Get-ClusterParameter", "Get-ClusterOwnerNode", "Get-VMIntegrationService",
        "Get-VMNetworkAdapter", "Get-VMHardDiskDrive", "Get-VMSnapshot", "getHealth", "getModel",
        "listProperties"}}};
  const std::string wanted = failsim::folded(name);
  for (const auto& [scope, names] : kReads) {
    for (const std::string_view known : names) {
      if (failsim::folded(known) == wanted) return scope;
    }
  }
  return std::nullopt;
}

// Cmdlets and commands also send requests for their own needs, so the caller says more than the
// request. Any read that is not known marks a general health check.
MonitorScope scope_of_read(const ReadKind& read) {
  constexpr MonitorScope kGeneral = {kMemberPart, kEveryPart};
  if (read.caller == "Get-ClusterGroup" && read.request == "listObjects/group") return {kRolePart};
  if (const auto scope = scope_named(read.caller)) return *scope;
  // A query has the operation of the equivalent route, so only its class identifies it.
  const std::string subject = read.request.substr(read.request.find('/') + 1);
  const auto of_class = subject == read.request ? std::nullopt : scope_named(subject);
  if (read.caller == "Get-CimInstance" || read.caller == "Get-WmiObject") {
    const bool is_query = subject.find('_') != std::string::npos;
    return is_query ? of_class.value_or(kGeneral) : MonitorScope();
  }
  if (!read.caller.empty() && !read.caller.starts_with("failsim object ")) return kGeneral;
  return of_class.value_or(scope_named(read.request).value_or(kGeneral));
}

}  // namespace

MonitorScope monitor_scope_of(const Run& run) {
  MonitorScope scope;
  for (const ReadKind& read : run.read_kinds) {
    const MonitorScope one = scope_of_read(read);
    scope.watched |= one.watched;
    scope.visible |= one.watched | one.visible;
  }
  if (online_roles(run.start, "").empty()) scope.visible &= ~kRolePart;
  if (online_volumes(run.start, "").empty()) scope.visible &= ~kVolumePart;
  if (redundant_network(run.start) == 0) scope.visible &= ~kNetworkPart;
  // No monitor may pass without having shown that something has failed.
  if (scope.visible == 0) scope.visible = kMemberPart;
  scope.watched &= scope.visible;
  if (scope.watched == 0) scope.watched = scope.visible;
  return scope;
}

std::vector<std::string> online_roles(const EndState& state, const std::string& node) {
  std::vector<std::string> names;
  for (const auto& [key, role] : state.roles) {
    if (role.state != "Running" && role.state != "Online") continue;
    const std::string name = key.substr(key.find('/') + 1);
    const bool is_core = std::ranges::any_of(
        resources_in(state.cluster, *state.cluster.group(name)), &ResourceView::is_core);
    if (!is_core && (node.empty() || role.owner == node)) names.push_back(name);
  }
  return names;
}

std::vector<std::string> online_volumes(const EndState& state, const std::string& node) {
  const ClusterState& cluster = state.cluster;
  std::vector<std::string> names = volume_names(cluster);
  std::erase_if(names, [&](const std::string& name) {
    return !is_usable(cluster, name) ||
           (!node.empty() &&
            volume_named(cluster, name).coordinator() != cluster.names().find_node(node));
  });
  return names;
}

// Clients usually use the first network, whose loss would also fail roles.
NetworkId redundant_network(const EndState& state) {
  const Layout& layout = state.cluster.layout();
  const bool has_two = layout.networks > 1 && layout.cluster_networks.at(1) != 0;
  return has_two && state.nodes.size() > 1
             ? std::min<NetworkId>(std::ranges::max(layout.cluster_networks), layout.networks)
             : 0;
}

}  // namespace failsim::cli::sweep
