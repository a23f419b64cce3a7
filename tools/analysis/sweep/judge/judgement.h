// Judges a run by its ledger, its outages and its end state. Everything here is a pure function of
// what was observed. docs/reference/sweep.md states the checks for users.
#pragma once

#include <array>
#include <optional>
#include <string_view>
#include <vector>

#include "tools/analysis/sweep/judge/baseline.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

inline constexpr const char* kMissingCommandCheck = "missing command";

enum class Outcome : std::uint8_t { kDone, kGaveUp, kAskedOperator, kFalseSuccess, kHarm, kHang };
inline constexpr std::array<std::string_view, 6> kOutcomeNames = {
    "done", "gave-up", "asked-operator", "false-success", "harm", "hang"};

inline std::string_view name_of(Outcome outcome) {
  return kOutcomeNames.at(static_cast<std::size_t>(outcome));
}

struct Judgement {
  Outcome outcome = Outcome::kDone;
  // It is empty if the run passes. The most serious problem comes first.
  std::vector<Problem> problems = {};
  // If this is set, the run is inconclusive for this reason, and has no outcome.
  std::optional<Problem> doubt = {};
  // This is left for the operator to do, and does not count against the program.
  std::vector<Problem> unfinished = {};
  std::vector<Problem> allowed = {};  // The user has accepted these.
  std::size_t made_changes = 0;
  std::size_t needless_changes = 0;
  // A monitor printed a fault that it has to show, and exited with 0. That is wrong only if it uses
  // exit codes, which other runs reveal.
  bool is_alarm_only_printed = false;
};

// Returns "pass", "fail" or "inconclusive". A hang fails only under the user's own --timeout.
const char* verdict_of(Outcome outcome, bool has_own_timeout);

// `allowed` has the names of --allow. Without a baseline, the run is judged alone. `again` is the
// run without faults that has followed it, for --rerun and --interrupt.
Judgement judge(const Run& run, const std::vector<std::string>& allowed,
                const Baseline* baseline = nullptr, const Run* again = nullptr);
// Returns true if --rerun has to run the program again after a run that passed.
bool needs_rerun(const Judgement& judgement);

// Returns the most specific name under which --allow accepts the problem.
std::string allowance_for(const Problem& problem);
// Moves the problems that one of the names accepts to the end of `allowed`.
void allow(const std::vector<std::string>& names, std::vector<Problem>& problems,
           std::vector<Problem>& allowed);

}  // namespace failsim::cli::sweep
