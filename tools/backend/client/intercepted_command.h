// Shows a fault sweep the commands that start and stop computers and their Cluster service. These
// go to the supervisor, so no node can intercept them (node/api/interception.h).
#pragma once

#include <functional>

#include "cluster/request/typed.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

// Calls `perform`. If a sweep listens, it sees `command` as a request to the matching control
// route, before and after the call. If the sweep replaces the response, this throws a Failure.
void perform_intercepted(const ClusterDirectory& directory, const request::Typed& command,
                         const std::function<void()>& perform);

}  // namespace failsim::cli
