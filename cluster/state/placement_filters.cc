#include "cluster/state/placement_filters.h"

#include <algorithm>

#include "cluster/base/units.h"
#include "cluster/state/attempts.h"
#include "cluster/state/object_name.h"
#include "cluster/state/storage_silence.h"

namespace failsim::planner {
namespace {

// "VM 'web'" or "Group 'shop'", at the start of a sentence.
std::string subject_of(const Demand& demand) {
  return demand.group == nullptr ? "The group" : called_first(*demand.group);
}

bool has_no_vm(const Demand& demand) {
  return demand.group != nullptr && demand.group->only_group();
}

// After a cold start, a node is still recorded as Up until its next process joins or is missed.
bool is_up(const Demand&, const Host& host) {
  return host.node->state() == pb::NODE_UP &&
         (host.node->cold_incarnation() == 0 ||
          host.node->incarnation() != host.node->cold_incarnation());
}

Error not_up(const Demand& demand, const Host& host) {
  const std::string& node = host.node->name();
  if (has_no_vm(demand)) {
    return {Code::kNodeNotAvailable,
            subject_of(demand) + " cannot be moved to " + node + ": it is not Up.",
            "Choose another node: 'failsim node list'."};
  }
  return {Code::kNodeNotAvailable,
          subject_of(demand) + " cannot be migrated to " + node + ": it is not Up.",
          "Start it ('failsim node start " + node + "') or choose another node."};
}

bool is_unclustered(const Demand& demand) {
  return demand.group != nullptr && demand.group->is_unclustered();
}

// Pausing a node does not concern the VMs on it that are not clustered.
bool is_not_paused(const Demand& demand, const Host& host) {
  return !host.node->paused() || (is_unclustered(demand) && host.node->id() == demand.owner());
}

bool stays_unless_clustered(const Demand& demand, const Host& host) {
  return !is_unclustered(demand) || host.node->id() == demand.owner();
}

Error must_stay(const Demand& demand, const Host&) {
  return {Code::kNoPossibleOwner,
          subject_of(demand) + " is not clustered and stays on " +
              demand.state->names().node(demand.owner()) + ".",
          "Migrate it yourself, or add it to the cluster with 'failsim vm set --clustered on'."};
}

Error paused(const Demand& demand, const Host& host) {
  const std::string& node = host.node->name();
  if (demand.way == Way::kStart) {
    return {Code::kNodePaused,
            subject_of(demand) + " cannot be started on " + node + ": it is paused.",
            "'failsim node resume " + node + "' lets it take VMs again."};
  }
  return {Code::kNodePaused, subject_of(demand) + " cannot be moved to " + node + ": it is paused.",
          "Choose another node, or run 'failsim node resume " + node + "'."};
}

bool is_unlocked(const Demand& demand, const Host&) {
  return demand.ignores_lock || !demand.settings.is_locked;
}

Error locked(const Demand& demand, const Host&) {
  const std::string& group = demand.group->name();
  return {Code::kResourceLocked, "Group '" + group + "' is locked and must not be moved.",
          "'failsim group unlock " + quoted_name(group) +
              "' unlocks it; --ignore-locked moves it once."};
}

bool is_possible_owner(const Demand& demand, const Host& host) {
  return demand.settings.may_own(host.node->id());
}

Error not_possible(const Demand& demand, const Host& host) {
  std::string owners;
  for (const NodeId node : demand.settings.possible) {
    if (!owners.empty()) owners += node == demand.settings.possible.back() ? " and " : ", ";
    owners += demand.state->names().node(node);
  }
  return {Code::kNoPossibleOwner,
          host.node->name() + " is not a possible owner of " + called(*demand.group) +
              ": it may run only on " + owners + ".",
          "Choose a possible owner, or change the PossibleOwners of its group."};
}

bool has_no_conflict(const Demand& demand, const Host& host) {
  return !demand.conflicts.contains(host.node->id()) ||
         demand.state->cluster_dword("ClusterEnforcedAntiAffinity") == 0;
}

Error conflict(const Demand& demand, const Host& host) {
  return {Code::kNoPossibleOwner,
          subject_of(demand) + " is kept apart from " +
              called(*demand.conflicts.at(host.node->id())) + ", which runs on " +
              host.node->name() + " (AntiAffinityClassNames; ClusterEnforcedAntiAffinity is 1).",
          "Choose another node, or move the other VM first."};
}

bool allows_migration(const Demand& demand, NodeId node) {
  if (demand.way != Way::kLiveMigration) return true;
  const std::string name = demand.state->names().node(node);
  return demand.state->property(ObjectKind::kNode, name, "EnableVirtualSystemMigration").number() !=
         0;
}

Error migration_disabled(const Demand& demand, NodeId node) {
  const std::string name = demand.state->names().node(node);
  return {Code::kInvalidState,
          subject_of(demand) + " cannot be migrated " + (node == demand.owner() ? "from " : "to ") +
              name + ": its EnableVirtualSystemMigration is 0 and has to be 1.",
          "'failsim property set node/" + name + " EnableVirtualSystemMigration 1'."};
}

bool has_memory(const Demand& demand, const Host& host) {
  return demand.memory_bytes <= host.memory_free || demand.has_memory_on(host.node->id());
}

Error no_memory(const Demand& demand, const Host& host) {
  if (demand.way == Way::kStart) {
    return insufficient_memory(*host.node, host.memory_free, demand.memory_bytes);
  }
  return {Code::kNoSystemResources,
          host.node->name() + " has " + show_mebibytes(host.memory_free) + " of memory free and " +
              subject_of(demand) + " needs " + show_mebibytes(demand.memory_bytes) + ".",
          "Choose another node or stop a VM there."};
}

template <bool (*kFits)(const HostNeeds&, const HostOffer&)>
bool fits(const Demand& demand, const Host& host) {
  return !demand.needs || kFits(*demand.needs, host.offer());
}

template <Error (*kError)(const HostNeeds&, const HostOffer&)>
Error misfit(const Demand& demand, const Host& host) {
  return demand.needs ? kError(*demand.needs, host.offer()) : Error{};
}

bool has_local_files(const Demand& demand, const Host& host) {
  return !demand.pinned_by || host.node->id() == demand.owner();
}

Error file_is_local(const Demand& demand, const Host&) {
  return {Code::kNoPossibleOwner,
          subject_of(demand) + " cannot leave " + demand.state->names().node(demand.owner()) +
              ": its " + describe(demand.pinned_by.value_or(VmFile{})) + " is on a local drive.",
          "Move the file to a Cluster Shared Volume, or detach it."};
}

Error file_is_unreadable(const Demand& demand, const Host&) {
  const VmFile file = demand.unreadable.value_or(VmFile{});
  return {Code::kInvalidState,
          subject_of(demand) + " cannot be moved: its " + describe(file) + " is on the volume '" +
              file.volume + "', which is Unavailable.",
          "'failsim volume show " + quoted_name(file.volume) + "' shows the cause."};
}

// If storage answers no node, a VM may as well wait for it on any of them.
bool has_answering_storage(const Demand& demand, const Host& host) {
  if (!is_storage_silent(*host.node) || demand.way == Way::kOwnership) return true;
  return demand.way == Way::kStart && is_storage_silent_everywhere(*demand.state);
}

bool may_be_tried(const Demand& demand, const Host& host) {
  return demand.group == nullptr ||
         next_attempt(*demand.group, demand.trigger, *host.node).at <= demand.now;
}

Error was_tried(const Demand& demand, const Host& host) {
  return {Code::kOperationAborted, next_attempt(*demand.group, demand.trigger, *host.node).error,
          "'failsim explain group " + quoted_name(demand.group->name()) + "' shows what happened."};
}

constexpr Triggers kStarts = {pb::TRIGGER_START, pb::TRIGGER_COLD_START, pb::TRIGGER_FAILOVER};
constexpr Exemption kNothingMigrates = {kStarts, "The VM is started, not migrated."};

constexpr Filter kFilters[] = {
    {FilterId::kNodeUp,
     {"node is Up", "The node must be Up."},
     "nodes",
     is_up,
     not_up,
     "it is not Up",
     "every remaining node is Down or paused"},
    {FilterId::kNotPaused,
     {"node is not paused", "The node must not be paused."},
     "nodes",
     is_not_paused,
     paused,
     "it is paused",
     "every remaining node is Down or paused"},
    {FilterId::kLock,
     {"lock",
      "A group with `LockedFromMoving` is not moved. `--ignore-locked` and a forced drain override "
      "the lock.",
      {kNewGroup,
       {kStarts | Triggers{pb::TRIGGER_FAILURE},
        "As on Windows, a lock does not keep a group offline: a locked group still fails over."}}},
     "LockedFromMoving",
     is_unlocked,
     locked,
     "the group is locked (LockedFromMoving)",
     "its group is locked"},
    {FilterId::kPossibleOwners,
     {"possible owners",
      "The node must be in the `PossibleOwners` of the group and of each of its resources.",
      {kNewGroup}},
     "PossibleOwners",
     is_possible_owner,
     not_possible,
     "it is not a possible owner (PossibleOwners)",
     "none of its possible owners is left"},
    {FilterId::kAntiAffinity,
     {"enforced anti-affinity",
      "With `ClusterEnforcedAntiAffinity`, the node must not run a group that shares one of the "
      "group's `AntiAffinityClassNames`.",
      {kNewGroup}},
     "AntiAffinityClassNames",
     has_no_conflict,
     conflict,
     "it runs a VM of the same anti-affinity class (AntiAffinityClassNames)",
     "every eligible node runs a group of the same anti-affinity class"},
    {FilterId::kSourceMigrates,
     {"source allows migration",
      "A live migration needs `EnableVirtualSystemMigration` on the source node.",
      {kNewGroup, kNothingMigrates}},
     "migration",
     [](const Demand& demand, const Host&) { return allows_migration(demand, demand.owner()); },
     [](const Demand& demand, const Host&) { return migration_disabled(demand, demand.owner()); },
     "live migration is disabled on the owner node (EnableVirtualSystemMigration)",
     "live migration is disabled on its node (EnableVirtualSystemMigration)"},
    {FilterId::kTargetMigrates,
     {"target allows migration",
      "A live migration needs `EnableVirtualSystemMigration` on the target node.",
      {kNewGroup, kNothingMigrates}},
     "migration",
     [](const Demand& demand, const Host& host) {
       return allows_migration(demand, host.node->id());
     },
     [](const Demand& demand, const Host& host) {
       return migration_disabled(demand, host.node->id());
     },
     "live migration is disabled on it (EnableVirtualSystemMigration)",
     "live migration is disabled on every eligible node (EnableVirtualSystemMigration)"},
    {FilterId::kMemory,
     {"memory", "The node must have enough free memory for the VM."},
     "memory",
     has_memory,
     no_memory,
     "it has insufficient free memory",
     "no eligible node has enough free memory"},
    {FilterId::kProcessor,
     {"processor", "The node must support the VM's `ProcessorProfile`.", {kNewGroup}},
     "processor profile",
     fits<has_processor>,
     misfit<no_processor>,
     "its processor profile does not fit the VM",
     "no eligible node has its processor profile"},
    {FilterId::kSwitch,
     {"virtual switch",
      "The node must have every switch that the VM's adapters are connected to.",
      {kNewGroup}},
     "virtual switch",
     fits<has_switch>,
     misfit<no_switch>,
     "its virtual switch does not fit the VM",
     "no eligible node has its virtual switch"},
    {FilterId::kVersion,
     {"configuration version", "The node must support the VM's `ConfigurationVersion`."},
     "configuration version",
     fits<has_configuration>,
     misfit<no_configuration>,
     "its configuration version does not fit the VM",
     "no eligible node has its configuration version"},
    {FilterId::kStorage,
     {"storage", "The node must be able to access the VM's `VmStoreRootPath`.", {kNewGroup}},
     "storage path",
     fits<has_storage>,
     misfit<no_storage>,
     "its storage path does not fit the VM",
     "no eligible node has its storage path"},
    {FilterId::kLocalFiles,
     {"local files",
      "A VM that has a file on a local drive runs only on its own node.",
      {kNewGroup}},
     "local file",
     has_local_files,
     file_is_local,
     "the VM has a file on a local drive of another node",
     "it has a file on a local drive of its node"},
    {FilterId::kVolumes,
     {"volumes",
      "A running VM moves only while none of its volumes is Unavailable.",
      {kNewGroup, {kStarts, "The VM gets its node, and waits there for the volume."}}},
     "volume",
     [](const Demand& demand, const Host&) { return !demand.unreadable; },
     file_is_unreadable,
     "a volume of the VM is Unavailable",
     "one of its volumes is Unavailable"},
    {FilterId::kStorageAnswers,
     {"storage answers",
      "A VM does not move to a node which reports that storage does not answer. It starts there "
      "only if every node reports that."},
     "storage",
     has_answering_storage,
     [](const Demand&, const Host& host) { return storage_is_silent(*host.node); },
     "the Cluster Shared Volumes do not answer it",
     "the Cluster Shared Volumes answer no eligible node"},
    {FilterId::kAttempts,
     {"retry limit",
      "A node is skipped while earlier attempts there rule it out (see Retries).",
      {kNewGroup,
       {{pb::TRIGGER_MOVE}, "An operator may always try again."},
       {kStarts, "A group that is offline takes any node rather than stay offline."}}},
     "attempts",
     may_be_tried,
     was_tried,
     "an earlier attempt on it failed or was canceled",
     "every eligible node has been tried"},
    {FilterId::kClustered,
     {"clustered",
      "A VM that is not clustered runs only on its own node.",
      {kNewGroup, {{pb::TRIGGER_MOVE}, "An operator may migrate it, as with `Move-VM`."}}},
     "not clustered",
     stays_unless_clustered,
     must_stay,
     "the VM is not clustered",
     "it can run only on its own node"},
};

bool rejects(const Filter& filter, const Demand& demand, const Host& host) {
  return !filter.passes(demand, host) && filter.rule.holds_for(demand.trigger);
}

}  // namespace

std::span<const Filter> filters() {
  return kFilters;
}

bool passes_filters(const Demand& demand, const Host& host) {
  return std::ranges::none_of(kFilters,
                              [&](const Filter& filter) { return rejects(filter, demand, host); });
}

std::vector<const Filter*> failed_filters(const Demand& demand, const Host& host) {
  std::vector<const Filter*> failed;
  for (const Filter& filter : kFilters) {
    if (rejects(filter, demand, host)) failed.push_back(&filter);
  }
  return failed;
}

std::vector<Refusal> refusals(const Demand& demand, const pb::Node& node) {
  const Host host(*demand.state, node, reserved_on(*demand.state, node));
  std::vector<Refusal> all;
  for (const Filter* filter : failed_filters(demand, host)) {
    all.push_back({filter->id, filter->error(demand, host)});
  }
  return all;
}

std::optional<Error> first_of(const std::vector<Refusal>& all,
                              std::initializer_list<FilterId> among) {
  for (const FilterId filter : among) {
    const auto found = std::ranges::find(all, filter, &Refusal::filter);
    if (found != all.end()) return found->error;
  }
  return std::nullopt;
}

}  // namespace failsim::planner
