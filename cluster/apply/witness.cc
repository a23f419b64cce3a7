#include "cluster/apply/witness.h"

#include <utility>

#include "cluster/raft/voters.h"
#include "cluster/state/resource_transition.h"
#include "cluster/state/votes.h"
#include "cluster/state/witness.h"

namespace failsim {
namespace {

void turn_witness(Change& change, pb::ResourceState to) {
  ClusterState& state = change.state();
  const std::optional<ResourceView> view = witness_resource(state);
  const pb::ResourceState from = built_in_witness_state(state.cluster());
  if (!view || from == to) return;
  pb::Resource row = state.cluster().witness_resource();
  row.set_name(view->name);
  row.set_group(view->group);
  row.set_state(from);
  row.clear_again_at_ns();
  if (to == pb::RESOURCE_FAILED) {
    const Recovery recovery =
        recovery_of(state, row.name(), row.restarts_ns(), state.policy_time());
    row.set_again_at_ns(recovery.again_at);
    if (recovery.restarts) note_restart(*row.mutable_restarts_ns(), state.policy_time());
  } else if (change.command().has_request()) {
    row.clear_restarts_ns();
  }
  change.turn(row, to, to == pb::RESOURCE_FAILED ? why(Why::FAILED_BY_CLIENT) : Why());
  pb::Cluster cluster = state.cluster();  // The event has changed this row.
  *cluster.mutable_witness_resource() = std::move(row);
  state.put(std::move(cluster));
  change.applied().nodes = true;
}

}  // namespace

std::optional<Error> witness_needed(const ClusterState& state) {
  const pb::Cluster& cluster = state.cluster();
  std::set<NodeId> nodes = voters_of(state);
  nodes.erase(cluster.seated_witness());
  const auto is_up = [&state](NodeId id) { return state.node(id)->state() == pb::NODE_UP; };
  if (!cluster.witness_votes() || has_dynamic_quorum(state) || raft::is_quorum(nodes, is_up))
    return std::nullopt;
  return Error{Code::kInvalidState,
               "Without the vote of the " + node_name(cluster.seated_witness()) +
                   ", the nodes that are Up would have no quorum.",
               "Start or evict the nodes that are Down first: see 'failsim quorum show'."};
}

bool answer_for_witness(Change& change, const std::string& resource, pb::ResourceState to) {
  const ClusterState& state = change.state();
  if (!stands_for_witness(state, resource)) return false;
  if (const auto error = to == pb::RESOURCE_ONLINE ? std::nullopt : witness_needed(state)) {
    change.refuse(*error);
    return true;
  }
  change.applied().nodes = true;  // The leader reviews the votes at once.
  if (witness_disk(state) != nullptr) return false;
  const pb::ResourceState now = resource_state(state, resource);
  if (to == pb::RESOURCE_FAILED && now != pb::RESOURCE_ONLINE) {
    change.refuse({Code::kResourceNotRunning,
                   "Resource '" + resource + "' is " + std::string(name(now)) + " and cannot fail.",
                   "Bring it online first."});
    return true;
  }
  turn_witness(change, to);
  if (to == pb::RESOURCE_ONLINE && state.cluster().is_witness_missing()) {
    change.refuse({Code::kResourceFailed,
                   "Resource '" + resource + "' stays Failed until the witness is reachable.",
                   "See 'failsim explain quorum'."});
    return true;
  }
  const char* const stopping = to == pb::RESOURCE_FAILED ? "fail" : "offline";
  change.accept_as_done(to == pb::RESOURCE_ONLINE ? "online" : stopping, "resource/" + resource);
  return true;
}

void restart_witness(Change& change) {
  turn_witness(change, pb::RESOURCE_ONLINE);
}

}  // namespace failsim
