// Computes what happens to a cluster in each what-if case (cases.h). Each case starts from the
// current state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cluster/state/cluster_state.h"
#include "tools/analysis/whatif/cases.h"
#include "tools/backend/cluster_file/dry_run.h"
#include "tools/backend/cluster_file/names.h"

namespace failsim::whatif {

// The result for one group that the case affects.
struct GroupOutcome {
  enum class Kind : std::uint8_t {
    kRestarts,  // its node is lost, or it made room for another: it starts anew
    kMoves,     // as its DefaultMoveType says
    kStaysOff,  // as it was, on another node
    kDown,      // it ran, and does not any more
    kStuck,     // on the node that is drained
  };
  Kind kind = Kind::kRestarts;
  std::string group;
  NodeId from = kNoNode;
  NodeId to = kNoNode;
  Duration after = 0;  // until it runs there
  // `rule` is the property, or "memory", that keeps the group from running; for a running group,
  // the preference that is violated. `reason` explains it in words.
  std::string rule;
  std::string reason;

  bool operator==(const GroupOutcome&) const = default;
};

struct Outcome {
  Case of;
  std::size_t votes = 0;  // before
  std::size_t votes_left = 0;
  bool has_quorum = false;
  std::size_t ran = 0;  // groups, before
  std::vector<GroupOutcome>
      groups;  // They are sorted by name. There are none if quorum is lost at once.
  std::uint64_t spare_bytes = 0;    // of the nodes that take VMs
  std::uint64_t lacking_bytes = 0;  // of the VMs that found no room
  Duration recovery = 0;            // until the last of those runs that will

  std::size_t count(GroupOutcome::Kind kind) const;
  // Groups that ran and do not.
  std::size_t down() const { return has_quorum ? count(GroupOutcome::Kind::kDown) : ran; }
  // Returns true if every group runs again, and none is left on a drained node.
  bool is_survived() const {
    return has_quorum && count(GroupOutcome::Kind::kDown) + count(GroupOutcome::Kind::kStuck) == 0;
  }
};

struct Prediction {
  ClusterState state;  // when what was under way has ended
  Names names;
  std::vector<Outcome> outcomes;  // in the order of the cases

  // Returns null if the same question was not asked about this cluster.
  const Outcome* outcome_like(const Case& one) const;
};

// A cluster at rest, about which cases can be asked. A copy is cheap and can be changed separately.
class Forecast {
 public:
  Forecast(const ClusterState& state, Names names,
           std::uint64_t link_bytes_per_second = kUsualLinkBytesPerSecond);

  const ClusterState& state() const { return cluster_.state(); }
  const Names& names() const { return names_; }

  // Applies a `--change` (alteration.h). After an error, the object must not be used any more.
  std::optional<Error> change(const std::string& typed);

  // Leaves `ran` at 0. `after`, if given, gets the state in which the case ends.
  Outcome outcome_of(const Case& one, ClusterState* after = nullptr) const;
  // Evaluates the cases in parallel on all processors.
  Prediction prediction(const std::vector<Case>& cases) const;

 private:
  DryRun cluster_;
  Names names_;
};

inline Prediction look_ahead(const ClusterState& state, const Names& names,
                             const std::vector<Case>& cases) {
  return Forecast(state, names).prediction(cases);
}

}  // namespace failsim::whatif
