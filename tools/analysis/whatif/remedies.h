// Proposes changes against the causes for which a case is not survived. The proposals are guesses:
// advice.h applies them, repeats the analysis, and drops those that are not needed.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cluster/state/placement_filters.h"
#include "tools/analysis/whatif/prediction.h"

namespace failsim::whatif {

// What a remedy takes, from the cheapest to the most expensive.
enum class Means : std::uint8_t { kSettings, kMemory, kHost };

struct Remedy {
  std::string change;    // as `--change` takes it
  std::string sentence;  // for people
  Case culprit = {};     // the case for which it was proposed
  // These two are set only if the remedy is more memory for a node.
  std::string node = {};
  std::uint64_t more_bytes = 0;

  Means means() const {
    if (more_bytes != 0) return Means::kMemory;
    return change.starts_with("add node/") ? Means::kHost : Means::kSettings;
  }
};

// Returns the words of a `--change`, with the quotes that they need.
std::string change_of(const std::string& object, std::string_view key, const std::string& value);

Remedy more_memory(const std::string& node, std::uint64_t bytes, const Case& culprit);
// Memory is advised in multiples of this size, which is about 3 % of what the node has.
std::uint64_t memory_step(std::uint64_t node_bytes);

// One round of proposals, which are added to a list that has those of the earlier rounds.
class Proposals {
 public:
  // `cluster` is the result of `remedies`. No change in `refused` is proposed again. Each lack of
  // memory is multiplied by `generosity`, and is remedied by `capacity`: more memory or a host.
  Proposals(const Forecast& cluster, std::vector<Remedy>& remedies,
            const std::set<std::string>& refused, std::uint64_t generosity, Means capacity)
      : cluster_(cluster),
        remedies_(remedies),
        refused_(refused),
        generosity_(generosity),
        capacity_(capacity) {}

  // `after` is the state in which the case ends.
  void add_for(const Outcome& outcome, const ClusterState& after);
  bool has_added() const { return has_added_; }

 private:
  struct Option;

  void restore_quorum(const Case& one);
  void find_node_for(const GroupOutcome& affected, const Case& one, const ClusterState& after,
                     std::map<NodeId, std::uint64_t>& claimed);
  Option option_of(const planner::Demand& demand, const planner::Host& host,
                   std::uint64_t claimed_bytes);
  void grant_memory(const pb::Node& node, std::uint64_t bytes, const Case& one);
  bool add_node(const Case& one);
  bool propose(Remedy remedy, const Case& one);
  bool is_proposed(const std::string& change) const;
  Remedy* memory_remedy_of(NodeId node);

  const Forecast& cluster_;
  std::vector<Remedy>& remedies_;
  const std::set<std::string>& refused_;
  const std::uint64_t generosity_;
  const Means capacity_;
  std::map<NodeId, std::uint64_t> granted_;  // the memory that this round adds
  bool has_added_ = false;
  bool has_changed_votes_ = false;
};

}  // namespace failsim::whatif
