// The backend's end of tools/backend/client/lockstep_protocol.h.
#pragma once

#include <memory>

#include "tools/backend/virtual/lockstep.h"

namespace failsim::cli {

// Serves the socket until the host's io() is destroyed. Throws a Failure if it cannot listen.
void serve_lockstep_socket(BackendHost& host, const std::shared_ptr<Lockstep>& lockstep);

}  // namespace failsim::cli
