#include "node/api/windows_metrics.h"

#include <cctype>
#include <span>

#include "cluster/state/networks.h"
#include "cluster/state/node_state.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/votes.h"

namespace failsim::node {
namespace {

// The properties that the exporter has a metric for.
constexpr std::string_view kOfCluster[] = {"AddEvictDelay",
                                           "AutoBalancerLevel",
                                           "AutoBalancerMode",
                                           "BlockCacheSize",
                                           "ClusSvcRegroupPruningTimeout",
                                           "ClusterEnforcedAntiAffinity",
                                           "ClusterFunctionalLevel",
                                           "ClusterGroupWaitDelay",
                                           "ClusterLogLevel",
                                           "ClusterLogSize",
                                           "CrossSiteDelay",
                                           "CrossSiteThreshold",
                                           "CrossSubnetDelay",
                                           "CrossSubnetThreshold",
                                           "DatabaseReadWriteMode",
                                           "DisableGroupPreferredOwnerRandomization",
                                           "DrainOnShutdown",
                                           "FixQuorum",
                                           "GroupDependencyTimeout",
                                           "HangRecoveryAction",
                                           "IgnorePersistentStateOnStartup",
                                           "LowerQuorumPriorityNodeId",
                                           "MinimumNeverPreemptPriority",
                                           "MinimumPreemptorPriority",
                                           "QuarantineDuration",
                                           "QuarantineThreshold",
                                           "QuorumArbitrationTimeMax",
                                           "QuorumArbitrationTimeMin",
                                           "RequestReplyTimeout",
                                           "ResiliencyDefaultPeriod",
                                           "ResiliencyLevel",
                                           "RootMemoryReserved",
                                           "RouteHistoryLength",
                                           "SameSubnetDelay",
                                           "SameSubnetThreshold",
                                           "ShutdownTimeoutInMinutes",
                                           "WitnessDatabaseWriteTimeout",
                                           "WitnessDynamicWeight",
                                           "WitnessRestartInterval"};
constexpr std::string_view kOfNode[] = {"DynamicWeight", "NodeDrainStatus", "NodeWeight",
                                        "StatusInformation"};
constexpr std::string_view kOfGroup[] = {
    "AutoFailbackType", "ColdStartSetting",  "FailbackWindowEnd", "FailbackWindowStart",
    "FailoverPeriod",   "FailoverThreshold", "Priority",          "ResiliencyPeriod"};
constexpr std::string_view kOfResource[] = {
    "DeadlockTimeout", "IsAlivePollInterval", "LooksAlivePollInterval",
    "PendingTimeout",  "RestartAction",       "RestartDelay",
    "RestartPeriod",   "RestartThreshold",    "RetryPeriodOnFailure"};

// One object of the collector mscluster.
struct Collected {
  const ClusterState& state;
  Exposition& out;
  std::string family;  // "node"
  std::string labelled;

  std::string name_of(std::string_view word) const {
    std::string name = "windows_mscluster_" + family;
    for (const char c : word) {
      if (std::isupper(c) != 0) name += '_';
      name += static_cast<char>(std::tolower(c));
    }
    return name;
  }

  template <typename Number>
  void add(std::string_view word, std::string_view help, Number number) const {
    out.add(name_of(word), help, labelled, static_cast<std::int64_t>(number));
  }

  void add_properties(ObjectKind kind, const std::string& object,
                      std::span<const std::string_view> names) const {
    for (const std::string_view name : names) {
      const auto number = static_cast<std::int64_t>(state.property(kind, object, name).number());
      const bool is_signed = name.starts_with("FailbackWindow");  // no hour is -1 there
      add(name, find(kind, name)->description,
          is_signed ? static_cast<std::int32_t>(number) : number);
    }
  }

  void add_owner(NodeId owner) const {
    constexpr std::size_t kMostPairs =
        50'000;  // beyond them the zeros would be nearly all of the answer
    const std::size_t groups = state.vms().size() + state.groups_without_vm().size();
    for (const auto& [id, node] : state.nodes()) {
      if (id != owner && groups * state.nodes().size() > kMostPairs) continue;
      out.add(name_of("OwnerNode"), "1 for the owner node.",
              labelled + "," + labels({{"node_name", node->name()}}), id == owner);
    }
  }
};

void collect_group(const ClusterState& state, const pb::Vm& group, Exposition& out) {
  const std::vector<ResourceView> resources = resources_in(state, group);
  const Collected whole{state, out, "resourcegroup", labels({{"name", group.name()}})};
  whole.add_properties(ObjectKind::kGroup, group.name(), kOfGroup);
  whole.add("State", "0 Online, 1 Offline, 2 Failed, 3 PartialOnline, 4 Pending.",
            state_of(resources));
  whole.add("GroupType", "111 with a VM, 9999 without.", group.only_group() ? 9999 : 111);
  whole.add_owner(group.owner());
  for (const ResourceView& resource : resources) {
    const Collected part{
        state, out, "resource",
        labels({{"name", resource.name}, {"owner_group", group.name()}, {"type", resource.type}})};
    part.add_properties(ObjectKind::kResource, resource.name, kOfResource);
    part.add("State", "2 Online, 3 Offline, 4 Failed, 129 OnlinePending, 130 OfflinePending.",
             resource.state);
    part.add_owner(group.owner());
  }
}

void collect_cluster(const ClusterState& state, Exposition& out) {
  const Collected cluster{state, out, "cluster", labels({{"name", state.cluster().name()}})};
  const NodeId witness = state.cluster().witness();
  cluster.add_properties(ObjectKind::kCluster, "", kOfCluster);
  cluster.add("DynamicQuorumEnabled", "1 if nodes that are Down lose their votes.",
              has_dynamic_quorum(state));
  cluster.add("MaxNumberOfNodes", "How many nodes a cluster can have.", kLastNode);
  cluster.add("QuorumTypeValue", "1 without a witness, 2 with a file share, 3 with a disk.",
              witness == kNoNode         ? 1
              : witness == kShareWitness ? 2
                                         : 3);
  for (NetworkId id = 1; id <= state.layout().networks; ++id) {
    const Collected network{state, out, "network", labels({{"name", network_name(id)}})};
    network.add("State", "0 Unavailable, 1 Down, 2 Partitioned, 3 Up.", network_state(state, id));
  }
  for (const auto& [id, row] : state.nodes()) {
    const Collected node{state, out, "node", labels({{"name", row->name()}})};
    node.add_properties(ObjectKind::kNode, row->name(), kOfNode);
    node.add("State", "0 Up, 1 Down, 2 Paused, 3 Joining.", shown_state(*row));
  }
  for (const pb::Vm* group : state.groups()) collect_group(state, *group, out);
}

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
  collect_cluster(state, out);
  if (const pb::Node* host = state.node(self)) collect_hyperv(state, *host, out);
}

}  // namespace failsim::node
