// Runs a scenario in the virtual world.
#pragma once

#include <map>
#include <ostream>
#include <vector>

#include "node/incident/evidence.h"
#include "tools/check/fact.h"
#include "tools/scenario/outcome.h"
#include "tools/scenario/scenario.h"

namespace failsim::sim {
class Injector;
class World;
}  // namespace failsim::sim

namespace failsim::scenario {

class VirtualActions;

// Looks into a run, and may hold it up for as long as it likes.
class Spectator {
 public:
  virtual ~Spectator() = default;
  // The three last until ended() returns.
  virtual void seated(sim::World& world, sim::Injector& faults, VirtualActions& actions) = 0;
  // After each step of the world, once the cluster is ready.
  virtual void stepped() = 0;
  virtual void ended(const Outcome& outcome) = 0;
};

struct VirtualRunOptions {
  std::ostream* trace_lines = nullptr;  // every line of the trace, if somebody reads
  history::Sink* sink = nullptr;        // gets every fact of the run
  // Goes on when a fault could not be injected: what was drawn may find its node dead. It is
  // counted.
  bool skips_refused_faults = false;
  bool stops_at_violation = false;  // of an invariant: ends with the first
  bool encodes_messages = false;    // each travels as bytes, which changes nothing of the run
  FaultCourse* faults = nullptr;    // is told, if somebody asks
  Spectator* spectator = nullptr;
  incident::Evidence* evidence = nullptr;  // It is filled in at the end of the run.
};

// The scenario has passed lint. The invariants are checked at every step; the same scenario gives
// the same outcome, trace hash included, on any machine. Steps end with the first one that fails;
// the recovery is asked for only when all of them passed.
Outcome run_virtual(const Scenario& scenario, const VirtualRunOptions& options = {});

// Runs it twice: a difference is a violation "replay".
Outcome run_virtual_twice(const Scenario& scenario, const VirtualRunOptions& options = {});

}  // namespace failsim::scenario
