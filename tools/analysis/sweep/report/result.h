// The result of a sweep is the JSON object that `--output json` prints (docs/reference/sweep.md).
// The text, the JUnit file and the matrix page are derived from it alone, so the merged result of
// several shards has the same report.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tools/base/json.h"

namespace failsim::cli::sweep {

inline constexpr int kResultFormat = 1;

// The reason why a sweep ended. The result has its name in the field `ended`. Merged shards have
// the last of their reasons in this order.
enum class Ending : std::uint8_t {
  kComplete,
  kBudget,
  kFailFast,
  kInterrupted,
  kError,
  kBaselineFailed
};
inline constexpr std::array<std::string_view, 6> kEndingNames = {
    "complete", "budget", "fail-fast", "interrupted", "error", "baseline-failed"};
Ending ending_of(const json::object& result);

// Runs form a finding if they have the same outcome, and the same check has failed because of the
// same line of the script. If the line is unknown, the operation must be the same.
using Finding = std::vector<const json::object*>;
std::string finding_key(const json::object& run);
// Groups the runs that did not pass. The most serious finding comes first.
std::vector<Finding> findings_of(const json::object& result);

// Adds the fields that follow from the runs: the counts, the findings, the missing commands and
// what --allow has accepted.
void add_totals(json::object& result);

// Returns a sentence for each reason why the result is no all-clear, even if every run passed.
std::vector<std::string> gaps_of(const json::object& result);
// Returns 1 if a run failed, 0 if every run passed and there is no gap, and otherwise 3.
int exit_code_of(const json::object& result);

// These throw if the field is missing or has another type.
std::vector<std::string> texts_at(const json::object& object, std::string_view key);
std::string text_at(const auto& object, std::string_view key) {
  return std::string(object.at(key).as_string());
}
std::uint64_t number_at(const auto& object, std::string_view key) {
  return object.at(key).template to_number<std::uint64_t>();
}

}  // namespace failsim::cli::sweep
