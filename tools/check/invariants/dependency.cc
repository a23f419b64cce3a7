#include "tools/check/invariants/dependency.h"

#include <algorithm>
#include <string_view>

#include "cluster/base/subnet.h"
#include "cluster/base/unicode.h"
#include "cluster/event/event_record.h"
#include "cluster/event/event_table.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/disks.h"
#include "cluster/state/leases.h"
#include "cluster/state/networks.h"
#include "cluster/state/providers.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/vm_hardware.h"
#include "cluster/state/volumes.h"

namespace failsim::invariants {
namespace {

// After a loss is detected, a few Raft log entries carry it to its dependents.
constexpr Duration kReactionTime = 3 * kSecond;
// A VM whose restart has to wait keeps its state for this long, by design.
constexpr Duration kUnmarkedWait = 10 * kSecond;
// Fewer samples could be of separate losses.
constexpr int kFewestSamples = 5;
constexpr std::string_view kCsvRoot = "c:\\clusterstorage\\";

// Returns the paths of the VM's disks and their parents.
std::set<std::string> disk_paths(const ClusterState& state, const pb::Vm& vm) {
  std::set<std::string> paths;
  for (const pb::Drive& drive : hardware_row(state, vm.name()).settings().drives()) {
    std::string path = drive.is_dvd() ? "" : path_in(drive, vm);
    while (!path.empty() && paths.insert(path).second) {
      const auto disk = state.disks().find(folded(path));
      path = disk == state.disks().end() ? "" : disk->second->parent();
    }
  }
  return paths;
}

// A drive letter may also belong to a clustered disk in the VM's group.
bool has_local_disk(const ClusterState& state, const pb::Vm& vm) {
  return std::ranges::count(state.resources_of(vm.name()), kPhysicalDisk, &pb::Resource::type) ==
             0 &&
         std::ranges::any_of(disk_paths(state, vm), [](const std::string& path) {
           return path.find(':') == 1 && !folded(path).starts_with(kCsvRoot);
         });
}

// Follows the table in Microsoft's "Fault tolerance and storage efficiency".
std::size_t tolerated_node_losses(std::uint64_t resiliency, std::size_t nodes) {
  enum : std::uint64_t { kSimple = 1, kTwoWayMirror = 2, kSingleParity = 4 };
  if (resiliency == kSimple || nodes < 2) return 0;
  return resiliency == kTwoWayMirror || resiliency == kSingleParity || nodes == 2 ? 1 : 2;
}

// Finds the objects that are healthy in one sample although they have lost something.
class LossSurvey {
 public:
  // Maps each sentence to the length of the lease that the cluster must wait for.
  using Found = std::map<std::string, Duration>;

  LossSurvey(const ClusterState& state, const HardwareLosses& losses)
      : state_(state), losses_(losses) {}

  Found run(const DependencyChecker::Executes& executes) {
    for (const std::string& name : volume_names(state_)) check_volume(volume_named(state_, name));
    for (const NodeId member : losses_.members) check_groups_on(member);
    for (const auto& [name, vm] : state_.vms()) {
      const bool is_executing = executes(*vm);
      if (!lost_folders_.empty()) check_files(*vm, is_executing);
      if (is_executing && vm->disconnected_ns() == 0) check_adapters(*vm);
    }
    if (!losses_.interfaces.empty()) {
      for (const auto& [name, resource] : state_.resources()) check_address(*resource);
    }
    check_witness();
    return std::move(found_);
  }

 private:
  void add(const std::string& claim, const std::string& loss, Duration lease = 0) {
    found_[claim + " although " + loss] = lease;
  }

  void check_volume(const pb::SharedVolume& volume) {
    const auto setting = [&](std::string_view name) {
      return state_.property(ObjectKind::kVolume, volume.name(), name);
    };
    const bool is_pooled = state_.cluster_dword("S2DEnabled") != 0;
    const Value unreachable = setting("UnreachableFrom");
    std::size_t nodes = 0;
    std::size_t lost_copies = 0;
    bool is_reached = false;
    for (const auto& [id, node] : state_.nodes()) {
      const bool is_lost = losses_.members.contains(id);
      if (!is_lost && std::ranges::count(unreachable.texts(), node->name()) == 0) is_reached = true;
      if (!is_pooled || node->state() == pb::NODE_JOINING) continue;
      ++nodes;
      const Value maintenance =
          state_.property(ObjectKind::kNode, node->name(), "StorageMaintenanceMode");
      if (is_lost || maintenance.number() != 0) ++lost_copies;
    }
    std::string loss;
    if (volume.is_offline() || setting("MaintenanceMode").number() != 0) {
      loss = "an operator has taken it out of service";
    } else if (!is_reached) {
      loss = "no node reaches its disk";
    } else if (lost_copies > tolerated_node_losses(setting("Resiliency").number(), nodes)) {
      loss = "too many of its copies are gone";
    }
    if (!loss.empty())
      lost_folders_.push_back(std::string(kCsvRoot) + folded(volume.name()) + "\\");
    if (volume.state() < pb::VOLUME_ACTIVE) return;
    if (!loss.empty()) {
      add("volume " + volume.name() + " is Active", loss);
    } else if (lost_copies != 0 && volume.stale_copies().empty()) {
      add("volume " + volume.name() + " is not degraded", "one of its copies is gone");
    }
  }

