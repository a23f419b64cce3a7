// What of a fault is this node's affair: which of its links, or which guests. A pure function of
// the order and of who is in the cluster.
//
// A fault of a link acts at its sender. One of all links of a node acts at that node, in both
// directions, so that it begins and ends at one place. The volume's ends of links are performed by
// the node at the other end. The cut of one network concerns every node: each has to know whether
// a network is left between it and another.
#pragma once

#include <string>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/fault/order.h"

namespace failsim::node {

struct Reach {
  std::vector<fault::Link> links;
  std::vector<std::string> vms;  // wherever they are: whoever runs one is hit
};

// Of the node `self` of `nodes`. The selector has to name nodes or VMs (or be "all" or "volume")
// and to concern this node. Errors: kInvalidParameter, kNodeNotFound; kInvalidState: a node process
// does not perform this fault, or not on that link.
Result<Reach> reach_of(const fault::Order& order, NodeId self, const std::vector<NodeId>& nodes);

}  // namespace failsim::node
