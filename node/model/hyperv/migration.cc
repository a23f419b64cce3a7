// Live migrations with their statistics. job.cc shows the same tasks as Hyper-V does.
#include <algorithm>

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/migration/precopy_policy.h"
#include "cluster/migration/progress.h"
#include "cluster/request/form.h"
#include "cluster/state/job_row.h"
#include "cluster/state/object_name.h"
#include "cluster/state/outages.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

// Returns the source node's report, if the migration is transferring memory right now.
const pb::PeerMessage::LiveReply* transfer_of(const Object& migration) {
  const pb::Task& task = *migration.task;
  if (task.complete() || migration.state().waiting_jobs().contains(task.id())) return nullptr;
  const auto* live = migration.live(task.job().vm());
  return live != nullptr && live->has_transfer() ? live : nullptr;
}

const pb::MigrationStatistics& statistics_of(const Object& migration) {
  const auto* transfer = transfer_of(migration);
  return transfer != nullptr ? transfer->statistics() : migration.task->job().statistics();
}

constexpr Property kRoundProperties[] = {
    {{.json = "number"},
     kUint32,
     "The number of the round, from 0.",
     [](const Object& round) -> Value { return round.round->number(); }},
    {{.json = "bytes_sent"},
     kUint64,
     "The bytes sent in the round.",
     [](const Object& round) -> Value { return round.round->sent_bytes(); }},
    {{.json = "duration_ms"},
     kSint64,
     "The duration of the round.",
     [](const Object& round) -> Value { return round.round->duration_ns() / kMillisecond; }},
    {{.json = "bytes_dirty"},
     kUint64,
     "The dirty memory at the end of the round.",
     [](const Object& round) -> Value { return round.round->dirty_bytes(); }},
    {{.json = "sent_bytes_per_second"},
     kUint64,
     "The estimated throughput of the link.",
     [](const Object& round) -> Value { return round.round->sent_bytes_per_second(); }},
    {{.json = "dirty_bytes_per_second"},
     kUint64,
     "The estimated dirty rate of the guest.",
     [](const Object& round) -> Value { return round.round->dirty_bytes_per_second(); }},
    {{.json = "throttle_percent"},
     kUint32,
     "The throttling of the guest during the round.",
     [](const Object& round) -> Value { return round.round->throttle_percent(); }},
    {{.json = "decision"},
     or_null(kText),
     "What the source node decided after the round.",
     [](const Object& round) {
       const std::uint32_t decision = round.round->decision();
       if (decision > static_cast<std::uint32_t>(PrecopyDecision::kPostCopy)) return Value();
       return Value(name(static_cast<PrecopyDecision>(decision)));
     }},
};
constexpr Class kRound = {
    .schema = "Round", .help = "One round of pre-copy.", .properties = kRoundProperties};

Value rounds_of(const Object& migration) {
  const auto* transfer = transfer_of(migration);
  const auto& stored = migration.task->job().rounds();
  const bool is_live_newer = transfer != nullptr && transfer->rounds_size() > stored.size();
  std::vector<Value> rounds;
  for (const pb::MigrationRound& round : is_live_newer ? transfer->rounds() : stored) {
    rounds.push_back(embed(kRound, {.round = &round}));
  }
  return rounds;
}

Value digest_match(const Object& migration) {
  const auto digest = migration.task->job().statistics().digest();
  if (digest == pb::MigrationStatistics::DIGEST_UNKNOWN) return {};
  return digest == pb::MigrationStatistics::DIGEST_MATCH;
}

// Returns the outages that began during the migration, as far as its VM still keeps them.
std::vector<const pb::Outage*> outages_during(const Object& migration) {
  std::vector<const pb::Outage*> outages;
  const pb::Vm* vm = migration.state().vm(migration.task->job().vm());
  if (vm == nullptr) return outages;
  // An open outage is only a guess while the source node reports that the guest still executes.
  const auto* source = transfer_of(migration);
  const bool executes = source != nullptr && source->executing();
  for (const pb::Outage& outage : vm->outages()) {
    const bool is_downtime =
        is_downtime_of_job(outage) || migration.task->job().restarted_elsewhere();
    if (outage.job() == migration.task->id() && is_downtime &&
        (outage.end_ns() != 0 || outage.is_wait() || !executes)) {
      outages.push_back(&outage);
    }
  }
  return outages;
}

const pb::Outage* open_outage_during(const Object& migration) {
  const std::vector<const pb::Outage*> outages = outages_during(migration);
  return !outages.empty() && outages.back()->end_ns() == 0 ? outages.back() : nullptr;
}

