// The backend of real processes: one for each member, and one for the shared volume. It reports the
// death of a node to the others, and restarts the volume, but not a node.
#pragma once

#include <memory>

#include "tools/backend/backend.h"

namespace failsim::cli {

std::unique_ptr<Backend> make_processes_backend(BackendHost& host);

}  // namespace failsim::cli
