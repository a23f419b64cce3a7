// Decides what /v1/faults means at the process of a node.
//
// The node performs a fault itself if it can, and otherwise passes it to the whole cluster. It
// lists and heals the faults that it performs, and those that it has passed on. A request with the
// query `local=true`, as the command line sends it, concerns only the faults that the node
// performs.
#pragma once

#include "node/http/server.h"

namespace failsim::node {

// `own` must answer requests for faults before it returns. `cluster` gets all other requests, too.
HttpHandler with_own_faults(HttpHandler own, HttpHandler cluster);

}  // namespace failsim::node
