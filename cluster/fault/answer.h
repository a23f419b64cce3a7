// Scripted answers. Each operation of the HTTP interface is a point that its requests pass, behind
// the named points of migrations; a fault `answer` is a failpoint there, and counted like one.
//
// Which operations there are is the affair of the interface: here they have numbers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "cluster/error.h"
#include "cluster/fault/failpoint.h"
#include "cluster/fault/order.h"

namespace failsim::fault {

// More than the interface has.
inline constexpr std::size_t kMostOperations = 256;

bool is_answer(const Kind& kind);
// Nothing unless the order is an answer that names no operation, or changes nothing.
std::optional<Error> answer_refused(const Order& order);

PointId point_of_operation(std::size_t operation);
// Of the name that failpoint_of() gives it.
std::optional<PointId> find_operation_point(std::string_view name);

// The failpoint that performs the answer. Its lease, which each who passes it is told, is the
// delay.
Order failpoint_of(const Order& answer, std::size_t operation);

// The refusal that a term of such a failpoint stands for; nothing if the request is to be served.
std::optional<Error> scripted_error(const Term& term, std::string_view operation,
                                    std::uint64_t fault);

}  // namespace failsim::fault
