// Clustered roles (groups), with or without a VM.
#include "cluster/state/core_groups.h"
#include "cluster/state/group_status.h"
#include "cluster/state/leases.h"
#include "cluster/state/object_name.h"
#include "cluster/state/vm_files.h"
#include "node/model/classes.h"
#include "node/model/passive.h"

namespace failsim::model {
namespace {

// CLUSGROUP_TYPE (clusapi.h), with the names that the cmdlets use.
constexpr passive::Choice kGroupTypeWords[] = {{1, "Cluster"},
                                               {2, "AvailableStorage"},
                                               {3, "Temporary"},
                                               {4, "ClusterSharedVolume"},
                                               {5, "ClusterStoragePool"},
                                               {100, "FileServer"},
                                               {102, "DhcpServer"},
                                               {103, "Dtc"},
                                               {104, "Msmq"},
                                               {105, "Wins"},
                                               {106, "StandAloneDfs"},
                                               {107, "GenericApplication"},
                                               {108, "GenericService"},
                                               {109, "GenericScript"},
                                               {110, "IScsiNameService"},
                                               {111, "VirtualMachine"},
                                               {112, "TsSessionBroker"},
                                               {113, "IScsiTarget"},
                                               {114, "ScaleoutFileServer"},
                                               {115, "VMReplicaBroker"},
                                               {116, "TaskScheduler"},
                                               {9999, "Unknown"}};
constexpr passive::Choices kGroupTypes = {"GroupType", kGroupTypeWords};
constexpr Enum kGroupType{kGroupTypes.name, Kind::kUint32, kChoiceNumbers<&kGroupTypes>,
                          kChoiceEnum<&kGroupTypes>.word};

Value group_type(const Object& group) {
  if (group.group->is_core()) return group.key == kClusterGroup ? 1 : 2;
  if (!group.group->only_group()) return 111;
  return group.state().property(ObjectKind::kGroup, group.key, "RoleType").number();
}

constexpr Enum kGroupState{"ClusterGroupState", Kind::kUint32, kRange<0, 4>, word_of<GroupState>};
constexpr std::uint32_t kGroupStatusBits[] = {
    kLockedMode,     kPreempted,       kWaitingInQueueForMove,  kPhysicalResourcesLacking,
    kWaitingToStart, kEmbeddedFailure, kOfflineForAntiAffinity, kNetworkFailure,
    kUnmonitored};

Value resources_of_group(const Object& group) {
  std::vector<std::string> names;
  for (ResourceView& one : shown_resources(group.state(), *group.group)) {
    names.push_back(std::move(one.name));
  }
  return names;
}

Value preferred_owners(const Object& group) {
  return group.state().property(ObjectKind::kGroup, group.key, "PreferredOwners").texts();
}

constexpr Property kGroupProperties[] = {
    {{.json = "name", .wmi = "Name"}, kText, "The name of the group.", key_of},
    {{.json = "state", .wmi = "State", .cmdlet = "State", .scenario = "state"},
     one_of(kGroupState),
     "The state of the group, which follows from the states of its resources.",
     [](const Object& group) -> Value {
       if (is_orphaned(*group.snapshot, *group.group)) return GroupState::kOffline;
       if (is_pending_in_migration(group.state(), *group.group)) return GroupState::kPending;
       return group_state(group.state(), *group.group);
     }},
    {{.json = "owner_node", .wmi = "OwnerNode", .cmdlet = "OwnerNode", .scenario = "owner"},
     or_null(reference_to(kNode)),
     "The node that owns the group.",
     group_owner},
    stored({.json = "status_information", .wmi = "StatusInformation", .scenario = "status"},
           one_of(kGroupStatus)),
    stored({.json = "priority", .wmi = "Priority"}, kUint32),
    {{.json = "has_vm"},
     kFlag,
     "True if the group contains a VM.",
     [](const Object& group) -> Value { return !group.group->only_group(); }},
    {{.json = "resources"},
     many(reference_to(kResource)),
     "The resources in the group.",
     resources_of_group},
    kDerivedId,
    {{.json = "group_type", .wmi = "GroupType", .cmdlet = "GroupType"},
     one_of(kGroupType),
     "The kind of clustered role.",
     group_type},
    {{.json = "is_core", .wmi = "IsCore", .cmdlet = "IsCoreGroup"},
     kFlag,
     "True for the Cluster Group and Available Storage.",
     [](const Object& group) -> Value { return group.group->is_core(); }},
    {{.json = "move_warning"},
     kText,
     "The local file that keeps the VM on its node, as a sentence, or empty.",
     [](const Object& one) -> Value { return local_file_warning(one.state(), *one.group); }},
    kClusterOfObject,
    constant({.json = "fault_domain", .cmdlet = "FaultDomain"}, kUint32, "0"),
    constant({.json = "update_domain", .cmdlet = "UpdateDomain"}, kUint32, "0"),
    constant({.json = "default_owner", .cmdlet = "DefaultOwner"}, kUint32, "4294967295"),
    constant({.json = "placement_options", .cmdlet = "PlacementOptions"}, kUint32, "0"),
    stored({.wmi = "FailbackWindowEnd"}, kSint32),
    stored({.wmi = "FailbackWindowStart"}, kSint32),
    stored({.wmi = "PersistentState"}, kFlag),
    stored({.wmi = "PreferredSite"}, many(kText)),
};

Result<pb::Request> online_group(const Call& call) {
  pb::Request request;
  request.mutable_online_group()->set_group(call.object.key);
  return request;
}

Result<pb::Request> offline_group(const Call& call) {
  pb::Request request;
  request.mutable_offline_group()->set_group(call.object.key);
  return request;
}

pb::Request move_group_request(const Call& call, bool ignores_lock) {
  pb::Request request;
  pb::Request::MoveGroup& move = *request.mutable_move_group();
  move.set_group(call.object.key);
  move.set_target(call.node("NodeName"));
  move.set_target_name(node_key(call.state(), move.target()).text);
  move.set_ignore_locked(ignores_lock);
  return request;
}

Result<pb::Request> move_group(const Call& call) {
  return move_group_request(call, false);
}

Result<pb::Request> move_group_with_flags(const Call& call) {
  constexpr std::uint32_t kIgnoreResourceStatus = 1;
  return move_group_request(call, (call.number("Flags") & kIgnoreResourceStatus) != 0);
}

Result<pb::Request> set_preferred_owners(const Call& call) {
  std::vector<std::string> names;
  for (const std::string& typed : call.input.texts("NodeNames")) {
    if (!typed.empty())
      names.push_back(find_object(kNode, *call.object.snapshot, typed).take().key);
  }
  return set_property_request(stored_object(call.object),
                              *find(ObjectKind::kGroup, "PreferredOwners"),
                              joined_items(names).value());
}

Result<pb::Request> rename_group(const Call& call) {
  pb::Request request;
  request.mutable_rename_group()->set_group(call.object.key);
  request.mutable_rename_group()->set_to(call.input.text("NewName"));
  return request;
}

Outcome get_preferred_owners(const Call& call, const pb::Reply&) {
  return Fields{{"NodeNames", many(kText), preferred_owners(call.object)}};
}

constexpr Parameter kMoveParameters[] = {{"NodeName", reference_to(kNode)}, {"TimeOut", kUint32}};
constexpr Parameter kMoveExParameters[] = {
    {"NodeName", reference_to(kNode)},
    {.name = "Parameters", .type = kText, .is_ignored = true},
    {"Flags", kUint32}};
constexpr Parameter kOwnersParameters[] = {{"NodeNames", many(reference_to(kNode))}};
constexpr Method kGroupMethods[] = {
    {"BringOnline", kTimeOutParameter, "onlineGroup", online_group, when_task_ends},
    {"TakeOffline", kTimeOutParameter, "offlineGroup", offline_group, when_task_ends},
    {"MoveToNewNode", kMoveParameters, "moveGroup", move_group, when_task_ends},
    {"MoveToNewNodeEx", kMoveExParameters, "moveGroup", move_group_with_flags, when_task_ends},
    {"MoveToNewNodeParams", kMoveExParameters, "moveGroup", move_group_with_flags, when_task_ends},
    {"Rename", kNewNameParameter, "renameGroup", rename_group, when_accepted},
    {"GetPreferredOwners", {}, "getProperty", nullptr, get_preferred_owners},
    {"SetPreferredOwners", kOwnersParameters, "setProperty", set_preferred_owners, when_accepted}};

constexpr Association kGroupAssociations[] = {
    {"MSCluster_ClusterToResourceGroup", kPart, kWhole, &kCluster, cluster_key},
    {"MSCluster_NodeToActiveGroup", kPart, kWhole, &kNode, group_owner},
    {"MSCluster_ResourceGroupToPreferredNode", kWhole, kPart, &kNode, preferred_owners}};

constexpr std::string_view kGroupColumns[] = {"name", "state", "owner_node", "priority",
                                              "resources"};
constexpr std::string_view kGroupExported[] = {"AutoFailbackType",
                                               "ColdStartSetting",
                                               "FailbackWindowEnd",
                                               "FailbackWindowStart",
                                               "FailoverPeriod",
                                               "FailoverThreshold",
                                               "Priority",
                                               "ResiliencyPeriod",
                                               "State",
                                               "GroupType",
                                               "OwnerNode"};

Object group_object(const Snapshot& snapshot, const pb::Vm& group) {
  return {.type = &kGroup, .snapshot = &snapshot, .key = group.name(), .group = &group};
}

Objects list_groups(const Snapshot& snapshot) {
  Objects groups;
  for (const pb::Vm* row : snapshot.state.groups()) {
    if (!row->is_unclustered()) groups.push_back(group_object(snapshot, *row));
  }
  for (const auto& [name, row] : snapshot.state.core_groups()) {
    groups.push_back(group_object(snapshot, *row));
  }
  return groups;
}

Result<Object> find_group(const Snapshot& snapshot, const std::string& name) {
  const pb::Vm* row = snapshot.state.group(name);
  if (row == nullptr) row = snapshot.state.group(snapshot.state.vm_name(name));
  if (row == nullptr) return no_such_group(name);
  if (row->is_unclustered()) return not_clustered(row->name());
  return group_object(snapshot, *row);
}

}  // namespace

const Enum kGroupStatus{"ClusterGroupStatusInformation", Kind::kUint64, kGroupStatusBits,
                        [](std::uint32_t bits) { return status_text(bits); }, true};

Value group_owner(const Object& object) {
  return node_key(object.state(), object.group->owner());
}

const Class kGroup = {
    .name = "group",
    .schema = "Group",
    .path = "/v1/groups",
    .cmdlet = "ClusterGroup",
    .help = "A clustered role: resources that run on one node and fail over together.",
    .list = list_groups,
    .find = find_group,
    .properties = kGroupProperties,
    .columns = kGroupColumns,
    .stored = ObjectKind::kGroup,
    .wmi = {kMsCluster, "MSCluster_ResourceGroup", kNameKey, kGroupMethods, kGroupAssociations},
    .exporter = {"windows_mscluster_resourcegroup", kNameLabel, nullptr, kGroupExported},
    .comparison = {.derived = "state owner_node status_information resources move_warning",
                   .owner =
                       [](const Object& group) {
                         return group.group->only_group() ? Value() : Value(group.key);
                       }},
};

bool is_orphaned(const Snapshot& snapshot, const pb::Vm& group) {
  return is_owner_absent(snapshot.state, group) ||
         (group.only_group() && group.owner() == snapshot.without_role_lease);
}

}  // namespace failsim::model
