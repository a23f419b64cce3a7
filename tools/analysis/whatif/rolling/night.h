// Plays a patch night in a dry run: one node after the other is drained, rebooted and resumed with
// failback. All times count from the beginning of the first drain.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/whatif/prediction.h"

namespace failsim::whatif {

struct NightPhase {
  enum class Kind : std::uint8_t { kDrain, kReboot, kFailback, kRepair };
  Kind kind = Kind::kDrain;
  Duration start = 0;
  Duration end = 0;
};

// The patching of one node. Its repair and its failback begin together.
struct NodePatch {
  std::string node;
  Duration start = 0;
  Duration end = 0;
  std::size_t groups = 0;  // that ran on the node before its drain
  std::vector<NightPhase> phases = {};
};

// A group that ran before the night stops. The blackout of a live migration counts only if the
// migration does not converge.
struct Interruption {
  std::string group;
  Duration start = 0;
  std::optional<Duration> end;  // It is empty if the group does not run again.
  std::string rule;             // a property or a short label
  std::string reason;
  bool has_restarted = false;  // The guest or the role lost its state.
};

// An interval in which the cluster would not survive one more failure.
struct Exposure {
  Case failure;
  std::size_t patch = 0;  // the position in Night::patches
  Duration start = 0;
  Duration end = 0;
  bool has_quorum = true;
  // This is false if the same failure stops the same groups before the night, too.
  bool is_new = true;
  std::vector<GroupOutcome> down = {};  // at the worst moment; empty without quorum
};

// Why the night ends early, or with a group that does not run.
struct NightFailure {
  std::string_view cause;  // "drain", "quorum", "volume", "repair" or "group"
  std::string sentence;
  std::vector<GroupOutcome> groups = {};
};

struct Night {
  std::string summary;    // This describes the cluster.
  std::size_t nodes = 0;  // including those that were not patched
  Duration total = 0;
  std::vector<NodePatch> patches;
  std::size_t live_migrations = 0;
  std::vector<Interruption> interruptions;  // by start
  std::vector<Exposure> exposures;          // by start
  std::optional<NightFailure> failure;      // It happens at the end of the last patch.
  std::vector<std::string> displaced;       // groups that end on another node than they began on
  // Each sentence names a group that ends beside one of its anti-affinity class without need.
  std::vector<std::string> crowded;
  ClusterState end_state;
};

// Returns the nodes that a night patches, in order. It leaves out those that are Down or paused.
std::vector<NodeId> nodes_to_patch(const Forecast& cluster);

// `kinds` are the kinds of further failures that are tried throughout the night.
Night play_night(const Forecast& cluster, Duration reboot_time, const std::vector<CaseKind>& kinds);

}  // namespace failsim::whatif
