// Gives the diagnosis what only the answering node knows, for the API, the metrics and the stream.
#pragma once

#include <functional>

#include <boost/json/array.hpp>

#include "cluster/diagnosis/diagnosis.h"
#include "node/api/service.h"

namespace failsim::node {

// Confirms the node's state with the leader, and asks the owners of all VMs. Without quorum it does
// neither, and `serve` gets a view that is not current.
void observe_cluster(NodeService& node,
                     const std::function<void(const diagnosis::NodeView&, LiveByVm)>& serve);

// Returns the problems that the node knows of without asking. `live` may have only some VMs.
boost::json::array problems_json(const NodeService& node, const LiveByVm& live);

}  // namespace failsim::node