  void check_groups_on(NodeId node) {
    if (is_witness(node)) return;
    for (const pb::Vm* group : state_.groups_on(node)) {
      // Clients are told that the state of these groups is unknown.
      if (group->is_unclustered() || is_owner_absent(state_, *group)) continue;
      if (group_state(state_, *group) != GroupState::kOnline) continue;
      add("group " + group->name() + " is Online", "its host " + node_name(node) + " is gone",
          group->only_group()
              ? lease_bounds(state_).roles
              : state_.cluster().lease_bound_ns() + (may_wait(*group) ? kUnmarkedWait : 0));
    }
  }

  // A VM waits for its providers. In a cold start, it also waits for its node and for VMs of a
  // higher priority.
  bool may_wait(const pb::Vm& vm) const {
    const Incarnation stopped = state_.node(vm.owner())->cold_incarnation();
    return (stopped != 0 && vm.owner_incarnation() <= stopped) ||
           !groups_awaited_by(state_, vm.name()).empty();
  }

  void check_files(const pb::Vm& vm, bool is_executing) {
    const pb::Task* task = state_.job_of(vm);
    const bool copies_memory =
        task != nullptr && migration_state_of(task->job().phase()) == MigrationState::kDataTransfer;
    std::set<std::string> paths = disk_paths(state_, vm);
    paths.insert(configuration_folder(state_, vm, hardware_row(state_, vm.name())) + "\\");
    const auto lost = std::ranges::find_if(paths, [this](const std::string& path) {
      return std::ranges::any_of(lost_folders_, [key = folded(path)](const std::string& folder) {
        return key.starts_with(folder);
      });
    });
    if (lost == paths.end()) return;
    const std::string loss = "the volume of " + *lost + " is gone";
    if (is_executing) add("VM " + vm.name() + " runs", loss);
    if (copies_memory || vm.has_storage_move()) add("VM " + vm.name() + " keeps migrating", loss);
  }

  NetworkId default_network() const {
    for (NetworkId id = 1; id <= state_.layout().networks; ++id) {
      const Value role = state_.property(ObjectKind::kNetwork, state_.names().network(id), "Role");
      if (role.number() == kRoleClusterAndClient) return id;
    }
    return 1;
  }

  bool has_lost_uplinks(const pb::Node& node, const std::string& virtual_switch) const {
    constexpr std::uint64_t kExternal = 2;
    if (losses_.interfaces.empty()) return false;
    const std::string key = node.name() + "/" + virtual_switch;
    if (state_.property(ObjectKind::kSwitch, key, "SwitchType").number() != kExternal) return false;
    const Value uplinks = state_.property(ObjectKind::kSwitch, key, "NetAdapters");
    std::vector<NetworkId> networks;
    for (NetworkId id = 1; id <= state_.layout().networks; ++id) {
      const auto names_it = [&](const std::string& uplink) {
        return find_network(state_, uplink) == id ||
               uplink == "failsim Ethernet Adapter #" + std::to_string(id);
      };
      if (std::ranges::any_of(uplinks.texts(), names_it)) networks.push_back(id);
    }
    if (networks.empty()) networks.push_back(default_network());
    return std::ranges::all_of(networks, [&](NetworkId id) {
      return losses_.interfaces.contains({node.id(), id});
    });
  }

  void check_adapters(const pb::Vm& vm) {
    const pb::Node& node = *state_.node(vm.owner());
    for (const pb::Adapter& adapter : hardware_row(state_, vm.name()).settings().adapters()) {
      const std::string name = switch_of(state_, vm.name(), adapter);
      if (name.empty()) continue;
      const Value switches = state_.property(ObjectKind::kNode, node.name(), "VirtualSwitches");
      if (std::ranges::count(switches.texts(), name) != 0 && !has_lost_uplinks(node, name))
        continue;
      add("VM " + vm.name() + " is connected",
          node_name(node.id()) + " has lost the switch " + name + " or its network");
    }
  }

