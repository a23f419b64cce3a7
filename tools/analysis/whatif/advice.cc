#include "tools/analysis/whatif/advice.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace failsim::whatif {
namespace {

constexpr std::uint64_t kMostRounds = 24;
constexpr std::size_t kMostMovesForCase = 32;
// A case or a change takes about as long as placing this many groups.
constexpr std::uint64_t kEffortOfStep = 5;

bool contains_case(const std::vector<Case>& cases, const Case& one) {
  return std::ranges::any_of(cases, [&one](const Case& other) { return other.is_like(one); });
}

// Returns true if the VMs cannot fit wherever they go. This spares the dry run of a lost site.
bool lacks_memory_in_total(const ClusterState& state, const Case& one) {
  if (one.nodes.size() < 2) return false;
  std::uint64_t capacity = 0;
  for (const auto& [id, node] : state.nodes()) {
    if (std::ranges::count(one.nodes, id) != 0) continue;
    capacity += node->memory_bytes() - reserved_on(state, *node);
  }
  std::uint64_t needed = 0;
  for (const auto& [name, vm] : state.vms()) {
    if (holds_memory(*vm) && runs(state, *vm)) needed += vm->config().memory_bytes();
  }
  return needed > capacity;
}

class Search {
 public:
  Search(const Forecast& cluster, const Goal& goal, std::uint64_t effort)
      : cluster_(cluster), goal_(goal), effort_(effort) {}

  Advice run();

 private:
  void try_moves();
  void add_remedies();
  void drop_remedies();
  void lower_memory();

  std::optional<Forecast> with(const std::vector<Remedy>& remedies, std::size_t* refused = nullptr);
  Outcome outcome_of(const Forecast& cluster, const Case& one, ClusterState* after = nullptr);
  // Returns a case that is neither excused nor survived. `suspect` is tried first.
  std::optional<Case> failure_with(const std::vector<Remedy>& remedies, const Case& suspect,
                                   const std::vector<Case>& excused);
  bool is_exhausted() const { return spent_ > effort_; }

