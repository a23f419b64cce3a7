// Handles requests about an existing migration job: RequestStateChange and cancel.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

// Cancels the VM's queued or running migration, unless it has reached the Move phase.
void cancel_migration_if_possible(Change& change, const pb::Vm& vm);
void apply_cancel_migration(Change& change, const pb::Request::CancelMigration& request);
void apply_request_state_change(Change& change, const pb::Request::RequestStateChange& request);
// Ends the VM's queued migration, if it has one. The VM's MigrationState does not change, because
// the job has not begun.
void end_waiting_migration(Change& change, const pb::Vm& vm, MigrationState outcome,
                           JobState ends_in, VMTaskResult result, const Error& error,
                           std::string_view check = "");
void apply_cancel_task(Change& change, const pb::Request::CancelTask& request);

}  // namespace failsim
