// Cluster resources and their types.
#include <algorithm>

#include "cluster/base/little_endian.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/resource_types.h"
#include "cluster/property/utf16.h"
#include "cluster/state/configuration.h"
#include "cluster/state/control_code.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/dependencies.h"
#include "cluster/state/field_hash.h"
#include "cluster/state/object_name.h"
#include "cluster/state/resource_defaults.h"
#include "cluster/state/witness.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

constexpr std::uint32_t kResourceStates[] = {
    pb::RESOURCE_INHERITED,      pb::RESOURCE_INITIALIZING,   pb::RESOURCE_ONLINE,
    pb::RESOURCE_OFFLINE,        pb::RESOURCE_FAILED,         pb::RESOURCE_PENDING,
    pb::RESOURCE_ONLINE_PENDING, pb::RESOURCE_OFFLINE_PENDING};
constexpr Enum kResourceState{"ClusterResourceState", Kind::kUint32, kResourceStates,
                              word_of<pb::ResourceState>};

bool is_witness_disk(const ClusterState& state, const std::string& resource) {
  const pb::Resource* disk = witness_disk(state);
  return disk != nullptr && disk->name() == resource;
}

Value resource_group(const Object& resource) {
  return resource.resource.group;
}

Value resource_type(const Object& resource) {
  return resource.resource.type;
}

Value resource_providers(const Object& resource) {
  return resource.resource.depends_on;
}

// The private properties of a VM's resource are the properties of the VM.
std::optional<ObjectName> private_owner(const Object& resource) {
  if (resource.resource.type == kConfigurationType) return std::nullopt;
  if (resource.resource.type == kVmType)
    return ObjectName{ObjectKind::kVm, resource.resource.group};
  return ObjectName{ObjectKind::kResource, resource.key};
}

// The resources of a VM have no possible owners apart from those of their group.
ObjectName owners_object(const Object& resource) {
  if (resource.state().resource(resource.key) != nullptr)
    return {ObjectKind::kResource, resource.key};
  return {ObjectKind::kGroup, resource.group->name()};
}

// A resource without a list has that of its group. An empty list stands for every node.
std::vector<std::string> possible_owners(const Object& resource) {
  for (const ObjectName& object :
       {owners_object(resource), {ObjectKind::kGroup, resource.group->name()}}) {
    const failsim::Value owners =
        resource.state().property(object.kind, object.name, "PossibleOwners");
    if (!owners.texts().empty()) return owners.texts();
  }
  std::vector<std::string> all;
  for (const auto& [id, node] : resource.state().nodes()) all.push_back(node->name());
  return all;
}

Value dependency_expression(const Object& resource) {
  if (const pb::Resource* row = resource.state().resource(resource.key))
    return expression_of(dependencies_of(*row));
  Dependencies dependencies;
  for (const std::string& provider : resource.resource.depends_on)
    dependencies.push_back({provider});
  return expression_of(dependencies);
}

// The number is above every process ID of Linux, so a script that stops the monitor hits nothing.
Value monitor_process_id(const Object& resource) {
  constexpr std::uint64_t kFirstId = 1 << 22;
  const ClusterState& state = resource.state();
  std::string monitor = std::to_string(resource.group->owner());
  if (state.property(ObjectKind::kResource, resource.key, "SeparateMonitor").number() != 0)
    monitor += "/" + resource.key;
  return kFirstId + 4 * (hash_bytes(monitor, kHashSeed) % kFirstId);
}

