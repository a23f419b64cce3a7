// The namespaces of WMI. Scripts list them to find out whether a computer is a cluster node or a
// Hyper-V host.
#include <set>

#include "node/model/classes.h"

namespace failsim::model {
namespace {

// Lists the namespaces directly below that of `kType`.
template <const Class& kType>
Objects list_namespaces(const Snapshot& snapshot) {
  const std::string parent = std::string(kType.wmi.space) + "/";
  std::set<std::string_view> names;
  for (const Class* type : classes()) {
    if (!type->wmi.space.starts_with(parent)) continue;
    const std::string_view below = type->wmi.space.substr(parent.size());
    names.insert(below.substr(0, below.find('/')));
  }
  return objects_named(kType, snapshot, std::vector<std::string>(names.begin(), names.end()));
}

constexpr Property kNamespaceProperties[] = {
    {{.wmi = "Name"}, kText, "The last part of the namespace's path, in lower case.", key_of}};

}  // namespace

const Class kRootNamespace = {
    .help = "A namespace below `root`.",
    .list = list_namespaces<kRootNamespace>,
    .properties = kNamespaceProperties,
    .wmi = {"root", "__NAMESPACE", kNameKey},
};

const Class kVirtualizationNamespace = {
    .help = "A namespace below `root/virtualization`.",
    .list = list_namespaces<kVirtualizationNamespace>,
    .properties = kNamespaceProperties,
    .wmi = {"root/virtualization", "__NAMESPACE", kNameKey},
};

}  // namespace failsim::model
