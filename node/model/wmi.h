// The object model as WMI: namespaces, instances, object paths, associations and queries.
//
// WS-Management and Get-CimInstance are both clients of these functions, through the HTTP API.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "node/model/method.h"
#include "node/model/model.h"
#include "node/model/wql.h"

namespace failsim::model {

inline constexpr std::string_view kPrivateProperties = "PrivateProperties";

// Returns the private properties of a resource with their names in WMI. `kind` is the kind of the
// object that stores them (Wmi::private_object).
using PrivateSpecs = std::vector<std::pair<std::string_view, const PropertySpec*>>;
PrivateSpecs private_specs(const Object& resource, ObjectKind kind);

struct Instance {
  std::string_view space;
  std::string_view class_name;
  Value path;  // Its kind is Kind::kPath.
  Fields properties;
};

struct QueryResult {
  std::vector<Instance> instances;
  std::vector<std::string> unknown_properties;  // The query names them; they count as null.
};

// Returns the namespace that is meant, with forward slashes. root/HyperVCluster/v2 is an alias for
// root/virtualization/v2, because both have the same classes.
std::string canonical_space(std::string_view space);
// Returns true for root/HyperVCluster/v2, in which every node shows the VMs of all nodes.
bool is_cluster_wide(std::string_view space);

// Returns the name of a class or association as it is declared, or an empty one if it is unknown.
// An empty `space` stands for every namespace.
std::string_view wmi_class_name(std::string_view space, std::string_view name);

// Returns true if the class or association describes only a computer, and so needs no quorum.
bool is_computer_class(std::string_view space, std::string_view name);

// Returns the WMI properties of a class: the declared ones, and then its other stored properties.
const std::vector<Property>& wmi_properties(const Class& type);
// These ignore letter case, and return null if there is no such member.
const Property* find_wmi_property(const Class& type, std::string_view name);
const Method* find_method(const Class& type, std::string_view name);
const Method* find_method(std::string_view class_name, std::string_view name);

// An empty `space` stands for every namespace. Returns kNotFound if the query names an unknown
// class, and kResourceNotFound if its source instance does not exist.
Result<QueryResult> run_query(const Snapshot& snapshot, std::string_view space, const Query& query);
// Returns the same errors as run_query.
Result<Object> resolve_path(const Snapshot& snapshot, std::string_view space,
                            const ObjectPath& path);

// Returns a reference to the object, for the output of a method.
Field path_field(std::string_view name, const Object& object);

}  // namespace failsim::model