// A blackout of less than a millisecond reads as 1, so that 0 always means no downtime.
Value migration_downtime_ms(const Object& migration) {
  const pb::MigrationJob& job = migration.task->job();
  Duration downtime = job.outages_ns();
  if (const pb::Outage* open = open_outage_during(migration)) {
    downtime +=
        length_of(*open, migration.snapshot->now() + migration.state().cluster().passed_ns());
  }
  // The downtime is at least the blackout that the target node measured.
  downtime = std::max<Duration>(downtime, job.statistics().downtime_ns());
  return downtime == 0 ? 0 : std::max<Duration>(1, downtime / kMillisecond);
}

constexpr Property kMigrationProperties[] = {
    {{.json = "job_id"}, kUint64, "The number of the migration job.", task_id},
    {{.json = "vm"}, reference_to(kVm), "The VM that is migrated.", migrated_vm},
    {{.json = "from", .scenario = "source"},
     or_null(reference_to(kNode)),
     "The source node.",
     [](const Object& migration) { return node_key(migration, migration.task->job().source()); }},
    {{.json = "to", .scenario = "target"},
     or_null(reference_to(kNode)),
     "The target node.",
     migration_target},
    {{.json = "status"},
     kText,
     "The state for people: Queued, Setup, Data Transfer, Suspended, Move, Success, Canceled or "
     "Failure.",
     [](const Object& migration) -> Value { return migration_status(migration.task->job()); }},
    {{.json = "migration_state"},
     one_of(kMigrationState),
     "The phase of the migration.",
     [](const Object& migration) -> Value { return migration.task->job().phase(); }},
    ticking({{.json = "migration_progress", .metric = "progress_percent"},
             kUint32,
             "The percentage of the VM's memory that has arrived at least once. It never "
             "decreases, and stays at 99 until the migration has succeeded.",
             [](const Object& migration) -> Value { return migration_progress(migration); }}),
    {{.json = "job_state", .scenario = "job_state"},
     one_of(kJobState),
     "The state of the job.",
     [](const Object& migration) -> Value { return migration.task->job().job_state(); }},
    {{.json = "result", .scenario = "result"},
     or_null(one_of(kTaskResult)),
     "How the migration ended, if it has.",
     task_result},
    {{.json = "is_complete"}, kFlag, "True if the migration has ended.", task_is_complete},
    {{.json = "rounds", .metric = "rounds"},
     kUint32,
     "Completed pre-copy rounds.",
     [](const Object& migration) -> Value { return statistics_of(migration).rounds(); }},
    ticking(
        {{.json = "bytes_sent", .metric = "sent_bytes"},
         kUint64,
         "Bytes sent.",
         [](const Object& migration) -> Value { return statistics_of(migration).bytes_sent(); }}),
    ticking({{.json = "bytes_remaining", .metric = "remaining_bytes"},
             kUint64,
             "Estimated bytes that remain to be sent.",
             [](const Object& migration) -> Value {
               const auto* transfer = transfer_of(migration);
               return transfer != nullptr ? transfer->bytes_remaining() : 0;
             }}),
    {{.json = "dirty_bytes_per_second", .metric = "dirty_bytes_per_second"},
     kUint64,
     "Rate at which the unthrottled guest dirties memory.",
     [](const Object& migration) -> Value {
       return statistics_of(migration).dirty_bytes_per_second();
     }},
    {{.json = "working_set_bytes", .metric = "working_set_bytes"},
     kUint64,
     "Size of the memory that the guest writes to.",
     [](const Object& migration) -> Value { return statistics_of(migration).working_set_bytes(); }},
    ticking({{.json = "sent_bytes_per_second", .metric = "link_bytes_per_second"},
             kUint64,
             "Measured throughput of the migration link; 0 while the migration is suspended.",
             [](const Object& migration) -> Value {
               if (stands_still(standing_of(migration.task->job()).state)) return 0;
               return statistics_of(migration).sent_bytes_per_second();
             }}),
    {{.json = "throttle_percent", .metric = "throttle_percent", .scenario = "throttle"},
     kUint32,
     "Share of the guest's CPU time removed by throttling.",
     [](const Object& migration) -> Value { return statistics_of(migration).throttle_percent(); }},
    {{.json = "not_converging"},
     kText,
     "Why pre-copy will not converge; empty if it will.",
     [](const Object& migration) -> Value { return statistics_of(migration).not_converging(); }},
    {{.json = "expected_total_ms", .metric = "expected_total_seconds"},
     kSint64,
     "Predicted duration; 0 if not known yet.",
     [](const Object& migration) -> Value {
       const Duration transfer = statistics_of(migration).expected_total_ns();
       return transfer == 0
                  ? 0
                  : transfer / kMillisecond + migration.task->job().setup_ns() / kMillisecond;
     }},
    {{.json = "expected_downtime_ms", .metric = "expected_downtime_seconds"},
     kSint64,
     "Predicted downtime; 0 if not known yet.",
     [](const Object& migration) -> Value {
       return statistics_of(migration).expected_downtime_ns() / kMillisecond;
     }},
    ticking({{.json = "total_ms", .metric = "total_seconds"},
             kSint64,
             "How long the migration has run.",
             [](const Object& migration) -> Value {
               return migration_elapsed(migration) / kMillisecond;
             }}),
    ticking({{.json = "downtime_ms", .metric = "downtime_seconds"},
             kSint64,
             "Total length of the VM's outages that began during the migration.",
             migration_downtime_ms}),
    {{.json = "is_downtime_estimate"},
     kFlag,
     "True if one of these outages is an estimate.",
     [](const Object& migration) -> Value {
       return std::ranges::any_of(outages_during(migration), &pb::Outage::is_estimate);
     }},
    {{.json = "is_vm_down"},
     kFlag,
     "True if one of these outages has not ended.",
     [](const Object& migration) -> Value { return open_outage_during(migration) != nullptr; }},
    {{.json = "downtime_limit_ms"},
     kSint64,
     "The downtime that pre-copy aims for.",
     [](const Object& migration) -> Value {
       return migration.task->job().parameters().downtime_limit_ns() / kMillisecond;
     }},
    {{.json = "max_downtime_ms"},
     kSint64,
     "The longest downtime that is allowed; 0 if there is no limit.",
     [](const Object& migration) -> Value {
       return migration.task->job().parameters().max_downtime_ns() / kMillisecond;
     }},
    {{.json = "downtime_cause"},
     kText,
     "Why the downtime exceeded its limit; empty if it did not.",
     [](const Object& migration) -> Value { return statistics_of(migration).downtime_cause(); }},
    {{.json = "forced_switch", .scenario = "forced"},
     kFlag,
     "True if a limit ended pre-copy before it converged.",
     [](const Object& migration) -> Value { return statistics_of(migration).forced_switch(); }},
    {{.json = "post_copy"},
     kFlag,
     "True if the guest resumes before all its memory has arrived.",
     [](const Object& migration) -> Value { return migration.task->job().post_copy(); }},
    {{.json = "requested_pages"},
     kUint64,
     "The pages that the guest waited for during post-copy.",
     [](const Object& migration) -> Value { return statistics_of(migration).requested_pages(); }},
    {{.json = "followed_pages"},
     kUint64,
     "The pages that arrived during post-copy.",
     [](const Object& migration) -> Value { return statistics_of(migration).followed_pages(); }},
    {{.json = "stalled_ms"},
     kSint64,
     "How long the guest waited for pages during post-copy.",
     [](const Object& migration) -> Value {
       return statistics_of(migration).stalled_ns() / kMillisecond;
     }},
    {{.json = "streams"},
     kUint32,
     "The number of connections that carry memory pages.",
     [](const Object& migration) -> Value {
       return std::max(migration.task->job().parameters().streams(), 1U);
     }},
    {{.json = "compression"},
     kText,
     "The compression of memory pages.",
     [](const Object& migration) -> Value {
       return request::word_of(migration.task->job().parameters().compression());
     }},
    {{.json = "zero_pages"},
     kUint64,
     "The pages that contained only zeros.",
     [](const Object& migration) -> Value { return statistics_of(migration).zero_pages(); }},
    {{.json = "duplicate_pages"},
     kUint64,
     "The pages that equalled a page that was sent before.",
     [](const Object& migration) -> Value { return statistics_of(migration).duplicate_pages(); }},
    {{.json = "compressed_pages"},
     kUint64,
     "The pages that were sent compressed.",
     [](const Object& migration) -> Value { return statistics_of(migration).compressed_pages(); }},
    {{.json = "digest_match"},
     or_null(kFlag),
     "True if every page on the target node is correct; null until all are checked.",
     digest_match},
    {{.json = "restarted_elsewhere", .scenario = "restarted"},
     kFlag,
     "True if the migration did not succeed, and its guest was lost before the end and has been "
     "restarted, on any node.",
     [](const Object& migration) -> Value { return migration.task->job().restarted_elsewhere(); }},
    {{.json = "rounds_record"},
     many(embedded(kRound)),
     "The latest rounds of pre-copy.",
     rounds_of},
    {{.json = "error"}, or_null(embedded(kTaskError)), "Why the migration failed.", task_error},
    {{.metric = "under_way"},
     kFlag,
     "1 while the migration is in progress.",
     [](const Object& migration) -> Value { return !migration.task->complete(); }},
    {{.metric = "suspended"},
     kFlag,
     "1 while the migration is suspended.",
     [](const Object& migration) -> Value {
       return stands_still(standing_of(migration.task->job()).state);
     }},
    {{.metric = "not_converging"},
     kFlag,
     "1 if the remaining memory cannot be sent within the downtime limit.",
     [](const Object& migration) -> Value {
       return !statistics_of(migration).not_converging().empty();
     }},
};

