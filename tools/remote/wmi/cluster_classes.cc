// root/mscluster. Its methods return nothing, and fail by a fault.
#include <algorithm>

#include "cluster/base/units.h"
#include "cluster/property/utf16.h"
#include "tools/remote/text.h"
#include "tools/remote/wmi/classes.h"

namespace failsim::remote {
namespace {

constexpr std::string_view kMsCluster = "root/mscluster";
constexpr std::uint64_t kVirtualMachineGroup = 111;
constexpr std::uint64_t kUnknownGroup = 9999;
constexpr std::uint64_t kClusterAndClient = 3;
constexpr std::uint64_t kIgnoreResourceStatus = 1;  // a flag of moves

Property field(std::string name, const json::object& row, std::string_view key) {
  if (cli::is_null_in(row, key)) return {std::move(name)};
  return text_property(std::move(name), cli::plain_in(row, key));
}

Property state_property(const json::object& row) {
  return {"State", Property::Kind::kNumber, cli::plain_in(cli::object_in(row, "state"), "value")};
}

// With Name and State first.
Instance named(const json::object& row, const std::string& kind, const Properties& more) {
  Instance instance{{field("Name", row, "name"), state_property(row)}, row};
  instance.properties.insert(instance.properties.end(), more.begin(), more.end());
  if (!kind.empty()) instance.common_of = kind + "/" + cli::text_in(row, "name");
  return instance;
}

// ---- Instances ----------------------------------------------------------------------------------

std::vector<Instance> clusters(Access& access) {
  return {{{field("Name", access.one("/v1/status"), "cluster")}, {}, "cluster"}};
}

std::vector<Instance> nodes(Access& access) {
  std::vector<Instance> all;
  for (const json::object& row : access.all("nodes")) {
    all.push_back(named(row, "node", {field("Id", row, "id")}));
  }
  return all;
}

std::vector<Instance> groups(Access& access) {
  std::vector<Instance> all;
  for (const json::object& row : access.all("groups")) {
    const auto type = cli::flag_in(row, "has_vm") ? kVirtualMachineGroup : kUnknownGroup;
    all.push_back(named(row, "group",
                        {field("OwnerNode", row, "owner_node"), number_property("GroupType", type),
                         flag_property("IsCore", false)}));
  }
  return all;
}

bool is_vm(const json::object& resource) {
  return cli::text_in(resource, "type") == "Virtual Machine";
}

std::vector<Instance> resources(Access& access) {
  std::vector<Instance> all;
  for (const json::object& row : access.all("resources")) {
    all.push_back(named(row, "resource",
                        {field("Type", row, "type"), field("OwnerGroup", row, "group"),
                         field("OwnerNode", row, "owner_node")}));
    if (is_vm(row)) all.back().private_of = "vm/" + cli::text_in(row, "group");
  }
  return all;
}

std::vector<Instance> resource_types(Access&) {
  std::vector<Instance> all;
  for (const char* type :
       {"Generic Application", "Virtual Machine", "Virtual Machine Configuration"}) {
    all.push_back({{text_property("Name", type), text_property("DisplayName", type)}});
  }
  return all;
}

std::vector<Instance> networks(Access& access) {
  std::vector<Instance> all;
  for (const json::object& row : access.all("networks")) {
    all.push_back(named(row, "", {number_property("Role", kClusterAndClient)}));
  }
  return all;
}

std::vector<Instance> interfaces(Access& access) {
  std::vector<Instance> all;
  for (const json::object& network : access.all("networks")) {
    for (const json::value& one : cli::array_in(network, "interfaces")) {
      json::object row = one.as_object();
      row["name"] = cli::text_in(row, "node") + " - " + cli::text_in(network, "name");
      all.push_back(
          named(row, "", {field("Node", row, "node"), field("Network", network, "name")}));
    }
  }
  return all;
}

// An association: each part with the object that its property `by` names.
std::vector<Instance> pairs(Access& access, std::string_view whole, std::string_view part,
                            std::string_view by) {
  const WmiClass& parts = *find_class(kMsCluster, part);
  std::vector<Instance> all;
  for (const Instance& one : parts.instances(access)) {
    const Instance owner{{text_property("Name", text_of(one.properties, by))}};
    if (owner.properties.front().text.empty()) continue;
    all.push_back({{reference_to("GroupComponent", *find_class(kMsCluster, whole), owner),
                    reference_to("PartComponent", parts, one)}});
  }
  return all;
}

// ---- Methods ------------------------------------------------------------------------------------

// Waits for the end unless TimeOut is 0, as that asks.
Properties begin(const Call& call, const std::string& target, const json::object& body = {}) {
  const bool is_patient = text_of(call.input, "TimeOut").empty() || call.number("TimeOut") > 0;
  is_patient ? call.access.perform(target, body) : void(call.access.ask("POST", target, body));
  return {};
}

Properties on_group(const Call& call, const std::string& verb, const json::object& body = {}) {
  return begin(call, path_of("groups", call.name()) + "/" + verb, body);
}

Properties on_resource(const Call& call, const std::string& verb, const json::object& body = {}) {
  return begin(call, path_of("resources", call.name()) + "/" + verb, body);
}

Properties pause_node(const Call& call) {
  json::object body = {{"drain", call.number("DrainType") != 0}};
  if (!text_of(call.input, "TargetNode").empty()) body["to"] = call.required("TargetNode");
  call.access.ask("POST", path_of("nodes", call.name()) + "/pause", body);
  return {};
}

Properties resume_node(const Call& call) {
  constexpr const char* kFailback[] = {"never", "immediate", "policy"};
  const std::uint64_t type = call.number("FailbackType");
  if (type >= std::size(kFailback)) {
    cli::fail(Code::kInvalidParameter, "FailbackType has to be 0, 1 or 2.", "");
  }
  call.access.ask("POST", path_of("nodes", call.name()) + "/resume",
                  {{"failback", kFailback[type]}});
  return {};
}

Properties move_group(const Call& call) {
  json::object body = {{"ignore_locked", (call.number("Flags") & kIgnoreResourceStatus) != 0}};
  if (!text_of(call.input, "NodeName").empty()) body["to"] = call.required("NodeName");
  return on_group(call, "move", body);
}

Properties depend(const Call& call, bool removes) {
  return on_resource(call, "depend", {{"on", call.required("Resource")}, {"remove", removes}});
}

// They are those of its group, where none stands for all.
Properties change_owners(const Call& call, bool adds) {
  const std::string group = "group/" + cli::text_in(call.instance.row, "group");
  const std::string node =
      cli::text_in(call.access.one(path_of("nodes", call.required("NodeName"))), "name");
  std::vector<std::string> owners = list_in(
      cli::text_in(
          call.access.one("/v1/property?name=PossibleOwners&object=" + cli::percent_encoded(group)),
          "value"),
      kBetweenTexts);
  if (owners.empty()) {
    for (const json::object& row : call.access.all("nodes")) {
      owners.push_back(cli::text_in(row, "name"));
    }
  }
  std::erase(owners, node);
  if (adds) owners.push_back(node);
  if (owners.empty()) {
    cli::fail(Code::kNoPossibleOwner, node + " is its last possible owner.", "Add another first.");
  }
  std::string text;
  for (const std::string& owner : owners) text += text.empty() ? owner : kBetweenTexts + owner;
  write_property(call.access, group, "PossibleOwners", text);
  return {};
}

// InputBuffer, a byte at a time: the name of a node in UTF-16, with a NUL at its end.
std::string node_in_buffer(const Call& call) {
  std::string bytes;
  for (const Property& given : call.input) {
    if (!is_same_word(given.name, "InputBuffer") || given.text.empty()) continue;
    const auto byte = parse_count(given.text, 0, 255);
    if (!byte) cli::fail(byte.error());
    bytes += static_cast<char>(byte.value());
  }
  const auto text = utf8_of_utf16le(bytes);
  if (!text) cli::fail(text.error());
  return text.value().substr(0, text.value().find('\0'));
}

Properties control(const Call& call) {
  if (!is_vm(call.instance.row)) {
    cli::fail(Code::kInvalidParameter, "Only the resource of a VM takes control codes.", "");
  }
  const json::object answer =
      call.access
          .ask("POST", path_of("vms", cli::text_in(call.instance.row, "group")) + "/control",
               {{"code", call.required("ControlCode")}, {"to", node_in_buffer(call)}})
          .as_object();
  const auto code = static_cast<Code>(cli::enum_value_in(answer, "return_value"));
  if (code != Code::kOk && code != Code::kIoPending) {
    cli::fail(code, cli::text_in(answer, "message"), "");
  }
  return {number_property("OutputBufferSize", 0)};
}

constexpr Method kNodeMethods[] = {{"Pause", "DrainType, TargetNode", pause_node},
                                   {"Resume", "FailbackType", resume_node}};

constexpr Method kGroupMethods[] = {
    {"BringOnline", "TimeOut", [](const Call& call) { return on_group(call, "online"); }},
    {"TakeOffline", "TimeOut", [](const Call& call) { return on_group(call, "offline"); }},
    {"MoveToNewNode", "NodeName, TimeOut", move_group},
    {"MoveToNewNodeEx", "NodeName, Flags", move_group},
    {"MoveToNewNodeParams", "NodeName, Flags", move_group}};

constexpr Method kResourceMethods[] = {
    {"BringOnline", "TimeOut", [](const Call& call) { return on_resource(call, "online"); }},
    {"TakeOffline", "TimeOut", [](const Call& call) { return on_resource(call, "offline"); }},
    {"FailResource", "", [](const Call& call) { return on_resource(call, "fail"); }},
    {"AddDependency", "Resource", [](const Call& call) { return depend(call, false); }},
    {"RemoveDependency", "Resource", [](const Call& call) { return depend(call, true); }},
    {"AddPossibleOwner", "NodeName", [](const Call& call) { return change_owners(call, true); }},
    {"RemovePossibleOwner", "NodeName",
     [](const Call& call) { return change_owners(call, false); }},
    {"ExecuteResourceControl", "ControlCode, InputBuffer", control}};

constexpr std::string_view kPairKeys = "GroupComponent, PartComponent";

constexpr WmiClass kClusterClasses[] = {
    {kMsCluster, "MSCluster_Cluster", "Name", clusters},
    {kMsCluster, "MSCluster_Node", "Name", nodes, kNodeMethods},
    {kMsCluster, "MSCluster_ResourceGroup", "Name", groups, kGroupMethods},
    {kMsCluster, "MSCluster_Resource", "Name", resources, kResourceMethods},
    {kMsCluster, "MSCluster_ResourceType", "Name", resource_types},
    {kMsCluster, "MSCluster_Network", "Name", networks},
    {kMsCluster, "MSCluster_NetworkInterface", "Name", interfaces},
    {kMsCluster, "MSCluster_NodeToActiveGroup", kPairKeys,
     [](Access& access) {
       return pairs(access, "MSCluster_Node", "MSCluster_ResourceGroup", "OwnerNode");
     }},
    {kMsCluster, "MSCluster_NodeToActiveResource", kPairKeys,
     [](Access& access) {
       return pairs(access, "MSCluster_Node", "MSCluster_Resource", "OwnerNode");
     }},
    {kMsCluster, "MSCluster_ResourceGroupToResource", kPairKeys, [](Access& access) {
       return pairs(access, "MSCluster_ResourceGroup", "MSCluster_Resource", "OwnerGroup");
     }}};

}  // namespace

std::span<const WmiClass> cluster_classes() {
  return kClusterClasses;
}

}  // namespace failsim::remote
