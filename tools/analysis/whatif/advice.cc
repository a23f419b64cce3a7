#include "tools/analysis/whatif/advice.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "cluster/state/group_rules.h"
#include "cluster/state/storage_spaces.h"
#include "tools/analysis/whatif/moves.h"

namespace failsim::whatif {
namespace {

constexpr std::uint64_t kMostRounds = 24;
constexpr std::size_t kMostMoves = 32;
constexpr std::uint64_t kMostNewHosts = 4;
// A case or a change takes about as long as placing this many groups.
constexpr std::uint64_t kEffortOfStep = 5;

// Returns by how much the running VMs exceed all the memory that the case leaves.
std::uint64_t total_lack(const ClusterState& state, const Case& one) {
  std::uint64_t capacity = 0;
  for (const auto& [id, node] : state.nodes()) {
    if (!one.removes(id)) capacity += node->memory_bytes() - reserved_on(state, *node);
  }
  std::uint64_t needed = 0;
  for (const auto& [name, vm] : state.vms()) {
    if (holds_memory(*vm)) needed += vm->config().memory_bytes();
  }
  return needed - std::min(needed, capacity);
}

bool loses_all_possible_owners(const ClusterState& state, const Case& one) {
  const auto is_lost = [&one](NodeId node) { return one.removes(node); };
  return std::ranges::any_of(state.groups_with("PossibleOwners"), [&](const std::string& name) {
    const pb::Vm& group = *state.group(name);
    if (group.is_core() || !is_lost(group.owner())) return false;
    const std::vector<NodeId> owners =
        nodes_in(state, state.property(ObjectKind::kGroup, name, "PossibleOwners"));
    return !owners.empty() && std::ranges::all_of(owners, is_lost) && runs(state, group);
  });
}

// Such a case stops the groups that depend on the network, and no remedy changes that.
bool spares_heartbeats(const Case& one) {
  return one.kind == CaseKind::kNetwork && one.nodes.empty();
}

// The harm that remains in each case for which no remedy suffices. Advice must not exceed it.
class Unsolved {
 public:
  void add(const Outcome& outcome) {
    std::size_t& harm = harms_[{outcome.of.kind, outcome.of.of}];
    if (harm == 0) cases_.push_back(outcome.of);
    harm = std::max(harm, outcome.harm());
  }
  std::size_t harm_in(const Case& one) const {
    const auto found = harms_.find({one.kind, one.of});
    return found == harms_.end() ? 0 : found->second;
  }
  bool is_within(const Unsolved& other) const {
    return std::ranges::all_of(cases_,
                               [&](const Case& one) { return harm_in(one) <= other.harm_in(one); });
  }
  const std::vector<Case>& cases() const { return cases_; }

 private:
  std::vector<Case> cases_;
  std::map<std::pair<CaseKind, std::vector<std::string>>, std::size_t> harms_;
};

// Searches for one choice. VM load balancing is slow to compute and seldom matters, so the search
// includes it only after it has spoiled a result.
class Search {
 public:
  Search(const Forecast& cluster, const Goal& goal, std::uint64_t effort, std::vector<Remedy> start)
      : cluster_(cluster), goal_(goal), effort_(effort), choice_{std::move(start)} {}

  // Returns nothing if the effort runs out before there is a result.
  std::optional<Choice> with_memory();
  // These return nothing unless they achieve as much as the search that has left `unsolved`.
  std::optional<Choice> with_moves(const Unsolved& unsolved);
  std::optional<Choice> with_hosts(const Unsolved& unsolved);

  const Unsolved& unsolved() const { return unsolved_; }
  // Returns the effort for a search that builds on this one.
  std::uint64_t further_effort() const { return least_further_effort_ + spent_ / 8; }

 private:
  bool add_remedies(Means capacity);
  Forecast without_refused_remedies();
  bool add_series_of_moves(Forecast cluster);
  bool add_single_moves(Forecast cluster);
  void drop_remedies();
  void lower_memory();
  // If this returns true, all later checks include VM load balancing.
  bool is_undone_by_balancer();

  std::optional<Forecast> with(const std::vector<Remedy>& remedies, std::size_t* refused = nullptr);
  std::optional<Forecast> balanced(const Forecast& cluster);
  Outcome outcome_of(const Forecast& cluster, const Case& one, ClusterState* after = nullptr);
  bool fails(const Forecast& cluster, const Case& one);
  // These return a case that ends worse than is tolerated. `suspect` is tried first.
  std::optional<Case> failure_in(const Forecast& cluster, const Case& suspect);
  std::optional<Case> failure_with(const std::vector<Remedy>& remedies, const Case& suspect);
  bool is_exhausted() const { return spent_ > effort_; }

