// The decorator of the HTTP interface: refuses or holds back what a fault `answer` names.
#pragma once

#include <functional>

#include "cluster/time.h"
#include "node/api/http_server.h"
#include "storage/failpoint_board.h"

namespace failsim::node {

// The board outlives the handler. A request that is refused does not reach `serve`; one that is
// only delayed reaches it at once, and its answer waits.
HttpHandler with_scripted_answers(HttpHandler serve, FailpointBoard& board,
                                  std::function<void(Duration, std::function<void()>)> call_after);

}  // namespace failsim::node
