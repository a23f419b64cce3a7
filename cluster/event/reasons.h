// Why something happened: the codes of pb::Reason, and the two sentences that are made from each.
//
// Code asks reason_of() and compares the code. An event also stores stored_text() in its field
// `reason`, which programs and pinned scenarios compare, so those texts must not change. People see
// reason_clause().
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "cluster/base/time.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

using Why = pb::Reason;

// A pattern may contain {node}, {time}, {size}, {subject} and {detail}.
struct ReasonRow {
  Why::Code code;
  std::string_view name;  // Clients see it as `reason_code`.
  std::string_view stored;
  std::string_view clause = {};  // If it is empty, the stored text reads well enough.
};
// The rows are in the order of the codes.
std::span<const ReasonRow> reason_rows();
// A code of a newer release has the row of OTHER.
const ReasonRow& row_of(Why::Code code);
inline constexpr std::string_view kRestartedInPlace = ", restarted in place";

Why why(Why::Code code, std::string detail = "");
Why why_at(Why::Code code, std::string node, std::string detail = "");
Why why_after(Why::Code code, Duration time);
// Returns a reason that no code has to tell from others.
inline Why in_words(std::string text) {
  return why(Why::OTHER, std::move(text));
}

// An event without a reason has OTHER and no text.
Why reason_of(const pb::EventRecord& event);
Why::Code reason_code(const pb::EventRecord& event);
// Returns true unless the new owner that the event names is the result of a planned move.
bool is_failover(const pb::EventRecord& event);

std::string stored_text(const Why& reason);
// Returns a clause that can follow a colon, without a final period.
std::string reason_clause(const Why& reason);

}  // namespace failsim