constexpr Property kResourceProperties[] = {
    {{.json = "name", .wmi = "Name"}, kText, "The name of the resource.", key_of},
    {{.json = "state", .wmi = "State", .cmdlet = "State", .scenario = "state"},
     one_of(kResourceState),
     "The state of the resource.",
     [](const Object& resource) -> Value {
       return is_orphaned(*resource.snapshot, *resource.group) ? pb::RESOURCE_OFFLINE
                                                               : resource.resource.state;
     }},
    {{.json = "owner_node", .wmi = "OwnerNode", .cmdlet = "OwnerNode"},
     or_null(reference_to(kNode)),
     "The node that owns the resource's group.",
     group_owner},
    {{.json = "group", .wmi = "OwnerGroup", .cmdlet = "OwnerGroup"},
     reference_to(kGroup),
     "The group that contains the resource.",
     resource_group},
    {{.json = "type", .wmi = "Type", .cmdlet = "ResourceType"},
     reference_to(kResourceType),
     "The type of the resource.",
     resource_type},
    {{.json = "depends_on"},
     many(reference_to(kResource)),
     "The resources that must be online first.",
     resource_providers},
    {{.json = "dependency_expression"},
     kText,
     "The dependencies, as an AND of ORs.",
     dependency_expression},
    {{.json = "possible_owners"},
     many(reference_to(kNode)),
     "The nodes on which the resource may run.",
     [](const Object& resource) -> Value { return possible_owners(resource); }},
    kDerivedId,
    {{.json = "is_core", .wmi = "CoreResource", .cmdlet = "IsCoreResource"},
     kFlag,
     "True for the resources that the Cluster Group is created with, and for the witness.",
     [](const Object& resource) -> Value { return resource.resource.is_core; }},
    {{.json = "is_chosen_witness"},
     kFlag,
     "True for a disk in the Cluster Group that stands for the disk witness.",
     [](const Object& resource) -> Value {
       return is_witness_disk(resource.state(), resource.key);
     }},
    kClusterOfObject,
    stored({.wmi = "PersistentState"}, kFlag),
    stored({.wmi = "SeparateMonitor"}, kFlag),
    {{.json = "monitor_process_id", .wmi = "MonitorProcessId", .cmdlet = "MonitorProcessId"},
     kUint32,
     "A number that a node's resources share unless they have `SeparateMonitor`. No process has "
     "it.",
     monitor_process_id},
    {{.json = "is_in_maintenance", .cmdlet = "MaintenanceMode"},
     kFlag,
     "True for a disk whose health checks are suspended.",
     [](const Object& resource) -> Value {
       return resource.state()
                  .property(ObjectKind::kResource, resource.key, "MaintenanceMode")
                  .number() != 0;
     }},
    constant(
        {.json = "status_information", .wmi = "StatusInformation", .cmdlet = "StatusInformation"},
        kUint64, "0"),
    constant({.json = "characteristics", .cmdlet = "Characteristics"}, kUint32, "0"),
    constant({.json = "embedded_failure_action", .cmdlet = "EmbeddedFailureAction"}, kUint32, "2"),
    constant({.json = "last_status_code", .cmdlet = "LastOperationStatusCode"}, kUint64, "0"),
    constant({.json = "specific_data1", .cmdlet = "ResourceSpecificData1"}, kUint64, "0"),
    constant({.json = "specific_data2", .cmdlet = "ResourceSpecificData2"}, kUint64, "0"),
    constant({.json = "specific_status", .cmdlet = "ResourceSpecificStatus"}, kText, ""),
    {{.json = "is_network_class", .cmdlet = "IsNetworkClassResource"},
     kFlag,
     "True for an IP address.",
     [](const Object& resource) -> Value { return resource.resource.type == kIpAddress; }},
    {{.json = "is_storage_class", .cmdlet = "IsStorageClassResource"},
     kFlag,
     "True for a disk.",
     [](const Object& resource) -> Value { return resource.resource.type == kPhysicalDisk; }},
    constant({.json = "is_shared_volume", .wmi = "IsClusterSharedVolume"}, kFlag, "false"),
};

// The request for a message whose only argument is the resource.
template <auto kMessage>
Result<pb::Request> resource_request(const Call& call) {
  pb::Request request;
  (request.*kMessage)()->set_resource(call.object.key);
  return request;
}

template <bool kRemoves>
Result<pb::Request> change_dependency(const Call& call) {
  pb::Request request;
  pb::Request::DependResource& depend = *request.mutable_depend_resource();
  depend.set_resource(call.object.key);
  depend.set_on(call.input.text("Resource"));
  depend.set_remove(kRemoves);
  return request;
}

