#include "storage/store_election.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "cluster/base/incarnation.h"
#include "cluster/member/forced_quorum.h"
#include "cluster/raft/voters.h"

namespace failsim {
namespace {

using LogPosition = std::pair<Term, Index>;

LogPosition end_of_log(const StoreContent& store) {
  const Recovered& content = store.recovered;
  if (!content.entries.empty())
    return {content.entries.back()->term(), content.entries.back()->index()};
  const pb::LogStart& last =
      store.identity.node == kShareWitness ? content.hard_state.witnessed() : content.log_start;
  return {last.term(), last.index()};
}

// Returns the latest process that any store knows to have joined the cluster from each store.
std::map<StoreId, Incarnation> joined_processes(std::span<const StoreContent> stores) {
  std::map<StoreId, Incarnation> joined;
  for (const StoreContent& store : stores) {
    for (const RowChange& row : store.recovered.rows) {
      pb::Node node;
      if (!row.key.starts_with("node/") || !node.ParseFromString(*row.value)) continue;
      joined[node.store_id()] = std::max(joined[node.store_id()], node.incarnation());
    }
  }
  return joined;
}

// An older copy of a store has forgotten what its node acknowledged later.
std::vector<const StoreContent*> stores_that_are_not_stale(std::span<const StoreContent> stores) {
  std::map<StoreId, Incarnation> joined = joined_processes(stores);
  std::vector<const StoreContent*> fresh;
  for (const StoreContent& store : stores) {
    const Incarnation process = joined[store.identity.store_id];
    const bool knows_process =
        failsim::start_of(process) == 0 || was_opened_by(store.recovered, process);
    if (knows_process && !store.identity.is_retired) fresh.push_back(&store);
  }
  return fresh;
}

StoreElection count_votes(const StoreContent& candidate,
                          const std::vector<const StoreContent*>& electorate) {
  const raft::Voters voters(last_configuration(candidate.identity.bootstrap, candidate.recovered));
  std::set<NodeId> granted;
  for (const StoreContent* store : electorate) {
    if (voters.votes(store->identity.node, store->identity.store_id) &&
        end_of_log(*store) <= end_of_log(candidate)) {
      granted.insert(store->identity.node);
    }
  }
  StoreElection result{&candidate, voters.is_quorum(granted)};
  std::ranges::set_difference(voters.voting(), granted, std::back_inserter(result.missing_votes));
  return result;
}

}  // namespace

StoreElection elect_store(std::span<const StoreContent> stores, std::uint64_t volume_epoch) {
  std::vector<const StoreContent*> candidates;
  std::uint64_t newest_epoch = volume_epoch;
  for (const StoreContent& store : stores) {
    if (store.identity.node != kShareWitness) candidates.push_back(&store);
    newest_epoch = std::max(newest_epoch, forced_epoch_of(store.recovered.hard_state.term()));
  }
  if (candidates.empty()) return {};
  std::ranges::stable_sort(candidates, std::greater(), [](const StoreContent* store) {
    return std::pair(end_of_log(*store), store->recovered.applied);
  });
  const std::vector<const StoreContent*> electorate = stores_that_are_not_stale(stores);
  // A forced quorum has discarded every log of an earlier recovery epoch.
  const auto is_discarded = [newest_epoch](const StoreContent* store) {
    return newest_epoch > std::max(forced_epoch_of(end_of_log(*store).first),
                                   store->identity.bootstrap.recovery_epoch());
  };
  if (is_discarded(candidates.front()))
    return {.winner = candidates.front(), .lacks_forced_store = true};
  for (const StoreContent* candidate : candidates) {
    if (is_discarded(candidate)) break;
    if (StoreElection result = count_votes(*candidate, electorate); result.has_quorum)
      return result;
  }
  return count_votes(*candidates.front(), electorate);
}

}  // namespace failsim
