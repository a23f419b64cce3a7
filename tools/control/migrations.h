// The operations on a live migration that take more than one request.
#pragma once

#include "cluster/migration/job.h"
#include "tools/control/cluster.h"

namespace failsim::control {

// Performs `migrate suspend` or `migrate resume`, and returns the job once it is in that state.
Task<TaskId> suspend_or_resume(Cluster& cluster, std::string vm, RequestedState state);

// A fault that waits for one moment of a migration (cluster/fault/migration_fault.h).
struct AimedFault {
  std::string vm;
  fault::MigrationFault fault;
  TaskId job_under_way = 0;  // This is the migration that the VM already had, or 0.
  Trap::Inject inject;
  std::unique_ptr<Trap> trap;  // It is null for a fault that strikes at once.
};

// Checks the fault and sets its breakpoint. The caller starts the migration afterwards, so a fault
// that cannot be injected starts nothing.
Task<AimedFault> aim_fault(Cluster& cluster, std::string vm, fault::MigrationFault fault);
// Waits until the job reaches the breakpoint, injects the fault, and lets the job continue. If the
// fault never strikes, the error is kNoMatch. `waiting` may be empty, and is called now and then.
Task<Strike> strike(Cluster& cluster, AimedFault aimed, TaskId job, std::function<void()> waiting);

// Returns true if the fault has not ended yet. A failpoint that nothing has reached never struck,
// so it is healed, and the error is kNoMatch.
bool is_still_active(Faults& faults, const fault::MigrationFault& fault, const Strike& strike);

// Injects the fault for a migration between these nodes. Any error becomes one of kNoMatch.
InjectedFault inject_aimed(const fault::MigrationFault& fault, const ClusterNames& names,
                           const std::function<fault::MigrationNodes()>& nodes,
                           const std::function<InjectedFault(const fault::Order&)>& inject);

}  // namespace failsim::control
