// Who has a vote, and who should: weights, the witness, dynamic quorum.
//
//   - A node votes if its NodeWeight is 1, once it is Up and has caught up.
//   - With DynamicQuorum a node that is Down loses its vote, so that failures one after another are
//     survived. Beside a witness two nodes keep theirs: the last one may fail, and the other
//     return.
//   - Where that makes an even number, the witness votes. Without one, DynamicQuorum takes one vote
//     away: see gives_way_to().
//
// The way there is one seat at a time, and no step is taken after which those who answer would be
// no quorum.
#pragma once

#include <functional>
#include <optional>
#include <set>

#include "cluster/base/ids.h"
#include "cluster/proto/command.pb.h"
#include "cluster/raft/progress.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

using ContactWith = std::function<raft::Contact(NodeId)>;

// Nodes and witness, as it is agreed.
std::set<NodeId> voters_of(const ClusterState& state);
// Whether the administrator lets the node vote.
bool may_vote(const ClusterState& state, const pb::Node& node);
// Only where somebody has set it.
bool has_dynamic_quorum(const ClusterState& state);

// Where one of two nodes has to stand back, whether it is the first: a paused node does, else
// LowerQuorumPriorityNodeId, else one outside the PreferredSite, else the higher number.
bool gives_way_to(const ClusterState& state, NodeId one, NodeId other);

// Nothing if the seats are as they should be, or as they have to stay for now.
std::optional<pb::Command::ChangeSeat> next_seat_change(const ClusterState& state,
                                                        const ContactWith& contact);

// kNoNode for none.
NodeId member_of(pb::Witness witness);

// Returns true if the request sets a property that decides which members vote, or changes the state
// of the witness's resource.
bool changes_votes(const ClusterState& state, const pb::Request& request);
// Returns true if no vote has to change, provided that the witness and all Up nodes respond.
bool votes_are_settled(const ClusterState& state);

}  // namespace failsim
