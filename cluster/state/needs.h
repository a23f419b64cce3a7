// The dependency graph: what each kind of object needs, and what happens when that is lost.
//
// Each rule finds its edges in the replicated state, so the graph is never stored and cannot become
// stale. `whatif`, `explain group` and the dependency report list the edges. Placement and apply
// ask the same functions as the rules (vm_files.h, links.h, providers.h) for the one answer that
// they need. docs/reference/dependencies.md is generated from the table.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/state/cluster_state.h"

namespace failsim {

// The values are in the order of the table.
enum class NeedId : std::uint8_t {
  kHost,
  kVolume,
  kLocalFile,
  kAdapter,
  kAddress,
  kWitness,
  kCopies,
  kProvider,
  kOperation,
};

// One edge of the graph.
struct Need {
  NeedId rule;
  // The kind and the name of the needed object. A switch is named without its node.
  ObjectKind kind;
  std::string name;
  std::string purpose;  // The part of the group that needs it, such as "disk D:\a.vhdx".
  std::string problem;  // A clause that says why the need is not met. It is empty otherwise.

  bool is_met() const { return problem.empty(); }
};

struct NeedRule {
  NeedId id;
  // This is true if a running group serves no clients while the need is not met.
  bool interrupts;
  std::string_view label;  // the `rule` in JSON
  std::string_view object;
  std::string_view needs;
  std::string_view when_lost;
  void (*find)(const ClusterState& state, const pb::Vm& group, std::vector<Need>& found);
};

std::span<const NeedRule> need_rules();
inline const NeedRule& rule_of(NeedId id) {
  return need_rules()[static_cast<std::size_t>(id)];
}

// Returns everything that the group needs on its present owner node, in the order of the table.
std::vector<Need> needs_of_group(const ClusterState& state, const pb::Vm& group);
// Returns the first unmet need that interrupts the group. A volume that is only Paused counts as
// met, because it returns by itself.
std::optional<Need> interrupting_need(const ClusterState& state, const pb::Vm& group);

}  // namespace failsim
