// Computes the nodes and links that a fault affects on real processes.
//
// The fault's selector must consist of node names, "all" or "volume". The injector has already
// resolved roles such as "leader" and random subsets such as "minority".
#pragma once

#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/fault/order.h"
#include "cluster/fault/selector.h"

namespace failsim::fault {

// Both ways between each of `nodes` and each of `others`, itself excepted.
std::vector<Link> links_between(const std::vector<NodeId>& nodes,
                                const std::vector<NodeId>& others);
// Those of `all` that are not among `nodes`.
std::vector<NodeId> others_than(const std::vector<NodeId>& nodes, const std::vector<NodeId>& all);

// `all` are the nodes of the cluster. kNodeNotFound if one that is named is none of them.
Result<std::vector<NodeId>> named_nodes(const Order& order, const std::vector<NodeId>& all);
// Returns the affected links: the named links, the links from the named nodes to all others, or all
// links to the volume. A node applies a fault to what it sends and to what it receives from the
// volume; a fault that targets nodes is applied by those nodes in both directions. Only the links
// of `performer` are returned, or all links if it is kNoNode.
Result<std::vector<Link>> named_links(const Order& order, const std::vector<NodeId>& all,
                                      NodeId performer = kNoNode);

}  // namespace failsim::fault
