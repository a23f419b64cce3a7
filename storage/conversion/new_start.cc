#include "storage/conversion/new_start.h"

#include <algorithm>
#include <string>
#include <utility>

#include "cluster/apply/apply.h"
#include "cluster/member/forced_quorum.h"
#include "cluster/raft/log.h"
#include "storage/conversion/database.h"
#include "storage/conversion/rows.h"
#include "storage/store_election.h"

namespace failsim::conversion {
namespace {

ClusterNames names_in(const StoreContent& store) {
  return converted_state(store.identity.bootstrap, store.recovered.rows).names();
}

std::string how_to_force(const StoreContent& store) {
  const NodeId node = store.identity.node;
  return "'failsim up --force-quorum " + (is_witness(node) ? "NODE" : names_in(store).node(node)) +
         "' makes that node's copy authoritative, and loses the changes that it lacks.";
}

Error lacks_quorum(const StoreElection& election) {
  const ClusterNames names = names_in(*election.winner);
  std::string missing;
  for (const NodeId node : election.missing_votes)
    missing += (missing.empty() ? "" : ", ") + names.node(node);
  return {Code::kNoQuorum,
          "The cluster database has an older format, and cannot be converted without a quorum of "
          "its copies. " +
              (election.lacks_forced_store
                   ? "Quorum was forced on a node whose copy is missing."
                   : "These copies are missing, damaged or stale: " + missing + "."),
          "Put them back. Otherwise, " + how_to_force(*election.winner)};
}

Result<StoreContent> forced_copy(std::span<const StoreContent> stores, NodeId node) {
  const auto store =
      std::ranges::find(stores, node, [](const StoreContent& one) { return one.identity.node; });
  if (store == stores.end()) {
    return Error{Code::kNotFound, node_name(node) + " has no readable cluster database.",
                 "Force quorum on another node."};
  }
  if (store->identity.is_retired)
    return superseded_store("The cluster database of " + node_name(node));
  if (auto error = force_refused(member_of(store->identity), store->recovered)) return *error;
  return converted(*store, stores, RefusedRequests::kDiscard);
}

Result<StoreContent> elected_copy(std::span<const StoreContent> stores,
                                  const StoreElection& election) {
  if (!election.has_quorum) return lacks_quorum(election);
  Result<StoreContent> copy = converted(*election.winner, stores);
  if (copy) return copy;
  Error error = copy.error();
  error.next += " Otherwise, " + how_to_force(*election.winner);
  return error;
}

Recovered committed_part(const StoreContent& store) {
  Recovered content = store.recovered;
  const raft::Log log(content.log_start, content.entries);
  content.log_start = log.position_of(content.applied);
  if (const pb::RaftConfiguration* configuration = log.configuration_at(content.applied))
    *content.log_start.mutable_configuration() = *configuration;
  content.entries.clear();
  content.hard_state.Clear();
  content.hard_state.set_term(content.log_start.term());
  return content;
}

// Releases before store format 13 saved their snapshots without marks (apply/snapshot_mark.h).
void mark_as_snapshot(ClusterState& state, Index index) {
  pb::Command command;
  command.set_cluster_time_ns(state.cluster().time_ns());
  command.set_wall_time_ns(state.cluster().wall_ns());
  command.mutable_request()->set_client("conversion");
  command.mutable_request()->set_sequence(index);
  command.mutable_request()->mutable_mark_snapshot()->set_is_marked(true);
  failsim::apply(state, command, index);
}

// The snapshot advances by one entry, which is the first of the new epoch.
Recovered in_new_epoch(const StoreContent& copy, std::uint64_t epoch,
                       const DirectoryOptions& options) {
  Recovered content = copy.recovered;
  ClusterState state = ClusterState::from_rows(content.rows);
  pb::Cluster cluster = state.cluster();
  cluster.set_recovery_epoch(epoch);
  state.put(std::move(cluster));
  content.log_start.set_index(++content.applied);
  content.log_start.set_term(first_term_of(epoch));
  content.hard_state.Clear();
  content.hard_state.set_term(first_term_of(epoch));
  if (options.is_snapshot) mark_as_snapshot(state, content.applied);
  content.rows = state.rows();
  if (options.forced != kNoNode)
    force_quorum(member_of(copy.identity), content, epoch, options.now_ns);
  return content;
}

}  // namespace

Result<Recovered> content_for_new_start(std::span<const StoreContent> stores,
                                        std::uint64_t volume_epoch,
                                        const DirectoryOptions& options) {
  const StoreElection election = elect_store(stores, volume_epoch);
  if (election.winner == nullptr) {
    return Error{Code::kNotFound, "No node has a readable copy of the cluster database.",
                 "Put the nodes' directories back."};
  }
  if (!is_older(*election.winner)) {
    if (options.forced != kNoNode) return nothing_to_force();
    return committed_part(*election.winner);
  }
  const Result<StoreContent> copy = options.forced != kNoNode ? forced_copy(stores, options.forced)
                                                              : elected_copy(stores, election);
  if (!copy) return copy.error();
  std::uint64_t epoch = 0;
  for (const StoreContent& store : stores)
    epoch = std::max(epoch,
                     next_recovery_epoch(member_of(store.identity), store.recovered, volume_epoch));
  return in_new_epoch(copy.value(), epoch, options);
}

Error nothing_to_force() {
  return {Code::kInvalidParameter,
          "--force-quorum applies only to the conversion of a cluster of an older release.",
          "Leave it out, then use: failsim node start NODE --force-quorum"};
}

}  // namespace failsim::conversion