template <bool kRemoves>
Result<pb::Request> change_possible_owner(const Call& call) {
  const std::string node = node_key(call.state(), call.node("NodeName")).text;
  std::vector<std::string> owners = possible_owners(call.object);
  std::erase(owners, node);
  if (!kRemoves) owners.push_back(node);
  if (owners.empty()) {
    return Error{Code::kNoPossibleOwner, node + " is the last possible owner of the resource.",
                 "Add another possible owner first."};
  }
  return edit_list_request(call.state(), owners_object(call.object), "PossibleOwners", owners);
}

Result<pb::Request> set_dependency_expression(const Call& call) {
  pb::Request request;
  request.mutable_depend_resource()->set_resource(call.object.key);
  request.mutable_depend_resource()->set_expression(call.input.text("Expression"));
  return request;
}

Outcome get_dependency_expression(const Call& call, const pb::Reply&) {
  return Fields{{"Expression", kText, dependency_expression(call.object)}};
}

Result<pb::Request> rename_resource(const Call& call) {
  pb::Request request;
  request.mutable_rename_resource()->set_resource(call.object.key);
  request.mutable_rename_resource()->set_to(call.input.text("NewName"));
  return request;
}

Outcome get_possible_owners(const Call& call, const pb::Reply&) {
  return Fields{{"NodeNames", many(kText), possible_owners(call.object)}};
}

// Decodes InputBuffer: a DWORD for SET_NEXT_OFFLINE_ACTION, and otherwise the name of a node in
// UTF-16 with a NUL at its end.
Result<std::string> control_argument(const Call& call, std::optional<ControlCode> code) {
  std::string bytes;
  for (const std::string& text : call.input.texts("InputBuffer")) {
    if (text.empty()) continue;
    const Result<std::uint64_t> byte = parse_count(text, 0, 255);
    if (!byte) return byte.error();
    bytes += static_cast<char>(byte.value());
  }
  if (code == ControlCode::kSetNextOfflineAction) {
    if (bytes.size() == sizeof(std::uint32_t)) return std::to_string(load_u32(bytes));
    return Error{Code::kInvalidParameter, "InputBuffer has to contain one DWORD.", ""};
  }
  const Result<std::string> text = utf8_of_utf16le(bytes);
  if (!text) return text.error();
  return folded(text.value().substr(0, text.value().find('\0')));
}

std::string control_code_text(const Call& call) {
  return std::to_string(call.number("ControlCode"));
}

Result<pb::Request> control_resource(const Call& call) {
  if (call.object.resource.type != kVmType) {
    return Error{Code::kInvalidParameter, "Only the resource of a VM takes control codes.", ""};
  }
  const std::optional<ControlCode> code = control_code_of(control_code_text(call));
  const Result<std::string> argument = control_argument(call, code);
  if (!argument) return argument.error();
  if (auto error = control_refused(control_code_text(call), argument.value())) return *error;
  const pb::Node* target = call.state().find_node(argument.value());
  return control_request(*code, call.object.group->name(),
                         target == nullptr ? kNoNode : target->id(), argument.value());
}

Outcome control_outcome(const Call& call, const pb::Reply& reply) {
  if (reply.code() != 0 && static_cast<Code>(reply.code()) != Code::kIoPending) {
    return when_accepted(call, reply);
  }
  return Fields{{"OutputBufferSize", kSint32, 0}};
}

constexpr Parameter kDependencyParameters[] = {{"Resource", kText, true}};
constexpr Parameter kExpressionParameters[] = {{"Expression", kText}};
constexpr Parameter kOwnerParameters[] = {{"NodeName", reference_to(kNode), true}};
constexpr Parameter kControlParameters[] = {{"ControlCode", kSint32, true},
                                            {"InputBuffer", many(kUint16)}};
