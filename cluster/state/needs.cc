#include "cluster/state/needs.h"

#include <algorithm>
#include <utility>

#include "cluster/state/core_groups.h"
#include "cluster/state/links.h"
#include "cluster/state/providers.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/volumes.h"
#include "cluster/state/witness.h"

namespace failsim {
namespace {

Need need_of_node(const ClusterState& state, NeedId rule, NodeId node, bool is_up,
                  std::string purpose) {
  const std::string name = state.names().node(node);
  return {rule, ObjectKind::kNode, name, std::move(purpose), is_up ? "" : name + " is not Up"};
}

Need need_of_volume(const ClusterState& state, NeedId rule, const std::string& volume,
                    std::string purpose) {
  const bool is_lost = if_unavailable(state, volume) != nullptr;
  return {rule, ObjectKind::kVolume, volume, std::move(purpose),
          is_lost ? "the volume " + volume + " is Unavailable" : ""};
}

void find_host_need(const ClusterState& state, const pb::Vm& group, std::vector<Need>& found) {
  found.push_back(
      need_of_node(state, NeedId::kHost, group.owner(), owner_lives(state, group), "host"));
}

void find_volume_needs(const ClusterState& state, const pb::Vm& group, std::vector<Need>& found) {
  for (const VmFile& file : files_of(state, group)) {
    if (file.volume.empty() || file.kind == VmFile::Kind::kImage) continue;
    found.push_back(need_of_volume(state, NeedId::kVolume, file.volume, describe(file)));
  }
}

void find_local_needs(const ClusterState& state, const pb::Vm& group, std::vector<Need>& found) {
  for (const VmFile& file : files_of(state, group)) {
    if (!file.is_local) continue;
    found.push_back(need_of_node(state, NeedId::kLocalFile, group.owner(),
                                 owner_lives(state, group), "local " + describe(file)));
  }
}

void find_adapter_needs(const ClusterState& state, const pb::Vm& group, std::vector<Need>& found) {
  for (const ClientLink& link : adapter_links(state, group, *state.node(group.owner()))) {
    found.push_back({NeedId::kAdapter, ObjectKind::kSwitch, link.virtual_switch,
                     (link.is_protected ? "protected adapter '" : "adapter '") + link.name + "'",
                     link.networks.empty() ? link.problem : ""});
    for (const NetworkId network : link.networks) {
      found.push_back(
          {NeedId::kAdapter, ObjectKind::kNetwork, state.names().network(network),
           (link.networks.size() > 1 ? "teamed uplink of " : "uplink of ") + link.virtual_switch,
           link.problem});
    }
  }
}

void find_address_needs(const ClusterState& state, const pb::Vm& group, std::vector<Need>& found) {
  for (const ClientLink& link : address_links(state, group, *state.node(group.owner()))) {
    found.push_back({NeedId::kAddress, ObjectKind::kNetwork,
                     state.names().network(link.networks.front()), "IP address '" + link.name + "'",
                     link.problem});
  }
}

void find_witness_need(const ClusterState& state, const pb::Vm& group, std::vector<Need>& found) {
  if (group.name() != kClusterGroup) return;
  const pb::Resource* disk = witness_disk(state);
  const std::string name =
      disk != nullptr ? disk->name() : witness_resource(state).value_or(ResourceView{}).name;
  if (name.empty()) return;
  found.push_back({NeedId::kWitness, ObjectKind::kResource, name, "vote of the witness",
                   is_witness_stopped(state)              ? name + " is not Online"
                   : state.cluster().is_witness_missing() ? "the witness is unreachable"
                                                          : ""});
}

void find_copy_needs(const ClusterState& state, const pb::Vm& group, std::vector<Need>& found) {
  if (!has_pool(state)) return;
  for (const std::string& volume : volumes_of(state, group)) {
    found.push_back({NeedId::kCopies, ObjectKind::kVolume, volume,
                     "copies (" + std::string(resiliency_of(state, volume).name) + ")",
                     missing_copies(state, volume_named(state, volume))});
  }
}

void find_provider_needs(const ClusterState& state, const pb::Vm& group, std::vector<Need>& found) {
  for (const std::string& provider : groups_awaited_by(state, group.name())) {
    const pb::Vm& row = *state.group(provider);
    const bool is_online = owner_lives(state, row) && is_active(state, row) &&
                           group_state(state, row) != GroupState::kFailed;
    found.push_back({NeedId::kProvider, ObjectKind::kGroup, provider, "start order",
                     is_online ? "" : provider + " is not online"});
  }
}

// The other rules cover the VM's own host and volumes.
void find_operation_needs(const ClusterState& state, const pb::Vm& group,
                          std::vector<Need>& found) {
  for (const VmFile& file : files_of(state, group)) {
    if (file.volume.empty() || file.kind != VmFile::Kind::kImage) continue;
    found.push_back(need_of_volume(state, NeedId::kOperation, file.volume,
                                   "starts and moves with the " + describe(file)));
  }
  if (group.has_storage_move()) {
    found.push_back(
        need_of_volume(state, NeedId::kOperation, group.storage_move().to(), "storage migration"));
  }
  const pb::Task* migration = state.open_migration(group);
  const NodeId target = migration != nullptr ? migration->job().target() : group.moves_to();
  if (target == kNoNode) return;
  found.push_back(need_of_node(state, NeedId::kOperation, target,
                               state.node(target)->state() == pb::NODE_UP, "target of the move"));
}

constexpr NeedRule kNeedRules[] = {
    {NeedId::kHost, /*interrupts=*/true, "host", "a group", "its owner node",
     "The group fails over when the node's lease has ended.", find_host_need},
    {NeedId::kVolume, /*interrupts=*/true, "volume", "a VM",
     "the Cluster Shared Volume of its configuration, of each disk and of each disk's parents",
     "The VM is PausedCritical. After `AutomaticCriticalErrorActionTimeout` it is turned off, and "
     "it "
     "boots when the volume returns.",
     find_volume_needs},
    {NeedId::kLocalFile, /*interrupts=*/false, "local file",
     "a VM with a disk, an image or its configuration on a local drive", "that one node",
     "The VM can neither move nor fail over.", find_local_needs},
    {NeedId::kAdapter, /*interrupts=*/true, "adapter", "a VM's network adapter",
     "its virtual switch, and the node's interface on the network of an external switch",
     "The VM is disconnected. If the adapter is protected, the VM is live-migrated to a node that "
     "has the network.",
     find_adapter_needs},
    {NeedId::kAddress, /*interrupts=*/true, "address", "an IP Address resource",
     "its node's interface on its network",
     "The resource fails, and its restart and failover policy applies.", find_address_needs},
    {NeedId::kWitness, /*interrupts=*/false, "witness", "the vote of a witness",
     "its disk or share", "The vote is lost.", find_witness_need},
    {NeedId::kCopies, /*interrupts=*/false, "copies", "a volume of Storage Spaces Direct",
     "enough current copies on nodes that are in service",
     "The volume is degraded until it has been repaired. Beyond its resiliency, it is Unavailable.",
     find_copy_needs},
    {NeedId::kProvider, /*interrupts=*/false, "provider", "a group",
     "the groups and group sets that it starts after",
     "Its start waits for up to `GroupDependencyTimeout`, and never preempts one of them.",
     find_provider_needs},
    {NeedId::kOperation, /*interrupts=*/false, "operation",
     "an operation, such as a checkpoint, a new disk, a resize or a migration",
     "its hosts, volumes and switches, until it ends", "The operation is refused, or fails.",
     find_operation_needs},
};

}  // namespace

std::span<const NeedRule> need_rules() {
  return kNeedRules;
}

std::vector<Need> needs_of_group(const ClusterState& state, const pb::Vm& group) {
  std::vector<Need> found;
  for (const NeedRule& rule : kNeedRules) rule.find(state, group, found);
  return found;
}

std::optional<Need> interrupting_need(const ClusterState& state, const pb::Vm& group) {
  // `whatif` asks after each change of a group, and most of the time nothing is lost.
  if (owner_lives(state, group) && group.disconnected_ns() == 0 && !has_failed_interface(state) &&
      lost_volume(state, group) == nullptr) {
    return std::nullopt;
  }
  std::vector<Need> found;
  for (const NeedRule& rule : kNeedRules) {
    if (!rule.interrupts) continue;
    rule.find(state, group, found);
    const auto unmet = std::ranges::find_if_not(found, &Need::is_met);
    if (unmet != found.end()) return std::move(*unmet);
  }
  return std::nullopt;
}

}  // namespace failsim
