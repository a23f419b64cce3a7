// The backend of `up --on virtual`. The supervisor runs the whole cluster as a simulation, and
// serves each node at its usual address. Only the evidence outlives the supervisor.
//
// It takes these commands besides those of tools/backend/client/control.h:
//
//   dump          {"node"} -> {"raw_content"}: the database, as `failsim-node dump` prints it
//   evidence      -> {"raw_content"}: what evidence.json would contain now (evidence_saver.h)
//   time          {"is_paused"?} -> {"time","advanced_ms","is_paused"}
//   time-run      {"ns","ends_at_change"} -> {"ns","has_changed"}: skips for a short real time
//   wall-time     -> {"ns"}: the simulated Unix time, without what `time advance` has added
//   guests        -> {"executing"}: what the growth of the journals shows on real processes
//   fault         without "id", it resolves the fault -> {"id","order","weakened"}
//   fault-aim     {"vm_id","line","phase","percent"}: injects a fault at a migration's breakpoint
//   fault-struck  {"vm_id"} -> the answer of `fault`, or {} while the breakpoint is ahead
//   probe-start   starts a probe (probe.h), if the backend can make one
//   probe-stop    ends the probe -> its findings
#pragma once

#include "tools/backend/backend.h"
#include "tools/backend/virtual/probe.h"

namespace failsim::cli {

// The backends that one factory makes share their snapshots, and whether the clock is paused.
MakeBackend virtual_backend_factory(MakeProbe make_probe = nullptr);

}  // namespace failsim::cli
