#include "cluster/state/host_fit.h"

#include <algorithm>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/vm_hardware.h"

namespace failsim {
namespace {

// "/vm" reaches "/vm" and "/vm/web", and not "/vms".
bool reaches(std::string root, const std::string& path) {
  while (!root.empty() && root.back() == '/') root.pop_back();
  return path.starts_with(root) && (path.size() == root.size() || path[root.size()] == '/');
}

// Returns an empty name if the node has all of them.
std::string missing_switch(const HostNeeds& needs, const HostOffer& offer) {
  for (const std::string& name : needs.virtual_switches) {
    if (std::ranges::count(offer.virtual_switches.texts(), name) == 0) return name;
  }
  return "";
}

// Processor compatibility mode hides from the guest all features that some node could lack.
std::uint64_t needed_processor(const ClusterState& state, const std::string& vm) {
  constexpr std::uint64_t kBaseline = 1;
  const std::uint64_t level = state.property(ObjectKind::kVm, vm, "ProcessorProfile").number();
  if (level == kBaseline) return level;
  const pb::OnOff mode = hardware_row(state, vm).settings().options().migration_compatibility();
  return mode == pb::SETTING_ON ? kBaseline : level;
}

}  // namespace

bool has_processor(const HostNeeds& needs, const HostOffer& offer) {
  return needs.processor <= offer.processor;
}

Error no_processor(const HostNeeds& needs, const HostOffer& offer) {
  const std::string needed = std::to_string(needs.processor);
  return {Code::kInvalidState,
          "VM '" + needs.vm + "' needs the processor profile x86-64-v" + needed + " and " +
              offer.node + " has x86-64-v" + std::to_string(offer.processor) + ".",
          "Choose a node with the ProcessorProfile " + needed +
              ", or turn on processor compatibility mode while the VM is off."};
}

bool has_switch(const HostNeeds& needs, const HostOffer& offer) {
  return missing_switch(needs, offer).empty();
}

Error no_switch(const HostNeeds& needs, const HostOffer& offer) {
  return {Code::kInvalidState,
          "VM '" + needs.vm + "' is connected to the virtual switch '" +
              missing_switch(needs, offer) + "' and " + offer.node +
              (offer.virtual_switches.texts().empty()
                   ? " has none."
                   : " has only '" + to_text(offer.virtual_switches) + "'."),
          "Give " + offer.node + " a virtual switch of this name (VirtualSwitches)."};
}

bool has_configuration(const HostNeeds& needs, const HostOffer& offer) {
  return needs.configuration >= offer.oldest_configuration &&
         needs.configuration <= offer.newest_configuration;
}

Error no_configuration(const HostNeeds& needs, const HostOffer& offer) {
  const std::string needed = std::to_string(needs.configuration);
  return {Code::kInvalidState,
          "VM '" + needs.vm + "' has the configuration version " + needed + " and " + offer.node +
              " supports " + std::to_string(offer.oldest_configuration) + " to " +
              std::to_string(offer.newest_configuration) + ".",
          "Choose a node that supports version " + needed + "."};
}

bool has_storage(const HostNeeds& needs, const HostOffer& offer) {
  const std::vector<std::string>& roots = offer.storage_paths.texts();
  return needs.storage_path.empty() ||
         std::any_of(roots.begin(), roots.end(), [&needs](const std::string& root) {
           return reaches(root, needs.storage_path);
         });
}

Error no_storage(const HostNeeds& needs, const HostOffer& offer) {
  return {Code::kInvalidState,
          "VM '" + needs.vm + "' is stored in '" + needs.storage_path + "', which " + offer.node +
              " does not reach" +
              (offer.storage_paths.texts().empty()
                   ? "."
                   : ": it reaches '" + to_text(offer.storage_paths) + "'."),
          "Make the directory known to " + offer.node + " (StoragePaths)."};
}

Error insufficient_memory(const pb::Node& node, std::uint64_t free_bytes,
                          std::uint64_t needed_bytes) {
  return {Code::kNoSystemResources,
          node.name() + " has " + show_mebibytes(free_bytes) + " of memory free and the VM needs " +
              show_mebibytes(needed_bytes) + ".",
          "Choose another node, a smaller --memory, or stop a VM there."};
}

HostNeeds needs_of(const ClusterState& state, const std::string& vm) {
  const auto of_vm = [&](std::string_view property) {
    return state.property(ObjectKind::kVm, vm, property);
  };
  std::vector<std::string> switches;
  if (const Value first = of_vm("VirtualSwitch"); !first.text().empty())
    switches.push_back(first.text());
  for (const pb::Adapter& adapter : hardware_row(state, vm).settings().adapters()) {
    if (!adapter.options().switch_name().empty())
      switches.push_back(adapter.options().switch_name());
  }
  return {vm, needed_processor(state, vm), std::move(switches),
          of_vm("ConfigurationVersion").number(), of_vm("VmStoreRootPath").text()};
}

HostOffer offer_of(const ClusterState& state, const pb::Node& node) {
  const auto of_node = [&](std::string_view property) {
    return state.property(ObjectKind::kNode, node.name(), property);
  };
  return {node.name(),
          of_node("ProcessorProfile").number(),
          of_node("VirtualSwitches"),
          of_node("ConfigurationVersionMinimum").number(),
          of_node("ConfigurationVersionMaximum").number(),
          of_node("StoragePaths")};
}

}  // namespace failsim