constexpr Method kResourceMethods[] = {
    {"BringOnline", kTimeOutParameter, "onlineResource",
     resource_request<&pb::Request::mutable_online_resource>, when_task_ends},
    {"TakeOffline", kTimeOutParameter, "offlineResource",
     resource_request<&pb::Request::mutable_offline_resource>, when_task_ends},
    {"FailResource",
     {},
     "failResource",
     resource_request<&pb::Request::mutable_fail_resource>,
     when_task_ends},
    {"AddDependency", kDependencyParameters, "dependResource", change_dependency<false>,
     when_task_ends},
    {"RemoveDependency", kDependencyParameters, "dependResource", change_dependency<true>,
     when_task_ends},
    {"SetDependencies", kExpressionParameters, "dependResource", set_dependency_expression,
     when_task_ends},
    {"GetDependencies", {}, "getResource", nullptr, get_dependency_expression},
    {"Rename", kNewNameParameter, "renameResource", rename_resource, when_accepted},
    {"AddPossibleOwner", kOwnerParameters, "setProperty", change_possible_owner<false>,
     when_accepted},
    {"RemovePossibleOwner", kOwnerParameters, "setProperty", change_possible_owner<true>,
     when_accepted},
    {"GetPossibleOwners", {}, "getProperty", nullptr, get_possible_owners},
    {"ExecuteResourceControl", kControlParameters, "controlVm", control_resource, control_outcome}};

constexpr Association kResourceAssociations[] = {
    {"MSCluster_ClusterToResource", kPart, kWhole, &kCluster, cluster_key},
    {"MSCluster_NodeToActiveResource", kPart, kWhole, &kNode, group_owner},
    {"MSCluster_ResourceGroupToResource", kPart, kWhole, &kGroup, resource_group},
    {"MSCluster_ResourceTypeToResource", kPart, kWhole, &kResourceType, resource_type},
    {"MSCluster_ResourceToDependentResource", "Dependent", "Antecedent", &kResource,
     resource_providers},
    {"MSCluster_ResourceToDisk", kWhole, kPart, &kClusterDisk,
     [](const Object& resource) {
       return resource.resource.type == kPhysicalDisk ? Value(resource.key) : Value();
     }},
    {"MSCluster_ResourceToPossibleOwner", kWhole, kPart, &kNode,
     [](const Object& resource) -> Value { return possible_owners(resource); }}};

constexpr std::string_view kResourceColumns[] = {"name", "state", "owner_node", "group",
                                                 "depends_on"};
constexpr Metrics::Label kResourceLabels[] = {
    {"name", "name"}, {"owner_group", "group"}, {"type", "type"}};
constexpr std::string_view kResourceExported[] = {"DeadlockTimeout",
                                                  "IsAlivePollInterval",
                                                  "LooksAlivePollInterval",
                                                  "PendingTimeout",
                                                  "RestartAction",
                                                  "RestartDelay",
                                                  "RestartPeriod",
                                                  "RestartThreshold",
                                                  "RetryPeriodOnFailure",
                                                  "State",
                                                  "OwnerNode"};

Object resource_object(const Snapshot& snapshot, ResourceView resource) {
  if (is_witness_disk(snapshot.state, resource.name)) {
    resource.is_core = true;
    if (snapshot.state.cluster().is_witness_missing()) resource.state = pb::RESOURCE_FAILED;
  }
  return {.type = &kResource,
          .snapshot = &snapshot,
          .key = resource.name,
          .group = snapshot.state.group(resource.group),
          .resource = std::move(resource)};
}

Objects list_resources(const Snapshot& snapshot) {
  Objects resources;
  for (const Object& group : kGroup.list(snapshot)) {
    for (ResourceView& one : shown_resources(snapshot.state, *group.group)) {
      resources.push_back(resource_object(snapshot, std::move(one)));
    }
  }
  return resources;
}