constexpr std::string_view kMigrationColumns[] = {
    "job_id", "vm", "from", "to", "job_state", "migration_progress", "downtime_ms", "status"};
constexpr Metrics::Label kMigrationLabels[] = {{"vm", "vm"}, {"from", "from"}, {"to", "to"}};

Objects latest_migrations(const Snapshot& snapshot) {
  Objects migrations;
  for (const auto& [name, vm] : snapshot.state.vms()) {
    const pb::Task* task = snapshot.state.last_migration(name);
    if (task != nullptr) migrations.push_back(task_object(kMigration, snapshot, *task));
  }
  return migrations;
}

Result<Object> find_migration(const Snapshot& snapshot, const std::string& typed) {
  const std::string vm = snapshot.state.vm_name(typed);
  if (const pb::Task* task = snapshot.state.last_migration(vm)) {
    return task_object(kMigration, snapshot, *task);
  }
  if (snapshot.state.vm(vm) == nullptr) return no_such_vm(vm);
  return Error{Code::kNotFound, "VM '" + vm + "' has not been migrated yet.",
               "Start a migration: 'failsim migrate " + quoted_name(vm) + " --to NODE'."};
}

}  // namespace

const Enum kMigrationState{"MigrationState", Kind::kUint32, kRange<0, kMigrationStateCount - 1>,
                           checked_word<migration_state_of>};

