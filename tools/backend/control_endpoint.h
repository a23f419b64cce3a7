// The control endpoint: one address of a cluster that outlives every node and every reset.
//
// It serves the routes of node/page/control_routes.h itself, and passes all other requests to a
// node that has quorum, or else to any node that responds. It has the token, the limits and the
// header checks of a node. It runs on a thread of its own, and is only a client of the backend.
#pragma once

#include <memory>

#include "tools/backend/client/directory.h"

namespace failsim::cli {

class ControlEndpoint {
 public:
  // Throws a Failure if the address cannot be used.
  ControlEndpoint(const ClusterDirectory& directory, const ClusterDescription& description,
                  bool may_break);
  ~ControlEndpoint();
  ControlEndpoint(const ControlEndpoint&) = delete;
  ControlEndpoint& operator=(const ControlEndpoint&) = delete;

  // Call it after each reset. In lockstep, a reset begins another run of a program, which must not
  // depend on the earlier runs. The endpoint then forgets its responses and its choice of a node.
  void note_reset() const;

 private:
  class Server;
  std::unique_ptr<Server> server_;
};

}  // namespace failsim::cli