Result<Object> find_resource(const Snapshot& snapshot, const std::string& typed) {
  const ClusterState& state = snapshot.state;
  const std::string name =
      state.has(ObjectKind::kResource, typed) ? typed : resource_called(state, typed);
  if (!state.has(ObjectKind::kResource, name)) return no_such_resource(typed);
  Object resource = resource_object(snapshot, resource_named(state, name));
  if (resource.group->is_unclustered()) return no_such_resource(typed);
  return resource;
}

Objects list_resource_types(const Snapshot& snapshot) {
  Objects types;
  const auto add = [&](std::string_view name) {
    types.push_back({&kResourceType, &snapshot, std::string(name)});
  };
  std::ranges::for_each(addable_resource_types(snapshot.state), add);
  std::ranges::for_each(kReservedTypes, add);
  std::ranges::for_each(service_resources(snapshot.state), add, &ServiceResource::type);
  return types;
}

Value type_display_name(const Object& type) {
  const std::string chosen =
      type.state().property(ObjectKind::kResourceType, type.key, "DisplayName").text();
  if (type.key == kFileShareWitness) return "File Share Quorum Witness";
  return chosen.empty() ? type.key : chosen;
}

Value type_dll(const Object& type) {
  if (!type.state().has(ObjectKind::kResourceType, type.key)) {
    return type.key.starts_with(kVmType) ? "vmclusres.dll" : "clusres.dll";
  }
  return type.state().property(ObjectKind::kResourceType, type.key, "DllName").text();
}

constexpr Property kResourceTypeProperties[] = {
    {{.json = "name", .wmi = "Name"}, kText, "The name of the resource type.", key_of},
    {{.json = "display_name", .wmi = "DisplayName", .cmdlet = "DisplayName"},
     kText,
     "The name that is shown to people.",
     type_display_name},
    {{.json = "dll", .wmi = "DllName", .cmdlet = "DllName"},
     kText,
     "The resource DLL, which is never loaded.",
     type_dll},
    kClusterOfObject,
    kIsCreated<ObjectKind::kResourceType>,
};
constexpr std::string_view kResourceTypeColumns[] = {"name"};
constexpr Association kResourceTypeAssociations[] = {
    {"MSCluster_ClusterToResourceType", kPart, kWhole, &kCluster, cluster_key}};

}  // namespace

std::vector<ResourceView> shown_resources(const ClusterState& state, const pb::Vm& group) {
  std::vector<ResourceView> resources = resources_in(state, group);
  if (group.name() == kClusterGroup && witness_disk(state) != nullptr) {
    std::erase_if(resources,
                  [&](const ResourceView& one) { return is_witness_resource(state, one.name); });
  }
  return resources;
}

const Class kResource = {
    .name = "resource",
    .schema = "Resource",
    .path = "/v1/resources",
    .cmdlet = "ClusterResource",
    .help = "A cluster resource. Each VM has two: the VM and its configuration.",
    .list = list_resources,
    .find = find_resource,
    .properties = kResourceProperties,
    .columns = kResourceColumns,
    .stored = ObjectKind::kResource,
    .live = LiveData::kMigratingVms,
    .wmi = {kMsCluster, "MSCluster_Resource", kNameKey, kResourceMethods, kResourceAssociations,
            private_owner},
    .exporter = {"windows_mscluster_resource", kResourceLabels, nullptr, kResourceExported},
    .comparison = {.derived = "owner_node depends_on possible_owners monitor_process_id "
                              "status_information last_status_code specific_status",
                   .owner = resource_group,
                   .is_derived =
                       [](const Object& one) {
                         return one.resource.is_core ||
                                one.resource.type.starts_with("Virtual Machine");
                       }},
};

const Class kResourceType = {
    .name = "resource_type",
    .schema = "ResourceType",
    .cmdlet = "ClusterResourceType",
    .help = "A type of cluster resource.",
    .list = list_resource_types,
    .properties = kResourceTypeProperties,
    .columns = kResourceTypeColumns,
    .wmi = {kMsCluster, "MSCluster_ResourceType", kNameKey, {}, kResourceTypeAssociations},
};

}  // namespace failsim::model
