#include "tools/cli/exit_codes.h"

#include <string>
#include <vector>

#include "tools/base/errors.h"
#include "tools/check/verdict.h"

namespace failsim::cli {
namespace {

constexpr int of(history::Verdict verdict) {
  return static_cast<int>(verdict);
}

constexpr ExitCode kExitCodes[] = {
    {0, "the command succeeded and found no invariant violation"},
    {kExitFailed,
     "the command was rejected or failed. For a scenario or simulation, the run violated an "
     "invariant, failed an expectation or produced unexpected events. For a fault sweep, a run "
     "failed. `failsim run` passes on the exit code of its program, unless that is 0"},
    {of(history::Verdict::kLiveness),
     "a scenario or simulation violated a liveness requirement: something did not happen in time"},
    {of(history::Verdict::kInconclusive),
     "a scenario, simulation or fault sweep was inconclusive: a trigger never fired, or a fault or "
     "an invariant "
     "was never "
     "exercised"},
    {kExitDiverged,
     "the run was not deterministic: a replay diverged, or one seed produced two different traces"},
    {kExitCanceled, "the migration was canceled; the VM is on the source node"},
    {kExitOnSource, "the migration failed; the VM is on the source node"},
    {kExitElsewhere, "the migration failed, and the VM was restarted from its disk"},
    {kExitUsage, "usage error: a command, an option or a value is invalid or out of range"},
    {kExitNotReachable, "no node of the cluster responds"},
    {kExitInternal, "internal error: a bug in failsim, or a damaged recording"},
    {kExitTryAgain,
     "try again: an election is in progress, or no leader has committed the request yet"},
    {kExitNotFound, "there is no such VM, node, task, property, fault or cluster"},
    {kExitNoQuorum, "the cluster has no quorum"},
    {kExitExists, "the object already exists"},
    {kExitNoOwner, "no node can own the VM"},
    {kExitTimeout, "timeout; the outcome of the request may be unknown"},
    {kExitInterrupted, "interrupted by Control-C"},
};

}  // namespace

std::span<const ExitCode> exit_codes() {
  return kExitCodes;
}

void show_exit_codes(Output& output) {
  json::array rows;
  for (const ExitCode& code : kExitCodes) {
    rows.push_back(json::object{{"exit", code.number}, {"meaning", std::string(code.meaning)}});
  }
  if (output.json()) return output.data(rows);
  output.table_of(rows, {"exit", "meaning"});
}

}  // namespace failsim::cli
