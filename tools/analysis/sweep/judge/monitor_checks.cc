// Checks that a program that only reads has shown the fault of its run.
#include "tools/analysis/sweep/judge/end_checks.h"
#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep::checks {
namespace {

ClusterParts part_struck_by(const PerformedFault& fault) {
  if (fault.effect == FaultEffect::kFailsRoles) return kRolePart;
  if (fault.effect == FaultEffect::kTakesVolumes) return kVolumePart;
  return fault.effect == FaultEffect::kTakesNetwork ? kNetworkPart : kMemberPart;
}

// A monitor may rightly watch only some roles or volumes, and filter them where nobody sees it.
bool must_show(const Baseline& baseline, const PerformedFault& fault) {
  return (baseline.watched & part_struck_by(fault)) != 0 &&
         (!fault.strikes_objects() || fault.nodes.empty());
}

}  // namespace

void check_monitor(const Baseline& baseline, const RunHistory& history, Shortfall& found) {
  const Run& run = history.run;
  if (run.faults.empty() || run.program.exit != 0 || !history.sent.empty()) return;
  const PerformedFault& fault = run.faults.back();
  const Request* struck = history.struck_by(fault);
  const bool is_blind =
      fault.effect == FaultEffect::kFailsRequest || history.has_fault_taken_quorum;
  if (!is_blind && !must_show(baseline, fault)) return;
  if (is_like(baseline.output, run.program.output)) {
    found.undone.push_back(
        problem_at(struck, "unnoticed", "the output is the same as for a healthy cluster"));
  } else if (is_blind && only_inserts_lines(baseline.output, run.program.output)) {
    found.undone.push_back(
        problem_at(struck, "still healthy",
                   "the output still ends with \"" + last_line_of(run.program.output) + "\""));
  } else {
    found.is_alarm_only_printed = true;
    if (!baseline.uses_exit_codes) return;
    found.undone.push_back(
        problem_at(struck, "only printed",
                   "the monitor has exit codes for other faults, but only printed this one"));
  }
}

}  // namespace failsim::cli::sweep::checks