Objects migration_objects(const Class& type, const Snapshot& snapshot) {
  Objects migrations;
  for (const auto& [id, task] : snapshot.state.tasks()) {
    if (task->has_job()) migrations.push_back(task_object(type, snapshot, *task));
  }
  return migrations;
}

Value migrated_vm(const Object& object) {
  return object.task->job().vm();
}

Value migration_target(const Object& object) {
  return node_key(object, object.task->job().target());
}

Duration migration_elapsed(const Object& migration) {
  const pb::MigrationJob& job = migration.task->job();
  const bool has_ended = migration.task->complete();
  if (job.started_wall_ns() != 0) {
    return std::max<Duration>(
        0, (has_ended ? job.ended_wall_ns() : migration.snapshot->now()) - job.started_wall_ns());
  }
  // The job is queued, or has not recorded the Unix time of its start.
  if (job.started_ns() == 0) return 0;
  return (has_ended ? job.ended_ns() : migration.state().cluster().time_ns()) - job.started_ns();
}

// The source node's figure is capped at the value with which the next phase begins. Otherwise, the
// progress would fall when the source node is no longer asked.
std::uint32_t migration_progress(const Object& migration) {
  const auto* transfer = transfer_of(migration);
  if (transfer == nullptr) return migration.task->progress();
  return std::max(migration.task->progress(),
                  std::min(transfer->migration_progress(), kProgressWithAllMemory));
}

std::uint32_t migration_progress(const Snapshot& snapshot, const std::string& vm) {
  const pb::Task* task = snapshot.state.last_migration(vm);
  return task == nullptr ? 0 : migration_progress(task_object(kMigration, snapshot, *task));
}

const Class kMigration = {
    .name = "migration",
    .schema = "Migration",
    .path = "/v1/migrations",
    .help = "A current or recent live migration. The name of a VM selects its latest migration.",
    .list = [](const Snapshot& snapshot) { return migration_objects(kMigration, snapshot); },
    .find = find_migration,
    .properties = kMigrationProperties,
    .columns = kMigrationColumns,
    .live = LiveData::kMigratingVms,
    .metrics = {"failsim_migration_", kMigrationLabels, latest_migrations},
    .comparison = kNotCompared,
};

}  // namespace failsim::model
