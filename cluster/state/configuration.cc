#include "cluster/state/configuration.h"

#include <algorithm>
#include <iterator>

#include "cluster/base/unicode.h"
#include "cluster/property/resource_types.h"

namespace failsim {

std::vector<std::string> configuration_names(const ClusterState& state, ObjectKind kind) {
  return state.objects_with(kind, "Name");
}

std::string configuration_called(const ClusterState& state, ObjectKind kind,
                                 const std::string& typed) {
  if (state.has(kind, typed)) return typed;
  const std::vector<std::string> names = configuration_names(state, kind);
  const auto found = std::ranges::find(names, folded(typed), folded);
  return found == names.end() ? typed : *found;
}

std::optional<std::string> switch_called(const ClusterState& state, const std::string& typed) {
  const std::size_t slash = typed.find('/');
  const pb::Node* node =
      slash == std::string::npos ? nullptr : state.find_node(typed.substr(0, slash));
  if (node == nullptr) return std::nullopt;
  const Value switches = state.property(ObjectKind::kNode, node->name(), "VirtualSwitches");
  const auto found = std::ranges::find(switches.texts(), folded(typed.substr(slash + 1)), folded);
  if (found == switches.texts().end()) return std::nullopt;
  return node->name() + "/" + *found;
}

std::vector<std::string> addable_resource_types(const ClusterState& state) {
  std::vector<std::string> types(std::begin(kAddableTypes), std::end(kAddableTypes));
  for (const std::string_view type : kRoleTypes) types.emplace_back(type);
  std::ranges::move(configuration_names(state, ObjectKind::kResourceType),
                    std::back_inserter(types));
  return types;
}

}  // namespace failsim
