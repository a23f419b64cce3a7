#include "tools/analysis/whatif/remedies.h"

#include <algorithm>
#include <bit>
#include <optional>
#include <tuple>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/planner/order.h"
#include "cluster/request/words.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/volumes.h"
#include "cluster/state/votes.h"
#include "tools/analysis/whatif/outcomes.h"

namespace failsim::whatif {
namespace {

using planner::FilterId;

// The node with the lowest sum of these is prepared for a VM.
constexpr int kCostOfMoreOfTheSame = 1;  // more memory for a node that gets some anyway
constexpr int kCostOfSetting = 2;
constexpr int kCostOfMemory = 3;
constexpr int kCostOfDoubleMemory = 7;
constexpr int kCostOfWeakerAntiAffinity = 10;

Remedy bring_up(const std::string& node, const pb::Node& row) {
  return {change_of("node/" + node, "state", "up"),
          (row.state() == pb::NODE_UP ? "Resume " : "Start ") + node + "."};
}

Remedy enable_migration(const std::string& node) {
  return {change_of("node/" + node, "EnableVirtualSystemMigration", "1"),
          "Enable live migration on " + node + "."};
}

// A group runs only where the group and each of its resources may.
std::vector<Remedy> allow_owner(const ClusterState& state, const pb::Vm& group, NodeId id,
                                const std::string& node) {
  std::vector<Remedy> remedies;
  const auto allow = [&](ObjectKind kind, const std::string& object) {
    const std::vector<NodeId> owners =
        nodes_in(state, state.property(kind, object, "PossibleOwners"));
    if (owners.empty() || std::ranges::count(owners, id) != 0) return;
    remedies.push_back(
        {change_of(std::string(name(kind)) + "/" + object, "PossibleOwners", "+" + node),
         "Make " + node + " a possible owner of " + object + "."});
  };
  allow(ObjectKind::kGroup, group.name());
  for (const ResourceView& view : resources_in(state, group)) {
    allow(ObjectKind::kResource, view.name);
  }
  return remedies;
}

// Returns the remedies for a filter that compares the VM with the node's equipment.
std::vector<Remedy> equip_node(FilterId filter, const HostNeeds& needs, const HostOffer& offer,
                               const std::string& node) {
  const std::string object = "node/" + node;
  if (filter == FilterId::kVersion) {
    const std::string version = std::to_string(needs.configuration);
    const bool is_newer = needs.configuration > offer.newest_configuration;
    return {
        {change_of(object, is_newer ? "ConfigurationVersionMaximum" : "ConfigurationVersionMinimum",
                   version),
         node + " has to support the VM configuration version " + version + "."}};
  }
  if (filter == FilterId::kStorage) {
    return {{change_of(object, "StoragePaths", "+" + needs.storage_path),
             "Put the files in " + needs.storage_path + " where " + node + " can reach them."}};
  }
  const std::string on_node = " on " + node + ".";
  std::vector<Remedy> remedies;
  for (const std::string& name : needs.virtual_switches) {
    if (std::ranges::count(offer.virtual_switches.texts(), name) != 0) continue;
    remedies.push_back({change_of(object, "VirtualSwitches", "+" + name),
                        std::string("Create the virtual switch ").append(name).append(on_node)});
  }
  return remedies;
}

// Returns the changes after which the filter passes, or none if no change does that.
std::vector<Remedy> remedies_for(FilterId filter, const planner::Demand& demand,
                                 const planner::Host& host, const Names& names) {
  const std::string& group = demand.group->name();
  const std::string& node = names.nodes.at(host.node->id());
  switch (filter) {
    case FilterId::kNodeUp:
    case FilterId::kNotPaused:
      return {bring_up(node, *host.node)};
    case FilterId::kLock:
      return {{change_of("group/" + group, "LockedFromMoving", "0"), "Unlock " + group + "."}};
    case FilterId::kPossibleOwners:
      return allow_owner(*demand.state, *demand.group, host.node->id(), node);
    case FilterId::kAntiAffinity:
      return {{"cluster ClusterEnforcedAntiAffinity 0",
               "Stop enforcing anti-affinity, so that VMs share a node rather than stay down."}};
    case FilterId::kSourceMigrates:
      return {enable_migration(names.nodes.at(demand.owner()))};
    case FilterId::kTargetMigrates:
      return {enable_migration(node)};
    case FilterId::kProcessor:
      return {{change_of("vm/" + group, "processor-compatibility", "true"),
               "Turn on processor compatibility mode for " + group + ", which needs a restart."}};
    case FilterId::kSwitch:
    case FilterId::kVersion:
    case FilterId::kStorage:
      return equip_node(filter, *demand.needs, host.offer(), node);
    case FilterId::kClustered:
      return {
          {change_of("vm/" + group, "clustered", "true"), "Make " + group + " a clustered role."}};
    case FilterId::kLocalFiles:
      return {{change_of("vm/" + group, "local-files", volume_of(*demand.group)),
               "Move the local files of " + group + " to the volume " + volume_of(*demand.group) +
                   "."}};
    case FilterId::kVolumes:
    case FilterId::kStorageAnswers:
    case FilterId::kMemory:
    case FilterId::kAttempts:
      break;
  }
  return {};
}

// Returns the remedy for a group that stays down although a node could take it.
std::optional<Remedy> remedy_for_rule(const GroupOutcome& affected, const pb::Vm& row) {
  const std::string object = "group/" + affected.group;
  if (affected.rule == kRuleOfNoAutoStart) {
    return Remedy{change_of(object, "Priority", "1000"),
                  "Give " + affected.group + " a priority, so that it starts after a failover."};
  }
  if (affected.rule == "FailoverThreshold") {
    const std::string limit = std::to_string(row.failovers_ns_size() + 2);
    return Remedy{change_of(object, "FailoverThreshold", limit),
                  "Allow " + affected.group + " " + limit + " failovers."};
  }
  return std::nullopt;
}

// Returns the changes that might keep the volume online. `before` is the cluster without the loss.
std::vector<Remedy> remedies_for_volume(const Forecast& before, const ClusterState& after,
                                        const std::string& name) {
  const pb::SharedVolume volume = volume_named(after, name);
  if (volume.is_offline()) return {};
  const std::string object = "volume/" + name;
  if (!has_pool(after) || !lacks_copies(after, volume)) {
    return {{change_of(object, "UnreachableFrom", ""),
             "Connect every node to the volume " + name + "."}};
  }
  std::vector<Remedy> remedies;
  for (const auto& [id, node] : before.state().nodes()) {
    const std::string& called = before.names().nodes.at(id);
    const DiskService service = disk_service(before.state(), *node);
    if (service == DiskService::kMaintenance) {
      remedies.push_back({change_of("node/" + called, "StorageMaintenanceMode", "0"),
                          "End the storage maintenance of " + called + "."});
    } else if (service != DiskService::kInService) {
      remedies.push_back(bring_up(called, *node));
    }
  }
  const bool has_no_copy = resiliency_of(after, name).tolerated_losses == 0;
  remedies.push_back(
      {change_of(object, "Resiliency", has_no_copy ? "TwoWayMirror" : "ThreeWayMirror"),
       "Create the volume " + name + " again as a " + (has_no_copy ? "two" : "three") +
           "-way mirror."});
  return remedies;
}

template <typename IsTaken>
std::string unused_name(const std::string& stem, IsTaken is_taken) {
  std::size_t number = 1;
  while (is_taken(stem + std::to_string(number))) ++number;
  return stem + std::to_string(number);
}

}  // namespace

std::string change_of(const std::string& object, std::string_view key, const std::string& value) {
  return quoted_word(object) + " " + std::string(key) + " " + quoted_word(value);
}

Remedy more_memory(const std::string& node, std::uint64_t bytes, const Case& culprit) {
  return {change_of("node/" + node, "memory", "+" + exact_size(bytes)),
          node + " needs " + show_size(bytes) + " more memory.", culprit, node, bytes};
}

std::uint64_t memory_step(std::uint64_t node_bytes) {
  return std::max(kMebibyte, std::bit_floor(node_bytes / 32));
}

// What it takes to let one node run a VM.
struct Proposals::Option {
  const pb::Node* node = nullptr;  // null if nothing helps
  int cost = 0;
  std::uint64_t free_bytes = 0;
  std::uint64_t lacking_bytes = 0;
  std::vector<Remedy> remedies = {};
};

void Proposals::add_for(const Outcome& outcome, const ClusterState& after) {
  if (!outcome.has_quorum) return restore_quorum(outcome.of);
  std::map<NodeId, std::uint64_t> claimed;
  for (const GroupOutcome& affected : outcome.groups) {
    if (affected.kind != GroupOutcome::Kind::kDown && affected.kind != GroupOutcome::Kind::kStuck)
      continue;
    const pb::Vm& group = *after.group(affected.group);
    if (const auto remedy = remedy_for_rule(affected, group)) {
      propose(*remedy, outcome.of);
    } else if (const std::optional<VmFile> file = lost_file(after, group)) {
      for (Remedy& one : remedies_for_volume(cluster_, after, file->volume))
        propose(std::move(one), outcome.of);
    } else if (affected.rule != kRuleOfNetwork || outcome.of.kind != CaseKind::kNetwork) {
      find_node_for(affected, outcome.of, after, claimed);
    }
  }
}

// The votes of all cases change with each of these, so a round takes only one step.
void Proposals::restore_quorum(const Case& one) {
  const ClusterState& state = cluster_.state();
  const Names& names = cluster_.names();
  const auto take = [&](Remedy remedy) {
    has_changed_votes_ = has_changed_votes_ || propose(std::move(remedy), one);
  };
  if (one.kind == CaseKind::kNetwork || one.kind == CaseKind::kInterface) {
    const std::string network =
        unused_name("Cluster", [&](const auto& name) { return names.network_called(name).ok(); });
    return take({"add network/" + network, "Add a second network for cluster traffic."});
  }
  if (state.cluster().witness() == kNoNode) {
    take({"cluster witness share",
          std::string("Add a witness") + (names.sites.size() > 1 ? " in a further site." : ".")});
  }
  std::vector<NodeId> lost_voters;
  std::size_t other_voters = 0;
  for (const auto& [id, node] : state.nodes()) {
    const std::string& name = names.nodes.at(id);
    if (one.removes(id)) {
      if (may_vote(state, *node)) lost_voters.push_back(id);
    } else if (node->state() != pb::NODE_UP) {
      take(bring_up(name, *node));
    } else if (!may_vote(state, *node)) {
      take({change_of("node/" + name, "NodeWeight", "1"), "Give " + name + " a vote."});
    } else {
      ++other_voters;
    }
  }
  if (one.kind != CaseKind::kSite || other_voters == 0) {
    has_changed_votes_ = has_changed_votes_ || add_node(one);
    return;
  }
  if (has_changed_votes_) return;
  for (; lost_voters.size() > other_voters; lost_voters.pop_back()) {
    const std::string& name = names.nodes.at(lost_voters.back());
    has_changed_votes_ |= propose({change_of("node/" + name, "NodeWeight", "0"),
                                   "Remove the vote of " + name + " to balance the sites."},
                                  one);
  }
}

void Proposals::find_node_for(const GroupOutcome& affected, const Case& one,
                              const ClusterState& after, std::map<NodeId, std::uint64_t>& claimed) {
  const pb::Vm& group = *after.group(affected.group);
  const bool moves = affected.kind == GroupOutcome::Kind::kStuck;
  const planner::Way way = group.only_group() ? planner::Way::kOwnership
                           : moves            ? planner::way_of(group, usual_move(after, group))
                                              : planner::Way::kStart;
  const planner::Demand demand(after, &group, moves ? pb::TRIGGER_DRAIN : pb::TRIGGER_FAILOVER,
                               way);
  Option best;
  bool has_survivor = false;
  for (const auto& [id, node] : after.nodes()) {
    if (one.removes(id) || (affected.rule == kRuleOfNetwork && id == group.owner())) continue;
    has_survivor = true;
    Option option = option_of(demand, {after, *node, reserved_on(after, *node)}, claimed[id]);
    if (option.node == nullptr) continue;
    if (best.node == nullptr ||
        std::tie(option.cost, best.free_bytes) < std::tie(best.cost, option.free_bytes)) {
      best = std::move(option);
    }
  }
  if (!has_survivor) has_changed_votes_ = has_changed_votes_ || add_node(one);
  if (best.node == nullptr) return;
  if (best.lacking_bytes != 0 && capacity_ == Means::kHost) {
    has_changed_votes_ = has_changed_votes_ || add_node(one);
    return;
  }
  for (Remedy& remedy : best.remedies) propose(std::move(remedy), one);
  if (best.lacking_bytes != 0) grant_memory(*best.node, best.lacking_bytes, one);
  claimed[best.node->id()] += demand.memory_bytes;
}

Proposals::Option Proposals::option_of(const planner::Demand& demand, const planner::Host& host,
                                       std::uint64_t claimed_bytes) {
  Option option{host.node};
  for (const planner::Filter* filter : planner::failed_filters(demand, host)) {
    if (filter->id == FilterId::kMemory) continue;
    std::vector<Remedy> remedies = remedies_for(filter->id, demand, host, cluster_.names());
    if (remedies.empty()) return {};
    for (Remedy& remedy : remedies) {
      if (refused_.contains(remedy.change)) return {};
      if (is_proposed(remedy.change)) continue;
      const bool is_absent = filter->id == FilterId::kNodeUp || filter->id == FilterId::kNotPaused;
      option.cost += filter->id == FilterId::kAntiAffinity ? kCostOfWeakerAntiAffinity
                     : is_absent                           ? kCostOfMoreOfTheSame
                                                           : kCostOfSetting;
      option.remedies.push_back(std::move(remedy));
    }
  }
  const std::uint64_t granted = granted_[host.node->id()];
  option.free_bytes =
      host.memory_free + granted - std::min(host.memory_free + granted, claimed_bytes);
  option.lacking_bytes = demand.memory_bytes - std::min(demand.memory_bytes, option.free_bytes);
  if (option.lacking_bytes == 0) return option;
  const Remedy* earlier = memory_remedy_of(host.node->id());
  const std::uint64_t more = earlier == nullptr ? 0 : earlier->more_bytes;
  const std::uint64_t original = host.node->memory_bytes() + granted - more;
  option.cost += more + option.lacking_bytes > original ? kCostOfDoubleMemory
                 : earlier != nullptr                   ? kCostOfMoreOfTheSame
                                                        : kCostOfMemory;
  return option;
}

void Proposals::grant_memory(const pb::Node& node, std::uint64_t bytes, const Case& one) {
  Remedy* earlier = memory_remedy_of(node.id());
  const std::uint64_t before = earlier == nullptr ? 0 : earlier->more_bytes;
  const std::uint64_t step = memory_step(node.memory_bytes() + granted_[node.id()] - before);
  const std::uint64_t more = (bytes * generosity_ + step - 1) / step * step;
  Remedy remedy = more_memory(cluster_.names().nodes.at(node.id()), before + more, one);
  if (earlier == nullptr) {
    // Memory is listed before the settings, but after a node that is added.
    const auto last = std::find_if(remedies_.rbegin(), remedies_.rend(), [](const Remedy& other) {
      return other.means() != Means::kSettings;
    });
    remedies_.insert(last.base(), std::move(remedy));
  } else {
    *earlier = std::move(remedy);
  }
  granted_[node.id()] += more;
  has_added_ = true;
}

// The node goes to a site that the case spares, if there is one.
bool Proposals::add_node(const Case& one) {
  const Names& names = cluster_.names();
  if (names.nodes.size() == kLastNode) return false;
  const std::string node =
      unused_name("NEW", [&](const auto& name) { return names.node_called(name).ok(); });
  if (names.sites.size() == 1)
    return propose({"add node/" + node, "Add a node, " + node + "."}, one);
  const auto spared = std::ranges::find_if(names.sites, [&one](const std::string& site) {
    return std::ranges::count(one.of, site) == 0;
  });
  return spared != names.sites.end() &&
         propose({"add " + change_of("node/" + node, "site", *spared),
                  "Add a node, " + node + ", in the site " + *spared + "."},
                 one);
}

bool Proposals::propose(Remedy remedy, const Case& one) {
  if (refused_.contains(remedy.change) || is_proposed(remedy.change)) return false;
  remedy.culprit = one;
  remedies_.push_back(std::move(remedy));
  has_added_ = true;
  return true;
}

bool Proposals::is_proposed(const std::string& change) const {
  return std::ranges::find(remedies_, change, &Remedy::change) != remedies_.end();
}

Remedy* Proposals::memory_remedy_of(NodeId node) {
  const auto found = std::ranges::find(remedies_, cluster_.names().nodes.at(node), &Remedy::node);
  return found == remedies_.end() ? nullptr : &*found;
}

}  // namespace failsim::whatif
