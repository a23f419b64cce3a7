// Passes the requests of the control endpoint on to a node.
//
// A node with quorum is preferred, because the others may have an outdated view. If the node dies,
// freezes or has no leader, the request is repeated under the same Request-Id, so the cluster
// performs it only once. In lockstep, all pauses and time limits are in virtual time.
#pragma once

#include "node/http/server.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

class NodeProxy {
 public:
  NodeProxy(boost::asio::io_context& io, const ClusterDirectory& directory,
            ClusterDescription description)
      : io_(io),
        directory_(directory),
        description_(std::move(description)),
        secret_(directory.secret()) {}

  // Call these on the thread that runs `io`.
  void pass_on(const node::HttpRequest& request, const node::Respond& respond);
  void forget_preferred_node() { preferred_ = kNoNode; }

 private:
  class Call;

  boost::asio::io_context& io_;
  const ClusterDirectory directory_;
  const ClusterDescription description_;
  const node::Secret secret_;
  NodeId preferred_ = kNoNode;  // This node had quorum last.
};

}  // namespace failsim::cli
