// Builds the cluster status that the command line shows. It queries every node and prefers the view
// of a node that has quorum, so the result is useful during a partition too.
#pragma once

#include <string>

#include "tools/backend/client/client.h"
#include "tools/base/json.h"

namespace failsim::cli {

// As GET /v1/status of a node that is with the majority, if there is one; of it the client asks
// next, too. Beside it:
//
//   disagree[{node, quorum, leader}]   nodes that see another leader, or no quorum
//   silent[]                           nodes whose process runs and does not answer
//   volume_pid                         of the shared volume; null if it does not run
//
// A node without a process is Down, whether or not the cluster has noticed; without a quorum nobody
// knows the state of the others.
json::object cluster_view(Client& client);

// GET /v1/quorum of a node that is with the majority, if there is one.
json::object quorum_of(Client& client);
// Its nodes, then the witness.
std::vector<json::object> quorum_members_in(const json::object& quorum);
// These two take an element of that list.
NodeId id_of_member(const json::object& member);
bool is_member(const json::object& member, const std::string& typed);
// "3 of 3 votes are present, and 2 are needed: one more may fail."
std::string sum_of_votes(const json::object& quorum);

// Returns true if the node, as the API reports it, is running but quarantined.
bool is_kept_out(const json::object& node);

// Returns the state to display, such as "Up", or "Isolated" for an isolated node that is Down.
std::string displayed_node_state(const json::object& node);

// Corrects the states in a list of nodes as cluster_view() does, and adds their process IDs.
void annotate_nodes(const ClusterDirectory& directory, bool has_quorum, json::value& nodes);

}  // namespace failsim::cli
