// The object model: every class of object that a client can see, declared once.
//
// The HTTP API, the command line, WMI, the PowerShell modules, the metrics and scenario conditions
// all walk these declarations, so a new property is one row in one file of classes/. The model is a
// pure function of a Snapshot. It never changes the state: a method only builds a request for the
// Raft log. The cluster's own logic reads the rows directly and does not use the model.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/proto/message.pb.h"
#include "cluster/state/cluster_state.h"
#include "cluster/state/resource_view.h"
#include "node/model/value.h"

namespace failsim::diagnosis {
struct NodeView;
struct Problem;
}  // namespace failsim::diagnosis

namespace failsim::records {
struct Change;
struct Record;
struct RecordClass;
}  // namespace failsim::records

namespace failsim::model {

struct ComputerView;  // computer/computer_view.h
struct DiskEntry;     // classes/disk.cc
struct Method;        // method.h

// What the owner of each VM reports right now. The value is empty if the owner did not answer.
using LiveReports = std::map<std::string, std::optional<pb::PeerMessage::LiveReply>>;

// Everything that the model reads. What it refers to must outlive it and its objects.
struct Snapshot {
  const ClusterState& state;
  const LiveReports* live = nullptr;
  std::string subnet = {};  // see cluster/base/subnet.h
  // The node whose WMI is queried. With kNoNode, the VMs of all nodes are visible, and the host
  // classes describe the first node that is Up.
  NodeId computer = kNoNode;
  // The Unix time of the reader's clock. With 0, the time of the last log entry stands in for it.
  std::int64_t clock_ns = 0;
  // If it is null, the replicated state stands in for what the computers know.
  std::shared_ptr<ComputerView> computers = {};
  // This is the reading node if its role lease has ended, which `state` may not show yet.
  NodeId without_role_lease = kNoNode;
  // If it is null, the problems are only those that the replicated state shows.
  const diagnosis::NodeView* view = nullptr;

  std::int64_t now() const { return std::max(clock_ns, state.cluster().wall_ns()); }
  Duration policy_now() const { return state.policy_time() + (now() - state.cluster().wall_ns()); }
};

// One object in a snapshot: its key, and the rows that the getters of its class read.
struct Object {
  const ClusterState& state() const { return snapshot->state; }
  // Returns null if the owner of the VM was not asked, or did not answer.
  const pb::PeerMessage::LiveReply* live(const std::string& vm) const;

  const Class* type = nullptr;
  const Snapshot* snapshot = nullptr;
  std::string key = {};
  const pb::Node* node = nullptr;
  const pb::Vm* group = nullptr;
  const pb::Task* task = nullptr;
  const pb::MigrationRound* round = nullptr;
  const pb::StateRequest* request = nullptr;
  NetworkId network = 0;
  ResourceView resource = {};
  RowPtr<pb::Hardware> hardware = {};
  int part = 0;  // the position of a drive, an adapter or another part in `hardware`
  std::shared_ptr<const DiskEntry> disk = {};
  std::shared_ptr<const records::Record> record = {};
  std::shared_ptr<const diagnosis::Problem> problem = {};
};
using Objects = std::vector<Object>;
using Getter = Value (*)(const Object& object);
// Builds the request that gives a property the value with this text.
using Setter = Result<pb::Request> (*)(const Object& object, const std::string& text);

// The names of a property in each interface. An interface omits a property that has no name in it.
struct Names {
  std::string_view json = {};  // in the HTTP API, on the command line and in scenario conditions
  std::string_view wmi = {};
  std::string_view cmdlet = {};    // the member of the PowerShell object; needs a `json` name
  std::string_view metric = {};    // follows the prefix of the class's Metrics
  std::string_view scenario = {};  // a second, shorter name in scenario conditions
};

struct Property {
  Names names;
  Type type;
  std::string_view help;  // a sentence; if it is empty, the description of `stored` applies
  Getter get = nullptr;
  // A property of cluster/property/ that a write changes. Without `get`, reads use it too.
  std::string_view stored = {};
  // Without `get` and `stored`, failsim does not simulate the property, and this is its value.
  std::string_view constant = {};
  Setter set = nullptr;     // for a property that WMI can write and that is not `stored`
  bool is_passive = false;  // see classes/passive.h
  bool is_ticking = false;  // It changes with the clock or a running transfer, without a log entry.
};

constexpr Property ticking(Property property) {
  property.is_ticking = true;
  return property;
}
constexpr Property writable(Property property, Setter set) {
  property.set = set;
  return property;
}
constexpr Property stored(Names names, Type type, std::string_view property) {
  return {names, type, {}, nullptr, property};
}
// The stored property has the name of the PowerShell member, or else the WMI name.
constexpr Property stored(Names names, Type type) {
  return stored(names, type, names.cmdlet.empty() ? names.wmi : names.cmdlet);
}
constexpr Property constant(Names names, Type type, std::string_view value) {
  return {names, type, {}, nullptr, {}, value};
}

// A WMI association class. It has one instance for each key that `targets` returns.
struct Association {
  std::string_view name;
  std::string_view role;  // the role of the class that declares the association
  std::string_view target_role;
  const Class* target;
  Getter targets;  // returns one key, a list of keys, or null
};

struct Wmi {
  std::string_view space = {};  // "root/mscluster"
  std::string_view name = {};   // several classes of the model may share one
  std::span<const std::string_view> keys = {};
  std::span<const Method> methods = {};
  std::span<const Association> associations = {};
  // The object whose stored properties are the PrivateProperties, if there is one.
  std::optional<ObjectName> (*private_object)(const Object& object) = nullptr;
};

// Prometheus metrics with one sample for each object.
struct Metrics {
  struct Label {
    std::string_view name;
    std::string_view property;  // its JSON name
  };