  void check_address(const pb::Resource& address) {
    if (address.type() != kIpAddress || address.state() != pb::RESOURCE_ONLINE) return;
    const auto setting = [&](std::string_view name) {
      return state_.property(ObjectKind::kResource, address.name(), name);
    };
    NetworkId network = find_network(state_, setting("Network").text());
    // Every new address is in the first subnet, so that one does not select a network.
    for (NetworkId id = 2; network == 0 && id <= state_.layout().networks; ++id) {
      if (setting("Address").text().starts_with(subnet_of_network(id) + ".")) network = id;
    }
    const NodeId node = state_.group(address.group())->owner();
    if (!losses_.interfaces.contains({node, network == 0 ? default_network() : network})) return;
    add("resource " + address.name() + " is Online", node_name(node) + " has lost its network");
  }

  void check_witness() {
    const pb::Cluster& cluster = state_.cluster();
    if (cluster.witness() == kNoNode || cluster.witness() != cluster.seated_witness()) return;
    if (losses_.members.contains(cluster.witness()) && !cluster.is_witness_missing())
      add("the witness is Online", "it is gone");
    // With a member missing, the remaining voters may be unable to give up a vote.
    const bool is_offline = cluster.witness_resource().state() == pb::RESOURCE_OFFLINE;
    if (is_offline && cluster.witness_votes() && losses_.members.empty())
      add("the witness votes", "an operator has taken it offline");
  }

  const ClusterState& state_;
  const HardwareLosses& losses_;
  std::vector<std::string> lost_folders_;
  Found found_;
};

bool may_unpin_vms(const pb::EventRecord& event) {
  return is_event(event.kind(), "vm-clustered") || is_event(event.kind(), "hardware") ||
         is_event(event.kind(), "node-evicted") || is_event(event.kind(), "resource-added");
}

}  // namespace

// A local disk is on the node on which its VM was first seen with it.
void DependencyChecker::follow_local_files(const ClusterState& state) {
  const std::uint64_t epoch = state.cluster().recovery_epoch();
  if (std::exchange(recovery_epoch_, epoch) != epoch || state.cluster().last_event() < last_event_)
    local_file_nodes_.clear();
  while (!local_file_nodes_.empty() && last_event_ < state.cluster().last_event()) {
    const auto event = state.events().find(++last_event_);
    if (event == state.events().end() || may_unpin_vms(*event->second)) local_file_nodes_.clear();
  }
  last_event_ = state.cluster().last_event();
  const std::map<std::string, NodeId> known = std::exchange(local_file_nodes_, {});
  for (const auto& [name, hardware] : state.hardware()) {
    const pb::Vm& vm = *state.vm(name);
    if (vm.is_unclustered() || !has_local_disk(state, vm)) continue;
    if (const auto found = known.find(vm.vm_id()); found != known.end()) {
      local_file_nodes_.insert(*found);
    } else if (vm.job() == 0 && vm.moves_to() == kNoNode) {
      local_file_nodes_[vm.vm_id()] = vm.owner();
    }
  }
}

std::vector<std::string> DependencyChecker::sample(const ClusterState& state,
                                                   const HardwareLosses& losses,
                                                   const Executes& executes, Time now) {
  std::vector<std::string> overdue;
  // Leaving a local disk behind is the cluster's own decision, so there is no time to react.
  follow_local_files(state);
  for (const auto& [name, vm] : state.vms()) {
    const auto home = local_file_nodes_.find(vm->vm_id());
    if (home == local_file_nodes_.end() || home->second == vm->owner() || !executes(*vm)) continue;
    overdue.push_back("VM " + name + " runs although its local disk has stayed on " +
                      node_name(std::exchange(home->second, vm->owner())));
  }
  const LossSurvey::Found found = LossSurvey(state, losses).run(executes);
  std::erase_if(suspicions_, [&found](const auto& one) { return !found.contains(one.first); });
  longest_detection_ = std::max(
      longest_detection_, state.detection_time() + (3 * state.heartbeat_intervals().longest()));
  for (const auto& [sentence, lease] : found) {
    Suspicion& suspicion = suspicions_.try_emplace(sentence, Suspicion{now}).first->second;
    const bool is_overdue = ++suspicion.samples >= kFewestSamples &&
                            now - suspicion.since > longest_detection_ + lease + kReactionTime;
    if (is_overdue && !std::exchange(suspicion.is_reported, true)) overdue.push_back(sentence);
  }
  return overdue;
}

}  // namespace failsim::invariants
