// What was observed in one run of the swept program. The runner fills it in. The cases of a sweep
// and its verdicts are computed from it, without a cluster.
//
// All times are Unix times in nanoseconds on the clock of the run (run_clock.h).
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/incident/evidence.h"
#include "tools/analysis/sweep/faults/request.h"
#include "tools/analysis/sweep/judge/end_state.h"
#include "tools/analysis/sweep/program/program.h"
#include "tools/analysis/sweep/service/service_run.h"
#include "tools/base/errors.h"

namespace failsim::cli::sweep {

inline constexpr std::size_t kMostChanges = 1000;
inline constexpr std::chrono::hours kLongWait{1};

// A line of the timeline.
struct Entry {
  std::int64_t time_ns = 0;
  std::uint64_t last_event = 0;  // It belongs after this event.
  std::string kind;              // It is "read", "change", "error" or "fault".
  std::string text;
  std::uint64_t repeats = 1;
  Origin origin = {};
  std::int64_t last_ns = 0;  // The last repetition was at this time.
};

// A fault that has hit.
struct PerformedFault {
  enum class Effect : std::uint8_t {
    kFailsRequest,   // A change or a read was not served.
    kHidesAnswer,    // The request was served, but its answer was lost or late.
    kHindersWork,    // Migrations or repairs failed, or were slow.
    kKillsNodes,     // This includes a node that was dead before the start.
    kKeepsNodeDown,  // A node that the program stopped returned late, or not during the run.
    kPausesNode,     // Somebody else paused the node before the start.
    kTakesWitness,
    kTakesMemory,
    kFailsRoles,
    kTakesVolumes,
    kTakesNetwork,
    kInterrupts,  // The program was killed.
    kRunsTwice,   // Two copies of the program ran at once.
  };

  std::string kind;  // It is a name such as "source-dies-before".
  Effect effect = Effect::kFailsRequest;
  std::string request = {};  // This names the request that it struck. It is empty at the start.
  std::vector<std::string> nodes = {};
  std::vector<std::uint64_t> ids = {};  // The cluster's faults with these IDs performed it.
  std::int64_t from_ns = 0;
  std::int64_t until_ns = 0;  // It was healed at this time, or never if this is 0.
  // A fault that tests the program's patience reached its full length at this time, or never if 0.
  std::int64_t expired_ns = 0;
  bool has_struck_retry = false;

  bool strikes_objects() const {
    return effect == Effect::kFailsRoles || effect == Effect::kTakesVolumes ||
           effect == Effect::kTakesNetwork;
  }
};

// The program's own code kept repeating a request, or waited for its response.
struct LongWait {
  Request request;
  std::int64_t from_ns = 0;
  std::int64_t until_ns = 0;
  bool is_for_response = false;
};

struct Problem {
  std::string check;  // Failures are grouped by this name, such as "paused".
  std::string text;   // An example is "HV02 is left paused, and the command exited with 0".
  // These describe the request that did the harm, or whose failure was ignored, if there is one.
  std::string request = {};
  std::string title = {};
  Origin origin = {};
};

// A condition of --always became false, or was false when the program began.
struct Violation {
  std::string condition;
  std::int64_t time_ns = 0;
};

struct ReadKind {
  std::string caller;   // This is the cmdlet or the command, if the client reports one.
  std::string request;  // An example is "listObjects/vm".

  auto operator<=>(const ReadKind&) const = default;
};

struct Run {
  std::string noun = "command";  // Messages call the program a "command" or a "script".
  ProgramEnd program;
  std::optional<ProgramEnd> other_copy;  // It is set with --twice.
  std::int64_t began_ns = 0;
  std::int64_t ended_ns = 0;  // The program, or its last copy, ended at this time.

  // With --service, `program` has only the duration, and the output that explains a failure.
  std::optional<ServiceRun> service;

  std::uint64_t requests = 0;
  // It has at most kMostChanges + 1 elements, and no retries under the same ID.
  std::vector<Request> changes;
  // These requests have a name but no number: reads, and the local `failsim node kill|start|stop`.
  std::vector<Request> reads;
  std::vector<Request> power_actions;
  // These cmdlets and commands have failed to make their change, with or without a request.
  std::vector<Request> failed_calls;
  std::set<ReadKind> read_kinds;  // The reads of PowerShell properties are left out.
  std::vector<Entry> timeline;
  std::vector<LongWait> long_waits;
  std::vector<json::object> events;

  std::vector<PerformedFault> faults;
  std::string missed_fault;  // This says why a fault did not hit, and is usually empty.
  // These faults were still active when the program ended, and were healed for the checks.
  std::vector<std::string> healed_faults;
  // This is collected before that, if the plan of the run asks for it.
  std::shared_ptr<const incident::Evidence> evidence_at_exit;

  EndState start;  // This is the state of the snapshot, before any fault.
  // The rest is observed when the cluster has become idle.
  std::optional<EndState> end;  // It is empty if the cluster was left without quorum.
  std::shared_ptr<const incident::Evidence> evidence;  // It is also collected without quorum.
  std::string in_progress;  // This says why the cluster did not become idle, and is usually empty.
  std::vector<Violation> violations;
  std::vector<Problem> failed_user_checks;  // They are those of --expect and --check.
};

}  // namespace failsim::cli::sweep
