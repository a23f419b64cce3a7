// Takes a live migration through Setup, Data Transfer and Move.
//
// The job is authoritative, and MigrationState follows it. Of a completion and an abort, the first
// in the log wins. A cancel is accepted before the Move entry and refused after it.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

void apply_migrate(Change& change, const pb::Request::Migrate& request,
                   pb::Trigger trigger = pb::TRIGGER_MOVE);
// Begins the queued jobs whose turn has come.
void begin_due_migrations(Change& change);
void apply_advance_migration(Change& change, const pb::Command::AdvanceMigration& command);
void apply_complete_migration(Change& change, const pb::Command::CompleteMigration& command);
void apply_abort_migration(Change& change, const pb::Command::AbortMigration& command);
void apply_finish_migration(Change& change, const pb::Command::FinishMigration& command);
void apply_report_digest(Change& change, const pb::Command::ReportDigest& command);
void apply_report_not_converging(Change& change, const pb::Command::ReportNotConverging& command);
void apply_pages_complete(Change& change, const pb::Command::PagesComplete& command);
void apply_keep_rounds(Change& change, const pb::Command::KeepRounds& command);

}  // namespace failsim