  std::string_view prefix = {};  // "failsim_node_"
  std::span<const Label> labels = {};
  Objects (*list)(const Snapshot& snapshot) = nullptr;  // if not all objects are measured
  // For windows_exporter, which derives each metric's name from a WMI property.
  std::span<const std::string_view> wmi_properties = {};
};

// The VMs whose owners must be asked before the objects of a class are read.
enum class LiveData : std::uint8_t { kNone, kMigratingVms, kAllVms };

// What the fault sweep has to know about a class to compare two states. A property is a setting
// unless it is declared otherwise, so nothing that is added later goes unnoticed.
struct Comparison {
  std::string_view term = {};  // Messages use it instead of the name of the class.
  // These JSON names, separated by spaces, belong to properties that change without a request or
  // that follow from others.
  std::string_view derived = {};
  bool contains_data = false;  // Creating the object again does not undo its deletion.
  // This property has another value if the object is deleted and created again.
  std::string_view identity = {};
  // This names the VM, group or node with which the object is deleted, if there is one.
  Getter owner = nullptr;
  bool is_named_by_owner = false;  // Its name is unique only among the objects of its owner.
  // Returns true if the object is history, or only shows what other objects contain.
  bool (*is_derived)(const Object& object) = nullptr;
};
inline constexpr Comparison kNotCompared = {.is_derived = [](const Object&) { return true; }};

struct Class {
  std::string_view name = {};    // "group"; empty if the class is only embedded, or only in WMI
  std::string_view schema = {};  // its name in the OpenAPI document: "Group"
  std::string_view path = {};    // a route that lists it, besides /v1/objects: "/v1/groups"
  std::string_view cmdlet = {};  // the .NET type of its PowerShell objects: "ClusterGroup"
  std::string_view help = {};
  Objects (*list)(const Snapshot& snapshot) = nullptr;
  // Optional. It replaces the search of `list` with a faster one, or one with a better message.
  Result<Object> (*find)(const Snapshot& snapshot, const std::string& key) = nullptr;
  std::span<const Property> properties = {};
  std::span<const std::string_view> columns = {};  // the JSON names that a table shows
  std::optional<ObjectKind> stored = {};           // its properties in cluster/property/
  LiveData live = LiveData::kNone;
  bool needs_quorum = true;  // otherwise, a node without quorum answers from its own copy
  Wmi wmi = {};
  Metrics metrics = {};
  Metrics exporter = {};
  const records::RecordClass* record = nullptr;  // the declaration that the class is derived from
  Comparison comparison = {};
};

std::span<const Class* const> classes();
// These return null if there is no such class or property.
const Class* find_class(std::string_view name);
const Property* find_property(const Class& type, std::string_view json_name);

// Finds an object by its key, ignoring letter case.
Result<Object> find_object(const Class& type, const Snapshot& snapshot, const std::string& key);

Value read(const Property& property, const Object& object);
// Reads a property of `type` that is known to exist, from the rows of any object that has them.
Value read(const Class& type, std::string_view json_name, const Object& object);
// Returns the properties that have a JSON name.
Fields read_all(const Object& object);
std::string_view help_of(const Class& type, const Property& property);

// Returns the VMs whose owners must be asked: for all objects of the class, or for one.
std::vector<std::string> live_vms(LiveData data, const ClusterState& state);
std::vector<std::string> live_vms(const Object& object);

// The stored properties (cluster/property/) as seen through the model.
Type type_of(const PropertySpec& spec);
ObjectName stored_object(const Object& object);
// Unlike ClusterState::property, this includes the live part of MigrationProgress, and the
// properties that are views of records.
failsim::Value read_stored(const Snapshot& snapshot, const ObjectName& object,
                           const PropertySpec& spec);
// Converts a stored value to the type that a property declares.
Value convert(const failsim::Value& value, Type type);

}  // namespace failsim::model
