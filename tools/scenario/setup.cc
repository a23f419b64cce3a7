#include "tools/scenario/setup.h"

namespace failsim::scenario {
namespace {

// The cluster places a VM before its properties are set, so the lists of owners are applied here.
std::string first_owner(const Vm& vm) {
  if (!vm.owner.empty()) return vm.owner;
  for (const std::string_view list : {"PreferredOwners", "PossibleOwners"}) {
    for (const VmProperty& property : vm.properties) {
      if (property.name != list || property.value.empty()) continue;
      return property.value.substr(0, property.value.find(';'));
    }
  }
  return "";
}

}  // namespace

std::map<std::string, std::string> creation_properties(const Topology& topology) {
  std::map<std::string, std::string> properties = topology.settings;
  if (!properties.contains("Profile")) properties.insert(kSettings.begin(), kSettings.end());
  return properties;
}

const PropertySpec* find_vm_property(std::string_view name) {
  const PropertySpec* of_vm = find(ObjectKind::kVm, name);
  return of_vm != nullptr ? of_vm : find(ObjectKind::kGroup, name);
}

pb::Request creation_request(const Vm& vm, const ClusterNames& names) {
  pb::Request request;
  pb::Request::CreateVm& create = *request.mutable_create_vm();
  create = vm.options;
  create.set_name(vm.name);
  *create.mutable_config() = vm.config;
  create.set_owner(names.find_node(first_owner(vm)));
  create.set_start(vm.start && vm.properties.empty());
  return request;
}

}  // namespace failsim::scenario