  const Forecast& cluster_;
  const Goal& goal_;
  const std::uint64_t effort_;
  std::uint64_t spent_ = 0;
  Advice advice_;
};

Advice Search::run() {
  try_moves();
  add_remedies();
  if (advice_.is_abandoned) return {.remedies = {}, .unsolved = {}, .is_abandoned = true};
  drop_remedies();
  if (advice_.is_minimal) lower_memory();
  return std::move(advice_);
}

// Moves cost nothing, so they come first. A move is kept if it solves its case and spoils no other.
void Search::try_moves() {
  std::vector<Case> singles = goal_(cluster_);
  std::erase_if(singles, [](const Case& one) { return one.nodes.size() != 1; });
  std::vector<Case> failing = goal_(cluster_);
  std::erase_if(failing, [&](const Case& one) {
    return contains_case(singles, one) && outcome_of(cluster_, one).is_survived();
  });
  for (const Case& one : singles) {
    if (!contains_case(failing, one) || spent_ > effort_ / 4) continue;
    const Forecast cluster = with(advice_.remedies).value();
    std::vector<Remedy> moves = moves_for(cluster, outcome_of(cluster, one));
    moves.resize(std::min(moves.size(), kMostMovesForCase));
    std::vector<Case> others = failing;
    std::erase_if(others, [&one](const Case& other) { return other.is_like(one); });
    for (const Remedy& move : moves) {
      advice_.remedies.push_back(move);
      if (!failure_with(advice_.remedies, one, others)) {
        failing = others;
        break;
      }
      advice_.remedies.pop_back();
    }
  }
}

// The planner may fill new memory with other VMs than those that lacked it, so this takes rounds.
void Search::add_remedies() {
  const std::uint64_t most_for_round = std::max(effort_, kUsualEffort);
  std::set<std::string> refused;
  for (std::uint64_t round = 0; round <= kMostRounds; ++round) {
    std::size_t index = 0;
    std::optional<Forecast> cluster;
    while (!(cluster = with(advice_.remedies, &index))) {
      refused.insert(advice_.remedies[index].change);
      advice_.remedies.erase(advice_.remedies.begin() + static_cast<std::ptrdiff_t>(index));
    }
    Proposals proposals(*cluster, advice_.remedies, refused, 1 + round * round / 4);
    advice_.unsolved.clear();
    const std::uint64_t limit = std::min(spent_ + most_for_round, 5 * most_for_round);
    for (const Case& one : goal_(*cluster)) {
      advice_.is_abandoned = spent_ > limit;
      if (advice_.is_abandoned) return;
      ClusterState after;
      const Outcome outcome = outcome_of(*cluster, one, &after);
      if (outcome.is_survived()) continue;
      advice_.unsolved.push_back(one);
      if (round < kMostRounds) proposals.add_for(outcome, after);
    }
    if (!proposals.has_added()) return;
  }
}

// Dropping one remedy can make another one unnecessary, so this ends with a pass that drops none.
void Search::drop_remedies() {
  std::vector<Remedy>& remedies = advice_.remedies;
  for (std::size_t size = remedies.size() + 1; remedies.size() < size;) {
    size = remedies.size();
    for (const bool of_memory : {true, false}) {
      for (std::size_t i = remedies.size(); i-- > 0;) {
        if (of_memory != (remedies[i].more_bytes != 0)) continue;
        advice_.is_minimal = !is_exhausted();
        if (!advice_.is_minimal) return;
        std::vector<Remedy> others = remedies;
        others.erase(others.begin() + static_cast<std::ptrdiff_t>(i));
        if (const auto failure = failure_with(others, remedies[i].culprit, advice_.unsolved)) {
          remedies[i].culprit = *failure;
        } else {
          remedies = std::move(others);
        }
      }
    }
  }
}

// Bisects each amount of memory. If the effort runs out, the advice stays as it was: lower amounts
// could make a remedy unnecessary, and that could no longer be checked.
void Search::lower_memory() {
  const Advice minimal = advice_;
  bool has_lowered = false;
  for (Remedy& remedy : advice_.remedies) {
    if (remedy.more_bytes == 0) continue;
    const Result<NodeId> node = cluster_.names().node_called(remedy.node);
    const std::uint64_t step =
        node ? memory_step(cluster_.state().node(node.value())->memory_bytes()) : remedy.more_bytes;
    std::uint64_t too_few = 0;
    std::uint64_t enough = remedy.more_bytes / step;
    // Most amounts are right or nearly right, so the first try is one step less.
    for (std::uint64_t steps = enough - 1; steps > too_few && spent_ < effort_ / 4 * 3;
         steps = (too_few + enough) / 2) {
      remedy = more_memory(remedy.node, steps * step, remedy.culprit);
      const auto failure = failure_with(advice_.remedies, remedy.culprit, advice_.unsolved);
      (failure ? too_few : enough) = steps;
      has_lowered = has_lowered || !failure;
      remedy = more_memory(remedy.node, enough * step, failure.value_or(remedy.culprit));
    }
  }
  if (has_lowered) drop_remedies();
  if (!advice_.is_minimal) advice_ = minimal;
}

std::optional<Forecast> Search::with(const std::vector<Remedy>& remedies, std::size_t* refused) {
  std::optional<Forecast> cluster = cluster_;
  for (std::size_t i = 0; i < remedies.size(); ++i) {
    spent_ += kEffortOfStep;
    if (!cluster->change(remedies[i].change)) continue;
    if (refused != nullptr) *refused = i;
    return std::nullopt;
  }
  return cluster;
}

Outcome Search::outcome_of(const Forecast& cluster, const Case& one, ClusterState* after) {
  Outcome outcome = cluster.outcome_of(one, after);
  // Placing a group costs more when there are more groups that wait.
  spent_ += kEffortOfStep + outcome.groups.size() * (1 + outcome.groups.size() / 1000);
  return outcome;
}

std::optional<Case> Search::failure_with(const std::vector<Remedy>& remedies, const Case& suspect,
                                         const std::vector<Case>& excused) {
  const std::optional<Forecast> cluster = with(remedies);
  if (!cluster) return suspect;
  std::vector<Case> cases = goal_(*cluster);
  std::erase_if(cases, [&excused](const Case& one) { return contains_case(excused, one); });
  std::ranges::stable_partition(cases,
                                [&suspect](const Case& one) { return one.is_like(suspect); });
  for (const Case& one : cases) {
    if (lacks_memory_in_total(cluster->state(), one)) return one;
    if (!outcome_of(*cluster, one).is_survived()) return one;
  }
  return std::nullopt;
}

}  // namespace

Advice advise(const Forecast& cluster, const Goal& goal, std::uint64_t effort) {
  return Search(cluster, goal, effort).run();
}

}  // namespace failsim::whatif
