// The control endpoint: one address of a cluster that outlives every node and every reset.
//
// It performs the control routes (control_operations.h), each on a thread of its own, and starts
// the command line only for POST /v1/commands and for the dashboard's scenario. It passes all other
// requests to a node that has quorum, or else to any node that responds. It has the token, the
// limits and the header checks of a node, and is only a client of the backend.
#pragma once

#include <memory>

#include "tools/backend/supervisor.h"

namespace failsim::cli {

class ControlEndpoint {
 public:
  // Throws a Failure if the address cannot be used.
  explicit ControlEndpoint(const SupervisorOptions& options);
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
