// The phrases that the text, the progress and the pages of a sweep share. Their input is a result
// or one of its parts (result.h).
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/sweep/report/result.h"

namespace failsim::cli::sweep::wording {

inline constexpr std::string_view kWarningLabel = "WARNING  ";

struct Look {
  std::string_view name;
  std::string_view words;
  std::string_view symbol;
};
// The outcomes are followed by the verdicts, which describe a run that has no outcome. The outcome
// `done` has a second look, for a run without any change.
inline constexpr std::array<Look, 10> kLooks = {
    {{"done", "made the changes that it requested", "✓"},
     {"unchanged", "requested no change", "✓"},
     {"gave-up", "gave up safely", "–"},
     {"asked-operator", "asked the operator", "?"},
     {"false-success", "false success", "!"},
     {"harm", "harm", "✕"},
     {"hang", "hang", "∞"},
     {"inconclusive", "not judged", "○"},
     {"pass", "passed", "✓"},
     {"fail", "failed", "✕"}}};
const Look& look_of(const json::object& run);
// Returns the words of the look, or a text such as "made all 6 changes that it requested".
std::string outcome_text(const json::object& run);
std::size_t count_of(const json::object& result, const Look& look);

std::string time_text(std::uint64_t milliseconds);
// Returns "pass", "FAIL" or "INCONCLUSIVE".
std::string verdict_label(const json::object& run);
// For a service, it includes the fault.
std::string first_problem(const json::object& run);
// Returns the label and the first problem of a run that did not pass.
std::string headline(const json::object& run);
// Leaves out the exit code and the quoted output, which the headline already has.
std::string brief_problem(const json::value& problem);
// Returns "Patch.ps1:12 (Restart-Computer)", or an empty text for null.
std::string place_text(const json::value& origin);

// A labelled line below a problem. `code` is a line of the script or a command.
struct Detail {
  std::string label;
  std::string text;
  std::string code = {};
};
// Returns no detail for null, and otherwise one.
std::vector<Detail> origin_details(const std::string& label, const json::value& origin);
// Takes an element of the result's `warnings`.
std::vector<Detail> warning_details(const json::value& warning);
// Returns the run's fault, the responsible line, and the commands that repeat and explain the run.
std::vector<Detail> details_of(const json::object& run);

std::string baseline_sentence(const json::object& result);
// Returns "54 runs: 51 passed, 3 failed."
std::string runs_sentence(const json::object& result);
// Returns an empty text if no case was left out.
std::string not_run_sentence(const json::object& result);
// Returns sentences about the missing commands, --allow, the mocks and the interpreter. `result`
// may also be the row of a single run. The serious ones begin with kWarningLabel.
std::vector<std::string> environment_notes(const json::object& result);
// Returns sentences about the runs that passed but need an operator, and about virtual time,
// together with the environment_notes().
std::vector<std::string> notes_of(const json::object& result);

}  // namespace failsim::cli::sweep::wording