  const Forecast& cluster_;
  const Goal& goal_;
  std::uint64_t effort_;
  const std::uint64_t least_further_effort_ = effort_ / 100;
  std::uint64_t spent_ = 0;
  Choice choice_;
  Unsolved unsolved_;
  std::set<std::string> refused_;
  std::vector<Case> suspects_;  // These cases have failed before. The latest is last.
  bool includes_balancer_ = false;
};

std::optional<Choice> Search::with_memory() {
  if (!add_remedies(Means::kMemory)) return std::nullopt;
  drop_remedies();
  if (choice_.is_minimal) lower_memory();
  if (!is_undone_by_balancer()) return choice_;
  // Most remedies have been checked by now, so the second pass gets less effort.
  const std::uint64_t limit = std::min(effort_, spent_ + further_effort());
  if (!add_remedies(Means::kMemory)) return std::nullopt;
  effort_ = limit;
  drop_remedies();
  return choice_;
}

std::optional<Choice> Search::with_moves(const Unsolved& unsolved) {
  unsolved_ = unsolved;
  const Forecast start = without_refused_remedies();
  const std::size_t settings = choice_.remedies.size();
  if (!add_series_of_moves(start)) {
    choice_.remedies.resize(settings);
    if (!add_single_moves(start)) return std::nullopt;
  }
  drop_remedies();
  if (is_undone_by_balancer()) {
    choice_.remedies.insert(choice_.remedies.begin(),
                            {"cluster AutoBalancerMode 0",
                             "Turn off VM load balancing, which would fill the free memory."});
  }
  return choice_;
}

std::optional<Choice> Search::with_hosts(const Unsolved& unsolved) {
  do {
    if (!add_remedies(Means::kHost) || !unsolved_.is_within(unsolved)) return std::nullopt;
    drop_remedies();
  } while (!includes_balancer_ && is_undone_by_balancer());
  return choice_;
}

// The planner may fill new memory with other VMs than those that lacked it, so this takes rounds.
// Returns false if the effort runs out.
bool Search::add_remedies(Means capacity) {
  const std::uint64_t most_for_round = std::max(effort_, kUsualEffort);
  const std::uint64_t rounds = capacity == Means::kHost ? 2 * kMostNewHosts : kMostRounds;
  for (std::uint64_t round = 0;; ++round) {
    if (capacity == Means::kHost)
      std::ranges::stable_sort(choice_.remedies, std::greater(), &Remedy::means);
    const Forecast cluster = without_refused_remedies();
    Proposals proposals(cluster, choice_.remedies, refused_, 1 + round * round / 4, capacity);
    const Unsolved earlier = std::exchange(unsolved_, {});
    const auto examine = [&](const Forecast& moment) {
      const std::uint64_t limit = std::min(spent_ + most_for_round, 5 * most_for_round);
      // The cases that were survived are repeated only when the others need nothing more.
      const auto has_failed = [&](const Case& one) {
        return earlier.harm_in(one) != 0 && one.kind != CaseKind::kNetwork;
      };
      std::vector<Case> cases = goal_(moment);
      const auto others = std::ranges::stable_partition(cases, has_failed);
      for (const Case& one : cases) {
        if (&one == others.data() && proposals.has_added()) break;
        if (spent_ > limit) return false;
        ClusterState after;
        const Outcome outcome = outcome_of(moment, one, &after);
        if (outcome.is_survived()) continue;
        unsolved_.add(outcome);
        if (round < rounds) proposals.add_for(outcome, after);
        // A new host changes every other case.
        if (capacity == Means::kHost && proposals.has_added() &&
            choice_.remedies.back().means() == Means::kHost)
          break;
      }
      return true;
    };
    if (!examine(cluster)) return false;
    if (includes_balancer_ && !proposals.has_added()) {
      if (const auto later = balanced(cluster); later && !examine(*later)) return false;
    }
    if (!proposals.has_added()) return true;
  }
}

Forecast Search::without_refused_remedies() {
  for (std::size_t index = 0;;) {
    if (std::optional<Forecast> cluster = with(choice_.remedies, &index))
      return std::move(*cluster);
    refused_.insert(choice_.remedies[index].change);
    choice_.remedies.erase(choice_.remedies.begin() + static_cast<std::ptrdiff_t>(index));
  }
}

bool Search::add_series_of_moves(Forecast cluster) {
  std::optional<Case> failure = Case();
  for (std::size_t moves = 0; moves <= kMostMoves && !is_exhausted(); ++moves) {
    failure = failure_in(cluster, *failure);
    if (!failure) return true;
    ClusterState after;
    const Outcome outcome = outcome_of(cluster, *failure, &after);
    std::optional<Remedy> move = next_move_for(cluster, outcome, after, choice_.remedies);
    if (!move || cluster.change(move->change)) return false;
    choice_.remedies.push_back(std::move(*move));
  }
  return false;
}

// A move is kept if it solves its case and spoils no earlier case.
bool Search::add_single_moves(Forecast cluster) {
  std::vector<Case> checked;
  for (const Case& one : goal_(cluster)) {
    checked.insert(checked.begin(), one);
    const Outcome outcome = outcome_of(cluster, one);
    if (outcome.harm() <= unsolved_.harm_in(one)) continue;
    std::vector<Remedy> moves = single_moves_for(cluster, outcome);
    moves.resize(std::min(moves.size(), kMostMoves));
    const auto found = std::ranges::find_if(moves, [&](const Remedy& move) {
      Forecast moved = cluster;
      return !is_exhausted() && !moved.change(move.change) &&
             std::ranges::none_of(checked, [&](const Case& other) { return fails(moved, other); });
    });
    if (found == moves.end() || cluster.change(found->change)) return false;
    choice_.remedies.push_back(*found);
  }
  return true;
}

// Dropping one remedy can make another one unnecessary, so this ends with a pass that drops none.
void Search::drop_remedies() {
  std::vector<Remedy>& remedies = choice_.remedies;
  for (std::size_t size = remedies.size() + 1; remedies.size() < size;) {
    size = remedies.size();
    for (const bool is_bought : {true, false}) {
      for (std::size_t i = remedies.size(); i-- > 0;) {
        if (is_bought != (remedies[i].means() != Means::kSettings)) continue;
        choice_.is_minimal = !is_exhausted();
        if (!choice_.is_minimal) return;
        std::vector<Remedy> others = remedies;
        others.erase(others.begin() + static_cast<std::ptrdiff_t>(i));
        if (const auto failure = failure_with(others, remedies[i].culprit)) {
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
  const Choice minimal = choice_;
  bool has_lowered = false;
  for (Remedy& remedy : choice_.remedies) {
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
      const auto failure = failure_with(choice_.remedies, remedy.culprit);
      (failure ? too_few : enough) = steps;
      has_lowered = has_lowered || !failure;
      remedy = more_memory(remedy.node, enough * step, failure.value_or(remedy.culprit));
    }
  }
  if (has_lowered) drop_remedies();
  if (!choice_.is_minimal) choice_ = minimal;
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

bool Search::is_undone_by_balancer() {
  const std::optional<Forecast> later = balanced(with(choice_.remedies).value());
  includes_balancer_ = later && failure_in(*later, {});
  return includes_balancer_;
}

std::optional<Forecast> Search::balanced(const Forecast& cluster) {
  std::optional<Forecast> later = cluster.balanced();
  if (later) spent_ += later->dry_run().applied() - cluster.dry_run().applied();
  return later;
}

bool Search::fails(const Forecast& cluster, const Case& one) {
  const std::size_t tolerated = unsolved_.harm_in(one);
  if (tolerated != 0 && spares_heartbeats(one)) return false;
  // These two checks spare most dry runs of a lost site.
  if (tolerated == 0 && (loses_all_possible_owners(cluster.state(), one) ||
                         (one.nodes.size() > 1 && total_lack(cluster.state(), one) != 0))) {
    return true;
  }
  return outcome_of(cluster, one).harm() > tolerated;
}

std::optional<Case> Search::failure_in(const Forecast& cluster, const Case& suspect) {
  std::vector<Case> cases = goal_(cluster);
  const auto try_first = [&cases](const Case& first) {
    const auto found =
        std::ranges::find_if(cases, [&first](const Case& one) { return one.is_like(first); });
    if (found != cases.end()) std::rotate(cases.begin(), found, found + 1);
  };
  std::ranges::for_each(suspects_, try_first);
  try_first(suspect);
  for (const Case& one : cases) {
    if (!fails(cluster, one)) continue;
    std::erase_if(suspects_, [&one](const Case& other) { return other.is_like(one); });
    return suspects_.emplace_back(one);
  }
  return std::nullopt;
}

std::optional<Case> Search::failure_with(const std::vector<Remedy>& remedies, const Case& suspect) {
  const std::optional<Forecast> cluster = with(remedies);
  if (!cluster) return suspect;
  if (std::optional<Case> failure = failure_in(*cluster, suspect)) return failure;
  const std::optional<Forecast> later = includes_balancer_ ? balanced(*cluster) : std::nullopt;
  return later ? failure_in(*later, suspect) : std::nullopt;
}

// Returns the least number of further hosts whose memory could replace the memory of this choice.
std::uint64_t hosts_needed(const ClusterState& state, const Choice& choice,
                           const Unsolved& unsolved) {
  std::uint64_t largest = 1;
  for (const auto& [id, node] : state.nodes()) largest = std::max(largest, node->memory_bytes());
  std::uint64_t hosts = 0;
  std::map<std::string, std::uint64_t> by_site;
  for (const Remedy& remedy : choice.remedies) {
    if (remedy.means() != Means::kMemory || unsolved.harm_in(remedy.culprit) != 0) continue;
    const std::uint64_t needed = (total_lack(state, remedy.culprit) + largest - 1) / largest;
    hosts = std::max(hosts, needed);
    if (remedy.culprit.kind == CaseKind::kSite) by_site[remedy.culprit.of.front()] = needed;
  }
  // Each of two sites needs hosts of its own for the loss of the other.
  if (state.layout().sites != 2 || by_site.size() != 2) return hosts;
  return std::max(hosts, by_site.begin()->second + by_site.rbegin()->second);
}

// Returns the advice if the prediction shows that there is nothing to search for.
std::optional<Advice> evident_advice(const Forecast& cluster, std::vector<Case> cases,
                                     const Prediction& known) {
  Advice advice;
  for (const Case& one : cases) {
    const Outcome* outcome = known.outcome_like(one);
    if (outcome == nullptr || outcome->stays_survived()) continue;
    if (!spares_heartbeats(one)) return std::nullopt;
    advice.unsolved.push_back(one);
  }
  std::erase_if(cases, [&known](const Case& one) { return known.is_final_for(one); });
  return cases.empty() || cluster.survives(cases) ? std::optional(advice) : std::nullopt;
}

}  // namespace

Means Choice::means() const {
  Means most = Means::kSettings;
  for (const Remedy& remedy : remedies) most = std::max(most, remedy.means());
  return most;
}

Advice advise(const Forecast& cluster, const Goal& goal, std::uint64_t effort,
              const Prediction* known) {
  if (known != nullptr) {
    if (auto advice = evident_advice(cluster, goal(cluster), *known)) return *advice;
  }
  // Every change waits for the repairs, and would otherwise look like a remedy.
  DryRun repaired = cluster.dry_run();
  Advice advice;
  advice.awaits_repairs = repairs_end_at(cluster.state()).has_value();
  if (advice.awaits_repairs) repaired.settle();
  const Forecast start(std::move(repaired), cluster.names());

  Search search(start, goal, effort, {});
  const std::optional<Choice> with_memory = search.with_memory();
  advice.is_abandoned = !with_memory;
  if (advice.is_abandoned) return advice;
  const Unsolved& unsolved = search.unsolved();
  advice.unsolved = unsolved.cases();
  const auto offer = [&advice](const std::optional<Choice>& choice) {
    if (choice && !choice->remedies.empty()) advice.choices.push_back(*choice);
  };
  std::vector<Remedy> settings = with_memory->remedies;
  const bool needs_memory =
      std::erase_if(settings, [](const Remedy& one) { return one.means() == Means::kMemory; }) != 0;
  const std::uint64_t hosts = hosts_needed(start.state(), *with_memory, unsolved);
  const std::uint64_t further_effort = search.further_effort();
  if (needs_memory && hosts == 0)
    offer(Search(start, goal, further_effort, settings).with_moves(unsolved));
  offer(with_memory);
  if (needs_memory && hosts <= kMostNewHosts)
    offer(Search(start, goal, further_effort, settings).with_hosts(unsolved));
  std::ranges::stable_sort(advice.choices, {}, &Choice::means);
  return advice;
}

}  // namespace failsim::whatif
