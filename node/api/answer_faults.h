// Connects the fault `answer` (cluster/fault/answer.h) with the operations of the HTTP API, for
// both backends. This file is pure.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "cluster/fault/armed_points.h"
#include "cluster/fault/order.h"
#include "node/api/routes.h"

namespace failsim::node {

// Returns the failpoint that implements an `answer`. Any other fault is returned as it is.
Result<fault::Order> as_failpoint(const fault::Order& order);

struct ScriptedAnswer {
  std::optional<Error> error;  // This is the error of the oldest fault that has one.
  Duration delay = 0;          // This is the longest delay.
  std::vector<std::uint64_t> faults;
};

// Returns what the faults do to one request. `route` may be null. A move that is not a live
// migration never reaches the point `prepared`, so its request can pass that point instead.
ScriptedAnswer take_scripted_answer(const HttpRoute* route, ArmedPoints& points,
                                    bool passes_prepared);

}  // namespace failsim::node
