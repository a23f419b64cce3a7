// The nodes of the cluster, and their drains.
#include <algorithm>

#include "cluster/base/incarnation.h"
#include "cluster/base/subnet.h"
#include "cluster/diagnosis/drain_report.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/node_ids.h"
#include "cluster/state/node_state.h"
#include "cluster/state/node_trouble.h"
#include "cluster/state/object_name.h"
#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"

namespace failsim::model {
namespace {

constexpr Enum kNodeState{"ClusterNodeState", Kind::kUint32, kRange<0, 3>, word_of<pb::NodeState>};
constexpr std::uint32_t kNodeStatusBits[] = {1, 2, 4, 8, 16};
constexpr Enum kNodeStatus{"ClusterNodeStatusInformation", Kind::kUint32, kNodeStatusBits,
                           node_status_text, true};
constexpr Enum kDrainStatus{
    "ClusterNodeDrainStatus", Kind::kUint32, kRange<0, 3>,
    [](std::uint32_t status) { return std::string(kDrainStatusNames[status]); }};

constexpr Property kDrainProperties[] = {
    {{.json = "status"},
     one_of(kDrainStatus),
     "How far the drain is.",
     [](const Object& drain) -> Value { return drain.node->drain().status(); }},
    {{.json = "to"},
     or_null(reference_to(kNode)),
     "The target node, if the drain has one.",
     [](const Object& drain) { return node_key(drain.state(), drain.node->drain().target()); }},
    {{.json = "vms"},
     kUint32,
     "How many groups had to move.",
     [](const Object& drain) -> Value { return drain.node->drain().vms(); }},
    {{.json = "left"},
     kUint32,
     "How many groups have not moved yet.",
     [](const Object& drain) -> Value { return drain.node->drain().left(); }},
    {{.json = "task"},
     kUint64,
     "The task of the drain.",
     [](const Object& drain) -> Value { return drain.node->drain().task(); }},
    {{.json = "moving"},
     many(kText),
     "The groups that are leaving the node now.",
     [](const Object& drain) -> Value {
       return diagnosis::moving_roles(drain.state(), *drain.node);
     }},
    {{.json = "queued"},
     many(kText),
     "The groups that have yet to leave, the highest priority first.",
     [](const Object& drain) -> Value {
       return diagnosis::queued_roles(drain.state(), *drain.node);
     }},
    {{.json = "summary"},
     kText,
     "The progress in words.",
     [](const Object& drain) -> Value {
       return diagnosis::drain_progress(drain.state(), *drain.node);
     }},
    {{.json = "failure"},
     or_null(kText),
     "Why the drain failed, as long as its task is kept.",
     [](const Object& drain) {
       const pb::Task* task = drain.state().task(drain.node->drain().task());
       return task == nullptr || task->error() == 0 ? Value() : Value(task->error_message());
     }},
};
constexpr Class kDrain = {
    .schema = "Drain", .help = "The latest drain of a node.", .properties = kDrainProperties};

Value vms_on_node(const Object& node) {
  std::vector<std::string> names;
  for (const pb::Vm* group : node.state().groups_on(node.node->id())) {
    if (!group->only_group()) names.push_back(group->name());
  }
  std::sort(names.begin(), names.end());
  return names;
}

Value node_instance_id(const Object& node) {
  std::string guid = "00000000-0000-0000-0000-000000000000";
  auto digit = guid.rbegin();
  for (NodeId id = node.node->id(); id != 0; id /= 16) *digit++ = "0123456789abcdef"[id % 16];
  return guid;
}

Value own_node_version(const Object& node) {
  return (kFunctionalLevel << 16) | windows_release(node.state()).build;
}

Value windows_node_version(const Object& node) {
  const WindowsRelease& release = windows_release(node.state());
  return (release.functional_level << 16) | release.upgrade_version;
}

constexpr Property kNodeProperties[] = {
    {{.json = "name", .wmi = "Name"}, kText, "The name of the node.", key_of},
    {{.json = "id"},
     kUint32,
     "The number of the node.",
     [](const Object& node) -> Value { return node.node->id(); }},
    {{.json = "state", .wmi = "State", .cmdlet = "State", .scenario = "state"},
     one_of(kNodeState),
     "The state of the node.",
     [](const Object& node) -> Value { return shown_state(*node.node); }},
    stored({.json = "status_information",
            .wmi = "StatusInformation",
            .cmdlet = "StatusInformation",
            .scenario = "status"},
           one_of(kNodeStatus)),
    {{.json = "address"}, kText, "The IP address of the node.", node_address},
    {{.json = "site"}, kText, "The site of the node.", node_site},
    {{.json = "incarnation"},
     kUint64,
     "Identifies the node process that joined last.",
     [](const Object& node) -> Value {  // Without the generation, it fits a JavaScript number.
       const Incarnation process = node.node->incarnation();
       return make_incarnation(0, failsim::start_of(process), failsim::instance_of(process));
     }},
    {{.json = "memory_bytes", .metric = "memory_bytes"},
     kUint64,
     "Memory of the node that is available to VMs.",
     node_memory},
    {{.json = "memory_in_use_bytes", .metric = "memory_in_use_bytes", .scenario = "memory"},
     kUint64,
     "Memory that the node's VMs use or have reserved.",
     [](const Object& node) -> Value { return node.state().memory_in_use(node.node->id()); }},
    {{.json = "vms"}, many(reference_to(kVm)), "The VMs that the node owns.", vms_on_node},
    {{.json = "drain"},
     or_null(embedded(kDrain)),
     "The latest drain of the node.",
     [](const Object& node) { return node.node->has_drain() ? embed(kDrain, node) : Value(); }},
    stored({.json = "drain_status", .wmi = "NodeDrainStatus", .cmdlet = "DrainStatus"},
           one_of(kDrainStatus), "NodeDrainStatus"),
    {{.json = "instance_id", .wmi = "NodeInstanceID", .cmdlet = "NodeInstanceID"},
     kText,
     "A GUID that ends with the number of the node.",
     node_instance_id},
    {{.wmi = "Id"},
     kText,
     "The number of the node, as text.",
     [](const Object& node) -> Value { return std::to_string(node.node->id()); }},
    {{.json = "fault_domains", .cmdlet = "FaultDomain"},
     many(kText),
     "The site, rack and chassis that the node is in.",
     fault_domains_of},
    {{.json = "major_version", .wmi = "MajorVersion", .cmdlet = "MajorVersion"},
     kUint32,
     "The major version of the operating system.",
     [](const Object& node) -> Value { return windows_release(node.state()).major; }},
    {{.json = "minor_version", .wmi = "MinorVersion", .cmdlet = "MinorVersion"},
     kUint32,
     "The minor version of the operating system.",
     [](const Object& node) -> Value { return windows_release(node.state()).minor; }},
    {{.json = "build_number", .wmi = "BuildNumber", .cmdlet = "BuildNumber"},
     kUint32,
     "The build of the operating system.",
     [](const Object& node) -> Value { return windows_release(node.state()).build; }},
    {{.json = "highest_version", .metric = "highest_version"},
     kUint32,
     "The functional level of the cluster in the upper 16 bits, and the build in the lower 16.",
     own_node_version},
    {{.json = "windows_highest_version",
      .wmi = "NodeHighestVersion",
      .cmdlet = "NodeHighestVersion"},
     kUint32,
     "The functional level of the Windows release in the upper 16 bits, "
     "and its upgrade version in the lower 16.",
     windows_node_version},
    kClusterOfObject,
    stored({.wmi = "NodeDrainTarget"}, kText),
    stored({.json = "drain_target", .cmdlet = "DrainTarget"}, kUint32, "NodeDrainTarget"),
    {{.json = "lowest_version"}, kUint32, "The same as the highest version.", own_node_version},
    {{.json = "windows_lowest_version", .wmi = "NodeLowestVersion", .cmdlet = "NodeLowestVersion"},
     kUint32,
     "The same as `windows_highest_version`.",
     windows_node_version},
    {{.json = "booted"},
     or_null(kTime),
     "When the computer last booted or, if that is unknown, when the node last joined the cluster.",
     boot_time},
    constant({.json = "service_pack", .cmdlet = "CSDVersion"}, kText, ""),
    constant({.json = "needs_prevent_quorum", .cmdlet = "NeedsPreventQuorum"}, kUint32, "0"),
    constant({.json = "type", .cmdlet = "Type"}, kText, "Node"),
    constant({.json = "manufacturer", .cmdlet = "Manufacturer"}, kText, "failsim"),
    constant({.json = "model", .cmdlet = "Model"}, kText, "failsim node"),
    {{.json = "serial_number", .cmdlet = "SerialNumber"},
     kText,
     "A GUID that is derived from the name.",
     derived_id},
};

Result<pb::Request> pause_node(const Call& call) {
  constexpr std::uint32_t kForced = 2;
  const std::uint32_t type = call.number("DrainType");
  if (type > kForced) return Error{Code::kInvalidParameter, "DrainType has to be 0, 1 or 2.", ""};
  pb::Request request;
  pb::Request::PauseNode& pause = *request.mutable_pause_node();
  pause.set_node(call.object.node->id());
  pause.set_drain(type != 0);
  pause.set_force(type == kForced);
  pause.set_target(call.node("TargetNode"));
  return request;
}

Result<pb::Request> resume_node(const Call& call) {
  const std::uint32_t type = call.number("FailbackType");
  if (type > pb::FAILBACK_POLICY) {
    return Error{Code::kInvalidParameter, "FailbackType has to be 0, 1 or 2.", ""};
  }
  pb::Request request;
  request.mutable_resume_node()->set_node(call.object.node->id());
  request.mutable_resume_node()->set_failback(static_cast<pb::Failback>(type));
  return request;
}

constexpr Parameter kPauseParameters[] = {{"DrainType", kUint32},
                                          {"TargetNode", reference_to(kNode)}};
constexpr Parameter kResumeParameters[] = {{"FailbackType", kUint32}};
constexpr Method kNodeMethods[] = {
    {"Pause", kPauseParameters, "pauseNode", pause_node, when_accepted},
    {"Resume", kResumeParameters, "resumeNode", resume_node, when_accepted}};

constexpr Association kNodeAssociations[] = {
    {"MSCluster_ClusterToNode", "Dependent", "Antecedent", &kCluster, cluster_key}};

constexpr std::string_view kNodeColumns[] = {"name", "state", "site", "address"};
constexpr Metrics::Label kNodeLabels[] = {{"node", "name"}, {"site", "site"}};
constexpr std::string_view kNodeExported[] = {"DynamicWeight", "NodeDrainStatus", "NodeWeight",
                                              "StatusInformation", "State"};

Objects list_nodes(const Snapshot& snapshot) {
  Objects nodes;
  for (const auto& [id, row] : snapshot.state.nodes()) nodes.push_back(node_object(snapshot, *row));
  return nodes;
}

Result<Object> find_node(const Snapshot& snapshot, const std::string& name) {
  const pb::Node* row = snapshot.state.find_node(name);
  if (row == nullptr) return no_such_node(name);
  return node_object(snapshot, *row);
}

}  // namespace

Object node_object(const Snapshot& snapshot, const pb::Node& node) {
  return {.type = &kNode, .snapshot = &snapshot, .key = node.name(), .node = &node};
}

Value node_key(const ClusterState& state, NodeId node) {
  return node == kNoNode ? Value() : Value(state.names().node(node));
}

Value node_key(const Object& task, NodeId node) {
  return node == kNoNode ? Value() : Value(node_name_in_task(task.state(), node, task.task->id()));
}

Value name_of_node(const Object& object) {
  return object.node->name();
}

Value node_memory(const Object& object) {
  return object.node->memory_bytes();
}

Value node_site(const Object& object) {
  return object.state().names().site(object.state().layout().site_of(object.node->id()));
}

Value boot_time(const Object& object) {
  return null_if_zero(power_of(*object.snapshot, *object.node).booted_wall_ns);
}

Value node_address(const Object& object) {
  return address_in(object.snapshot->subnet, object.node->address());
}

const Class kNode = {
    .name = "node",
    .schema = "Node",
    .path = "/v1/nodes",
    .cmdlet = "ClusterNode",
    .help = "A node of the cluster.",
    .list = list_nodes,
    .find = find_node,
    .properties = kNodeProperties,
    .columns = kNodeColumns,
    .stored = ObjectKind::kNode,
    .needs_quorum = false,
    .wmi = {kMsCluster, "MSCluster_Node", kNameKey, kNodeMethods, kNodeAssociations},
    .metrics = {"failsim_node_", kNodeLabels},
    .exporter = {"windows_mscluster_node", kNameLabel, nullptr, kNodeExported},
    .comparison = {.derived = "state status_information incarnation memory_in_use_bytes vms drain "
                              "drain_status drain_target fault_domains needs_prevent_quorum"},
};

}  // namespace failsim::model
