// Finds the route whose role and scripted answers apply to a request.
#pragma once

#include <string_view>

#include "node/api/routes.h"

namespace failsim::node {

// A WMI request is governed by the route that does the same: the method MSCluster_Node.Pause by
// pauseNode, and a query of MSCluster_Node by listNodes. Any other request is governed by its own
// route. Returns null if no route serves the request.
const HttpRoute* governing_route(std::string_view method, std::string_view target,
                                 std::string_view body);

}  // namespace failsim::node
