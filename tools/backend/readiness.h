// When a cluster that was started is ready: every node is Up with its new process, and led.
#pragma once

#include <cstdint>
#include <optional>
#include <stop_token>
#include <string>

#include "tools/backend/client/directory.h"
#include "tools/base/errors.h"

namespace failsim::cli {

// Blocks until the cluster is ready, a minute has passed, or a stop is requested.
// Returns nothing when ready, otherwise what is missing.
std::optional<Error> wait_until_ready(const ClusterDirectory& directory,
                                      const ClusterDescription& description,
                                      const node::Secret& secret, const std::stop_token& stop);

// Whether something listens there.
bool accepts_connections(const std::string& address, std::uint16_t port);

}  // namespace failsim::cli
