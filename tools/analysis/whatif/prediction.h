// Computes what happens to a cluster in each what-if case (cases.h). Each case starts from the
// current state.
#pragma once

#include <cstdint>
#include <memory>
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
    kDown,      // It served its clients, and is now off, paused or disconnected.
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
  // The group is down, but returns within an hour. Only the analysis of a single case sets this.
  bool returns_later = false;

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
  std::size_t already_down = 0;     // groups that should have run before the loss, and did not
  std::string refusal;              // This says why the cluster refuses the drain, if it does.
  // This is set if the case is survived now, but not once VM load balancing has moved VMs.
  std::shared_ptr<const Outcome> after_balancing;

  std::size_t count(GroupOutcome::Kind kind) const;
  // Groups that ran and do not.
  std::size_t down() const { return has_quorum ? count(GroupOutcome::Kind::kDown) : ran; }
  // Returns a measure by which two outcomes of one case can be compared. Less is better.
  std::size_t harm() const;
  // Returns true if every group runs again, and none is left on a drained node.
  bool is_survived() const { return harm() == 0; }
  bool stays_survived() const { return is_survived() && after_balancing == nullptr; }
};

struct Prediction {
  ClusterState state;  // when what was under way has ended
  Names names;
  std::vector<Outcome> outcomes;              // in the order of the cases
  std::vector<std::string> impairments = {};  // These sentences say what is wrong before any loss.
  // This is true if VM load balancing will move VMs, and some cases were not repeated after that.
  bool has_unchecked_cases = false;

  // Returns null if the same question was not asked about this cluster.
  const Outcome* outcome_like(const Case& one) const;
  // Returns true if the case has an outcome that also covers the time after VM load balancing.
  bool is_final_for(const Case& one) const;
};

// A cluster at rest, about which cases can be asked. A copy is cheap and can be changed separately.
class Forecast {
 public:
  // Operations that are under way end first, but repairs of Storage Spaces Direct do not. As on
  // Windows, a VM with a local file cannot leave its node.
  Forecast(const ClusterState& state, Names names,
           std::uint64_t link_bytes_per_second = kUsualLinkBytesPerSecond);
  // Asks about this very moment of a dry run. Migrations and repairs may be under way.
  Forecast(DryRun moment, Names names);

  const ClusterState& state() const { return cluster_.state(); }
  const DryRun& dry_run() const { return cluster_; }
  const Names& names() const { return names_; }

  // Applies a `--change` (alteration.h). After an error, the object must not be used any more.
  std::optional<Error> change(const std::string& typed);

  // Returns the cluster after its next round of VM load balancing, unless that moves nothing.
  std::optional<Forecast> balanced() const;

  // Leaves `ran`, `already_down` and `after_balancing` unset. `after`, if given, gets the state in
  // which the case ends.
  Outcome outcome_of(const Case& one, ClusterState* after = nullptr) const;
  // Calls outcome_of() for each case, in parallel.
  std::vector<Outcome> outcomes_now(const std::vector<Case>& cases) const;
  // Returns true if all cases are survived, both now and after VM load balancing.
  bool survives(const std::vector<Case>& cases) const;

  // An overview saves time by repeating only the single losses after VM load balancing.
  enum class Depth : std::uint8_t { kFull, kOverview };
  // Evaluates the cases in parallel on all processors.
  Prediction prediction(const std::vector<Case>& cases, Depth depth = Depth::kFull) const;

 private:
  // `dry_run` is a copy of the cluster, in which the case takes place.
  Outcome play(const Case& one, DryRun& dry_run) const;

  DryRun cluster_;
  Names names_;
};

}  // namespace failsim::whatif
