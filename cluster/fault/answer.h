// Implements the fault `answer`, which rejects or delays requests to the HTTP API.
//
// Each API operation has a failpoint, numbered after the named points of migrations, so an `answer`
// fault is armed and counted like any other failpoint. The HTTP API defines the operations; this
// file knows them only by index.
//
// The error 21502 of the operation `migrate` means that a live migration began and failed. That
// fault is therefore a failpoint of the migration itself.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "cluster/base/error.h"
#include "cluster/fault/failpoint.h"
#include "cluster/fault/order.h"

namespace failsim::fault {

// An upper bound on the number of API operations.
inline constexpr std::size_t kMostOperations = 256;

// The words that the point `prepared` can return. Both fail the migration. With the second, the
// request that began the migration fails, too.
inline constexpr std::string_view kFailWord = "FAIL";
inline constexpr std::string_view kScriptedFailWord = "21502";
inline constexpr std::string_view kFailPoint = "prepared";

bool is_answer(const Kind& kind);
// Returns true for `answer migrate error=21502`.
bool is_scripted_migration_failure(const Order& order);
// Returns the report that replaces the target's READY when a failpoint returns `word`.
TransferReport failed_report(TransferReport ready, std::string_view word);
// Returns the error message of such a report.
std::string injected_failure_message(std::string_view word);
// Nothing unless the order is an answer that names no operation, or changes nothing.
std::optional<Error> answer_refused(const Order& order);

PointId point_of_operation(std::size_t operation);
// Looks up a point by the name that failpoint_of() gives it.
std::optional<PointId> find_operation_point(std::string_view name);
// Returns the point of a valid failpoint, which may be that of an operation.
PointId point_of(const Order& failpoint);

// Returns the failpoint that implements the fault. Its duration field carries the response delay.
// A scripted migration failure ignores `operation`.
Order failpoint_of(const Order& answer, std::size_t operation);

// The refusal that a term of such a failpoint stands for; nothing if the request is to be served.
std::optional<Error> scripted_error(const Term& term, std::string_view operation,
                                    std::uint64_t fault);

}  // namespace failsim::fault
