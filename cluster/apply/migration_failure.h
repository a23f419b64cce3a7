// Writes the event "migration-failed", which gives the cause of every live migration that did not
// succeed.
#pragma once

#include <string_view>

#include "cluster/apply/change.h"

namespace failsim {

// Reports a job that has failed or was canceled. `job` is its row from before it ended.
void report_ended_migration(Change& change, const pb::Task& job, MigrationState outcome,
                            const Error& error, std::string_view check);

// Reports a refused live migration of a running VM. A mistake in the request, such as an unknown
// target or a VM that is busy, is not reported.
void report_refused_migration(Change& change, const pb::Request::Migrate& request);

// Reports a group that a drain has given up on, if it is a VM that would have been live-migrated.
void report_undrained_vm(Change& change, const pb::Vm& group);

}  // namespace failsim
