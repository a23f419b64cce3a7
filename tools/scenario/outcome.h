// What came of a run, in either world.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cluster/base/time.h"
#include "tools/check/invariants/invariants.h"
#include "tools/check/verdict.h"

namespace failsim::history {
class Checker;
}  // namespace failsim::history

namespace failsim::scenario {

class LeadUp;
struct Inject;

using history::name;
using history::Verdict;
using history::verdict_of;
using history::worse;

// What became of the faults of a run, by their place in the scenario that was run: of each, time
// after time, whether it was injected. One that never struck counts as refused once.
using FaultCourse = std::map<const Inject*, std::vector<bool>>;

struct Outcome {
  Verdict verdict = Verdict::kPass;
  // Invariants by their label (S1, L3, raft); "expect", "hold", "answer", "events", "trigger",
  // "inject", "replay" for what the scenario itself asked, with file, line and column in the text;
  // "crash" (a process ended by itself), "facts" (what happened is not known), "timeout".
  std::vector<invariants::Violation> violations;
  std::vector<std::string> events;  // as pinned: one line each, without number and time
  std::set<std::string> event_objects;  // The objects of `events`, such as "vm/web".
  // The last steps and events before the first violation, one line each; empty if the run passed.
  std::vector<std::string> lead_up;
  std::map<std::string, std::uint64_t> evaluations;  // of each invariant
  std::map<std::string, std::uint64_t> coverage;     // what happened, how often
  std::uint64_t trace_hash = 0;                      // virtual only
  Duration duration = 0;

  void add(const std::string& label, std::string text, Time at = 0);  // the verdict follows
  // Adds what the checker has found. `ready_at` is the time of the first step on the checker's
  // clock.
  void add_findings(const history::Checker& checker, const LeadUp& steps, Time ready_at);
};

// Names the kind of the worst violation in a few words, such as "an invariant was violated".
// Returns an empty string if the run passed.
std::string cause_of(const Outcome& outcome);

}  // namespace failsim::scenario
