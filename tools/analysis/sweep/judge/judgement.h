// Judges runs by their whole history. Everything here is a pure function of what was observed.
// docs/reference/sweep.md states the checks for users.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "tools/analysis/sweep/judge/baseline.h"
#include "tools/analysis/sweep/judge/deadlines.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

// This check marks an unfinished clean-up that one failed request has defeated.
inline constexpr const char* kNotRetried = "not retried";
inline constexpr const char* kSecondNode = "second node";
inline constexpr const char* kNotWatched = "not watched";
inline constexpr const char* kStillHealthy = "still healthy";
inline constexpr const char* kDisplayedErrors = "errors";
inline constexpr const char* kFailedChange = "failed change";

// A correct program may fail these checks, so they are listed in `unfinished` and only warned of.
struct Caution {
  std::string_view check;
  std::string_view clause;  // It follows "passed, but".
  bool is_split =
      false;  // Each line of the script, or else each kind of fault, has its own warning.
};
inline constexpr std::array kCautions = {
    Caution{kNotRetried, "one failed request defeated a clean-up"},
    Caution{kNoDeadline, "a wait may have no deadline", true},
    Caution{kSecondNode, "a second node was taken out of service"},
    Caution{kFailedChange, "a change failed and was not made up for"},
    Caution{kNotWatched, "the monitor missed a fault that it may not be meant to show", true},
    Caution{kStillHealthy, "the monitor exited with 0 although it could not read the cluster"}};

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
  // This is left for the operator to do, and does not count against the program.
  std::vector<Problem> unfinished = {};
  // A monitor printed a fault that it has to show, and exited with 0. That is wrong only if it uses
  // exit codes, which other runs reveal.
  bool is_alarm_only_printed = false;
};

// Returns "pass", "fail" or "inconclusive". A hang fails only under the user's own --timeout.
const char* verdict_of(Outcome outcome, bool has_own_timeout);

// Judges a run with faults. That includes two copies at once, and the run of a monitor.
Judgement judge(const Baseline& baseline, const Run& run);
// Returns true if --rerun has to run the program again after a run that passed.
bool needs_rerun(const Judgement& judgement);
// Judges `run` together with the run without faults that followed it, for --rerun and --interrupt.
Judgement judge(const Baseline& baseline, const Run& run, const Run& again);
// Judges a run that has no baseline. Every injected fault in its evidence counts as not its own.
Judgement judge_alone(const Run& run);

}  // namespace failsim::cli::sweep
