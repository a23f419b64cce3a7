// Handles changes of members and votes: added and evicted nodes, the witness, and forced quorum.
//
// A request only records the desired membership. The leader then changes one voter at a time
// (state/votes.h), and the rows follow each configuration when its entry is applied.
#pragma once

#include <optional>

#include "cluster/apply/change.h"

namespace failsim {

void apply_add_node(Change& change, const pb::Request::AddNode& request);
void apply_set_node(Change& change, const pb::Request::SetNode& request);
void apply_evict_node(Change& change, const pb::Request::EvictNode& request);
void apply_set_quorum(Change& change, const pb::Request::SetQuorum& request);
void apply_witness_seen(Change& change, const pb::Command::WitnessSeen& command);
void apply_change_seat(Change& change, const pb::Command::ChangeSeat& command);
void apply_force_quorum(Change& change, const pb::Command::ForceQuorum& command);
// Ends a forced quorum once the nodes that are Up form a normal quorum.
void end_forced_quorum(Change& change);
// Returns an error if the cluster cannot do without this node's vote.
std::optional<Error> vote_needed(const ClusterState& state, const pb::Node& node);
Error being_evicted(const pb::Node& node);
// Fails the eviction of a node whose drain has left a group behind. The row is not stored.
void give_up_blocked_eviction(Change& change, pb::Node& node);
// An eviction does not wait for a suspended migration, or for a VM that waits for its volume.
void end_waits_on_evicted_nodes(Change& change);
// Returns an error unless the name is empty or stands for a site of the cluster.
std::optional<Error> site_refused(const ClusterState& state, const std::string& name);
void apply_quorum_gap(Change& change, const pb::QuorumGap& gap);

}  // namespace failsim
