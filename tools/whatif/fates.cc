#include "tools/whatif/fates.h"

#include <algorithm>
#include <optional>
#include <set>

#include "cluster/failover/move.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/placement.h"
#include "cluster/state/planned_migration.h"
#include "cluster/state/volumes.h"

namespace failsim::whatif {
namespace {

using Exclusion = Candidate::Exclusion;

// Asks the placement of the state that the rehearsal has ended in.
class Explainer {
 public:
  Explainer(const ClusterState& state, const Names& names) : state_(state), names_(names) {}

  void why_not(const pb::Vm& group, Fate& fate);
  void wish_not_met(const pb::Vm& group, Fate& fate);

 private:
  std::vector<Candidate> candidates(const pb::Vm& group, std::uint64_t memory_bytes);
  void why_nowhere(const pb::Vm& group, Fate& fate);
  void why_not_there(const pb::Vm& group, NodeId target, Fate& fate) const;

  const ClusterState& state_;
  const Names& names_;
  std::optional<Placement> placement_;
};

void tell(Fate& fate, std::string_view rule, std::string reason) {
  fate.rule = rule;
  fate.reason = std::move(reason);
}

std::vector<Candidate> Explainer::candidates(const pb::Vm& group, std::uint64_t memory_bytes) {
  if (!placement_) placement_.emplace(state_);
  return placement_->candidates(group.name(), memory_bytes);
}

void Explainer::why_not(const pb::Vm& group, Fate& fate) {
  if (group.left_failed()) {
    tell(fate, "FailoverThreshold", "it has reached its failover limit");
  } else if (group.is_preempted()) {
    tell(fate, kRuleOfPreemption, "it is stopped to free memory for a VM of a higher priority");
  } else if (!group.only_group() && !is_usable(state_, volume_of(group))) {
    tell(fate, "volume", "no remaining node can reach " + volume_of(group));
  } else if (fate.kind == Fate::Kind::kDown && owner_lives(state_, group) &&
             !group.waits_for_room()) {
    tell(fate, "resources", "one of its resources does not come online");
  } else {
    why_nowhere(group, fate);
  }
}

// By the node that came closest: the exclusions are declared in the order in which they are tried.
void Explainer::why_nowhere(const pb::Vm& group, Fate& fate) {
  const std::uint64_t memory = group.config().memory_bytes();
  const std::vector<Candidate> all = candidates(group, memory);
  if (all.front().excluded == Exclusion::kNone) return why_not_there(group, all.front().node, fate);
  const Candidate& closest =
      *std::max_element(all.begin(), all.end(), [](const Candidate& one, const Candidate& other) {
        return std::pair(one.excluded, one.memory_free) <
               std::pair(other.excluded, other.memory_free);
      });
  const std::string& node = names_.nodes.at(closest.node);
  switch (closest.excluded) {
    case Exclusion::kNoRoom:
      return tell(fate, kRuleOfMemory,
                  "it needs " + show_size(memory) + "; of the eligible nodes, " + node +
                      " has the most free: " + show_size(closest.memory_free));
    case Exclusion::kKeptApart:
      return tell(fate, "AntiAffinityClassNames",
                  "every eligible node runs a group of the same anti-affinity class");
    case Exclusion::kUnfit:
      return tell(fate, closest.misfit, "no eligible node has its " + std::string(closest.misfit));
    case Exclusion::kNotPossible:
      return tell(fate, "PossibleOwners", "none of its possible owners is left");
    default:
      return tell(fate, "nodes", "every remaining node is Down or paused");
  }
}

// A node would do, and yet it is not there.
void Explainer::why_not_there(const pb::Vm& group, NodeId target, Fate& fate) const {
  if (fate.kind == Fate::Kind::kDown) {
    return tell(fate, "ProviderNames", "it still waits for groups that have to start before it");
  }
  if (group_locked(state_, group.name(), false)) {
    return tell(fate, "LockedFromMoving", "its group is locked");
  }
  const pb::Command move = move_of(group, *state_.node(target), usual_move(state_, group), "");
  const std::optional<Error> refused = migration_refused(state_, move.move().migrate());
  std::string reason = refused ? with_own_names(refused->message, names_) : "it is not moved";
  if (reason.ends_with('.')) reason.pop_back();
  tell(fate, "migration", reason);
}

void Explainer::wish_not_met(const pb::Vm& group, Fate& fate) {
  if (!state_.is_set(ObjectKind::kGroup, group.name(), "AntiAffinityClassNames")) return;
  if (state_.cluster_dword("ClusterEnforcedAntiAffinity") != 0) return;  // it is no mere wish
  for (const Candidate& node : candidates(group, 0)) {
    if (node.node != group.owner() || !node.is_near_others) continue;
    tell(fate, "AntiAffinityClassNames",
         "it shares " + names_.nodes.at(node.node) +
             " with a group of the same anti-affinity class");
  }
}

}  // namespace

std::vector<Fate> fates_of(const Rehearsal& before, const Rehearsal& after, NodeId drained,
                           const Names& names) {
  const ClusterState& state = after.state();
  std::map<std::string, Rehearsal::Trace> concerned = after.traces();
  if (drained != kNoNode) {
    for (const pb::Vm* group : state.groups_on(drained)) concerned.try_emplace(group->name());
  }
  Explainer explainer(state, names);
  std::vector<Fate> fates;
  for (const auto& [name, trace] : concerned) {
    const pb::Vm& was = *before.state().group(name);
    const pb::Vm& is = *state.group(name);
    Fate fate{Fate::Kind::kStaysOff, name, was.owner(), is.owner(), 0, "", ""};
    if (!runs(before.state(), was)) {
      if (fate.from == fate.to) continue;
    } else if (!runs(state, is) || is.owner() == drained) {
      fate.kind = runs(state, is) ? Fate::Kind::kStuck : Fate::Kind::kDown;
      explainer.why_not(is, fate);
    } else {
      const bool has_stopped = trace.runs_since > before.now();
      if (fate.from == fate.to && !has_stopped) continue;
      const bool is_planned =
          drained != kNoNode || (was.boot_id() == is.boot_id() && owner_lives(state, was));
      fate.kind = is_planned ? Fate::Kind::kMoves : Fate::Kind::kRestarts;
      fate.after = (is_planned ? trace.touched_at : trace.runs_since) - before.now();
      explainer.wish_not_met(is, fate);
    }
    fates.push_back(std::move(fate));
  }
  return fates;
}

}  // namespace failsim::whatif
