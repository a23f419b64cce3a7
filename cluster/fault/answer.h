// Implements the fault `answer`, which rejects or delays requests to the HTTP API.
//
// Each API operation has a failpoint, numbered after the named points of migrations, so an `answer`
// fault is armed and counted like any other failpoint. The HTTP API defines the operations; this
// file knows them only by index.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "cluster/base/error.h"
#include "cluster/fault/failpoint.h"
#include "cluster/fault/order.h"

namespace failsim::fault {

// An upper bound on the number of API operations.
inline constexpr std::size_t kMostOperations = 256;

bool is_answer(const Kind& kind);
// Nothing unless the order is an answer that names no operation, or changes nothing.
std::optional<Error> answer_refused(const Order& order);

PointId point_of_operation(std::size_t operation);
// Looks up a point by the name that failpoint_of() gives it.
std::optional<PointId> find_operation_point(std::string_view name);

// Returns the failpoint that implements the fault. Its duration field carries the response delay.
Order failpoint_of(const Order& answer, std::size_t operation);

// The refusal that a term of such a failpoint stands for; nothing if the request is to be served.
std::optional<Error> scripted_error(const Term& term, std::string_view operation,
                                    std::uint64_t fault);

}  // namespace failsim::fault
