// What the programs of all members know, so that a cluster can go from one release to the next node
// by node.
//
// A program knows the levels up to its own, which is the number of its store format. It proposes
// nothing beyond the level of the cluster, and applies each entry as a program of that level does.
// The leader raises the level when it has heard every member speak of a higher one. By then each
// store has the newer format, so no older program comes back with it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "cluster/base/error.h"
#include "cluster/base/unicode.h"
#include "cluster/property/property_table.h"
#include "cluster/property/resource_types.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/apply_version.h"
#include "cluster/state/cluster_state.h"
#include "cluster/vm/lifecycle.h"

namespace failsim {

inline constexpr std::uint32_t kProgramLevel = static_cast<std::uint32_t>(kNewestVersion) + 1;
// Of clusters and programs that name none. Still older programs are not heard at all.
inline constexpr std::uint32_t kUnnamedLevel = 5;

inline std::uint32_t functional_level(const ClusterState& state) {
  return std::max(kUnnamedLevel, state.cluster().functional_level());
}

inline ApplyVersion version_in_force(const ClusterState& state) {
  return static_cast<ApplyVersion>(functional_level(state) - 1);
}

inline bool needs_level_7(const pb::Request& request) {
  return request.body_case() >= pb::Request::kHangGuest;
}

inline bool needs_level_10(const pb::Request& request) {
  const pb::Request::CreateVm& create = request.create_vm();
  return request.body_case() >= pb::Request::kRenameVm || create.unclustered() ||
         create.hardware().ByteSizeLong() != 0 || request.delete_vm().disks() ||
         request.depend_resource().has_expression() ||
         request.set_quorum().witness() == pb::WITNESS_CLOUD;
}

inline bool needs_level_11(const pb::Request& request) {
  const std::string& type = request.add_resource().type();
  return request.body_case() >= pb::Request::kCreateObject ||
         request.set_vm().options().has_settings() ||
         request.add_adapter().options().has_settings() ||
         request.set_adapter().options().has_settings() ||
         !request.add_drive().settings().empty() || !request.set_drive().settings().empty() ||
         !request.create_disk().settings().empty() ||
         (!type.empty() && std::ranges::count(kRoleTypes, folded(type), folded) != 0);
}

inline bool needs_level_12(const pb::Request& request) {
  return request.body_case() >= pb::Request::kSetDisk || request.set_property().has_expected() ||
         request.delete_disk().force() || !request.set_vm().folder().empty() ||
         !request.create_vm().hardware().id().empty();
}

inline bool needs_level_13(const pb::Request& request) {
  return request.body_case() >= pb::Request::kReset || !request.create_vm().volume().empty() ||
         request.create_vm().undoable() || !request.set_vm().expected_settings().empty() ||
         !request.set_disk().expected_settings().empty();
}

// To be asked before a write is sent on: an older program would refuse what a newer one stores.
inline std::optional<Error> level_too_low(const ClusterState& state, std::string_view what,
                                          std::uint32_t level) {
  if (level <= functional_level(state)) return std::nullopt;
  return Error{Code::kInvalidState,
               std::string(what) + " needs ClusterFunctionalLevel " + std::to_string(level) +
                   ", which not every node supports yet.",
               "Start or evict the nodes that are Down, then: failsim upgrade"};
}

inline std::optional<Error> level_too_low(const ClusterState& state, const PropertySpec& property) {
  return level_too_low(state, property.name, property.level);
}

inline std::optional<Error> level_too_low(const ClusterState& state, const pb::Request& request) {
  const bool is_new_method =
      request.vm_method().method() >= static_cast<std::uint32_t>(VmMethod::kForceShutdown);
  const bool is_new_property = request.set_property().name() == "NextOfflineAction";
  const pb::Request::AddNode& added = request.add_node();
  const bool has_own_name =
      request.has_add_node() && ClusterNames().find_node(added.name()) == kNoNode;
  if (needs_level_13(request)) return level_too_low(state, "This request", 13);
  if (needs_level_12(request)) return level_too_low(state, "This request", 12);
  if (needs_level_11(request)) return level_too_low(state, "This request", 11);
  if (needs_level_10(request)) return level_too_low(state, "This request", 10);
  if (has_own_name || added.memory_bytes() != 0 || !added.site().empty()) {
    return level_too_low(state, "A node with its own name, memory or site", 9);
  }
  if (!request.add_resource().type().empty()) return level_too_low(state, "A resource type", 9);
  // Level 8 added an option, and the value 0 of one property.
  const bool turns_pruning_off =
      request.set_property().name() == "ClusSvcRegroupPruningTimeout" &&
      request.set_property().value() == encode_value(Value::dword(0)).take();
  if (request.pause_node().offline() || turns_pruning_off) {
    return level_too_low(state, "This request", 8);
  }
  const bool is_new = needs_level_7(request) || is_new_method || is_new_property;
  return level_too_low(state, "This request", is_new ? 7 : 0);
}

}  // namespace failsim
