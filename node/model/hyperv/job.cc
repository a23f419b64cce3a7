// Migration jobs: the WMI class Msvm_MigrationJob.
#include "cluster/migration/job.h"

#include <algorithm>
#include <limits>

#include "cluster/apply/apply.h"
#include "cluster/state/job_row.h"
#include "cluster/state/migration_queue.h"
#include "cluster/state/object_name.h"
#include "cluster/vm/task_result.h"
#include "node/base/markup.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

constexpr std::string_view kMigrationJobName = "Moving Virtual System";
constexpr std::uint32_t kMigrationTypes[] = {kLiveMigrationType};
constexpr Enum kMigrationType{"MigrationType", Kind::kUint16, kMigrationTypes,
                              [](std::uint32_t) { return std::string("VirtualSystem"); }};
constexpr Enum kJobType{"JobType", Kind::kUint16, kRange<305, 305>,
                        [](std::uint32_t) { return std::string(kMigrationJobName); }};
constexpr Enum kOperationalStatus{"OperationalStatus", Kind::kUint16, kRange<2, 2>,
                                  [](std::uint32_t) { return std::string("OK"); }};
constexpr std::uint32_t kHealthOk = 5;
constexpr std::uint32_t kHealthNonRecoverable = 30;
constexpr std::uint32_t kHealthStates[] = {kHealthOk, kHealthNonRecoverable};
constexpr Enum kHealthState{
    "HealthState", Kind::kUint16, kHealthStates, [](std::uint32_t health) {
      return std::string(health == kHealthOk ? "OK" : "Non-recoverable error");
    }};
// A job also lists rejected requests. 0, 7 and 32768 stand for the invalid and the reserved ranges.
constexpr std::uint32_t kRequestedStates[] = {0, 2, 3, 4, 5, 6, 7, 32768};
constexpr Enum kRequestedState{
    "RequestedState", Kind::kUint16, kRequestedStates,
    [](std::uint32_t state) { return std::string(requested_state_name(state)); }};
constexpr std::uint32_t kReturnValues[] = {0,     4096,  4098,  32768, 32769, 32770, 32771,
                                           32772, 32773, 32774, 32775, 32776, 32777, 32778};
constexpr Enum kReturnValue{"ReturnValue", Kind::kUint32, kReturnValues,
                            checked_word<return_value_of>};

JobState job_state(const Object& job) {
  return *job_state_of(job.task->job().job_state());
}

// Returns the cluster time at which the job was requested. A queued job recorded a Start then.
Duration submitted_at(const pb::MigrationJob& job) {
  const bool has_waited =
      job.requests_size() > 0 &&
      job.requests(0).requested_state() == static_cast<std::uint32_t>(RequestedState::kStart) &&
      (job.started_ns() == 0 || job.requests(0).at_ns() < job.started_ns());
  if (has_waited) return job.requests(0).at_ns();
  return job.started_ns() != 0 ? job.started_ns() : job.state_changed_ns();
}

// Converts cluster time to wall time, by its distance from the time of the request.
Value wall_time(const Object& job, Duration cluster_time) {
  return job.task->created_wall_ns() + (cluster_time - submitted_at(job.task->job()));
}

constexpr Property kStateRequestProperties[] = {
    {{.json = "requested_state"},
     one_of(kRequestedState),
     "The state that was requested.",
     [](const Object& job) -> Value { return job.request->requested_state(); }},
    {{.json = "return_value"},
     one_of(kReturnValue),
     "The immediate answer to the request.",
     [](const Object& job) -> Value { return job.request->return_value(); }},
    {{.json = "time"},
     kTime,
     "When the request was made.",
     [](const Object& job) { return wall_time(job, job.request->at_ns()); }},
    {{.json = "deadline"},
     or_null(kTime),
     "The end of the request's TimeoutPeriod.",
     [](const Object& job) {
       return job.request->deadline_ns() == 0 ? Value()
                                              : wall_time(job, job.request->deadline_ns());
     }},
    {{.json = "outcome"},
     kText,
     "What became of the request; empty while it is in progress.",
     [](const Object& job) -> Value { return job.request->outcome(); }},
};
constexpr Class kStateRequest = {.schema = "StateRequest",
                                 .help = "A call of a job's method RequestStateChange.",
                                 .properties = kStateRequestProperties};

Value state_requests(const Object& job) {
  std::vector<Value> requests;
  Object one = job;
  for (const pb::StateRequest& request : job.task->job().requests()) {
    one.request = &request;
    requests.push_back(embed(kStateRequest, one));
  }
  return requests;
}

Value job_status(const Object& job) {
  const JobState state = job_state(job);
  if (state == JobState::kNew) return failsim::stored_text(why_it_waits(job.state(), *job.task));
  if (job.task->complete()) return name(state);
  if (job.task->job().phase() == 0) return "The target takes over";
  return std::string(name(state)) + " in " + kMigrationState.word(job.task->job().phase());
}

Value is_cancellable(const Object& job) {
  const auto terminate = static_cast<std::uint32_t>(RequestedState::kTerminate);
  return answer(standing_of(job.task->job()), terminate).value == ReturnValue::kCompleted;
}

// Scripts wait for a migration by looking for "Job is running", so every job that will go on by
// itself has that text.
Value job_status_descriptions(const Object& job) {
  const JobState state = job_state(job);
  const char* text = state == JobState::kCompleted   ? "Job completed successfully"
                     : state == JobState::kException ? "Job failed"
                     : is_finished(state)            ? "Job was canceled"
                     : stands_still(state)           ? "Job is suspended"
                                                     : "Job is running";
  return std::vector<Value>{text};
}

// A Win32 code fits into the property. Any other code becomes the return value Failed.
Value job_error_code(const Object& job) {
  const std::uint32_t code = job.task->error();
  return code <= std::numeric_limits<std::uint16_t>::max() ? Value(code) : ReturnValue::kFailed;
}

Value job_error_summary(const Object& job) {
  if (job.task->error() == 0) return "";
  const auto result = task_result_of(job.task->result());
  return result ? description(*result) : "Unknown";
}

constexpr Property kJobProperties[] = {
    {{.json = "instance_id", .wmi = "InstanceID"},
     kText,
     "Identifies the job in WMI.",
     [](const Object& job) -> Value {
       return "failsim:" + job.state().cluster().name() + "/" + job.key;
     }},
    {{.json = "job_id"},
     kUint64,
     "The number of the job, which is also that of its task.",
     task_id},
    {{.json = "vm"}, reference_to(kVm), "The VM that is migrated.", migrated_vm},
    {{.json = "job_state", .wmi = "JobState"},
     one_of(kJobState),
     "The state of the job.",
     [](const Object& job) -> Value { return job_state(job); }},
    {{.json = "job_status", .wmi = "JobStatus"}, kText, "What the job is doing.", job_status},
    {{.wmi = "StatusDescriptions"},
     many(kText),
     "A phrase for the state of the job, such as `Job is running`.",
     job_status_descriptions},
    constant({.wmi = "Name"}, kText, kMigrationJobName),
    constant({.wmi = "ElementName"}, kText, kMigrationJobName),
    constant({.wmi = "Caption"}, kText, kMigrationJobName),
    constant({.wmi = "Description"}, kText, kMigrationJobName),
    {{.json = "percent_complete", .wmi = "PercentComplete"},
     kUint16,
     "The progress in percent.",
     [](const Object& job) -> Value { return migration_progress(job); }},
    {{.json = "cancellable", .wmi = "Cancellable"},
     kFlag,
     "True if the job can be terminated now.",
     is_cancellable},
    {{.json = "virtual_system_name", .wmi = "VirtualSystemName"},
     or_null(kText),
     "The GUID of the VM, unless it has been deleted.",
     [](const Object& job) {
       const pb::Vm* vm = job.state().vm(job.task->job().vm());
       return vm == nullptr ? Value() : vm->vm_id();
     }},
    {{.json = "destination_host", .wmi = "DestinationHost"},
     kText,
     "The target node.",
     migration_target},
    constant({.json = "migration_type", .wmi = "MigrationType"}, one_of(kMigrationType), "32768"),
    constant({.json = "job_type", .wmi = "JobType"}, one_of(kJobType), "305"),
    {{.json = "time_submitted", .wmi = "TimeSubmitted"},
     kTime,
     "When the job was requested.",
     [](const Object& job) -> Value { return job.task->created_wall_ns(); }},
    {{.json = "start_time", .wmi = "StartTime"},
     or_null(kTime),
     "When the job left the queue.",
     [](const Object& job) {
       const Duration started = job.task->job().started_ns();
       return started == 0 ? Value() : wall_time(job, started);
     }},
    {{.json = "elapsed_time", .wmi = "ElapsedTime"},
     kInterval,
     "How long the job has run.",
     [](const Object& job) -> Value { return migration_elapsed(job); }},
    {{.json = "time_of_last_state_change", .wmi = "TimeOfLastStateChange"},
     kTime,
     "When the state of the job last changed.",
     [](const Object& job) { return wall_time(job, job.task->job().state_changed_ns()); }},
    {{.json = "error_code", .wmi = "ErrorCode"}, kUint16, "The error code, or 0.", job_error_code},
    {{.json = "error_description", .wmi = "ErrorDescription"},
     kText,
     "Why the job failed.",
     [](const Object& job) -> Value { return job.task->error_message(); }},
    {{.json = "error_summary_description", .wmi = "ErrorSummaryDescription"},
     kText,
     "The kind of failure.",
     job_error_summary},
    {{.json = "time_before_removal", .wmi = "TimeBeforeRemoval"},
     kInterval,
     "How long the job is kept, at least, after it has ended.",
     [](const Object&) -> Value { return kJobsKeptFor; }},
    constant({.json = "delete_on_completion", .wmi = "DeleteOnCompletion"}, kFlag, "false"),
    constant({.json = "operational_status", .wmi = "OperationalStatus"},
             many(one_of(kOperationalStatus)), "2"),
    {{.json = "health_state", .wmi = "HealthState"},
     one_of(kHealthState),
     "Shows whether the job has failed.",
     [](const Object& job) -> Value {
       return job_state(job) == JobState::kException ? kHealthNonRecoverable : kHealthOk;
     }},
    {{.json = "requests"},
     many(embedded(kStateRequest)),
     "The latest calls of RequestStateChange.",
     state_requests},
};

Result<pb::Request> change_job_state(const Call& call) {
  const Result<Duration> period = parse_interval(call.input.text("TimeoutPeriod"));
  if (!period) return period.error();
  pb::Request request;
  pb::Request::RequestStateChange& change = *request.mutable_request_state_change();
  change.set_job(call.object.task->id());
  change.set_requested_state(call.number("RequestedState"));
  change.set_timeout_ns(period.value());
  return request;
}

// The return value 0 means that the job has reached the requested state.
Outcome job_state_outcome(const Call& call, const pb::Reply& reply) {
  if (static_cast<Code>(reply.code()) == Code::kIoPending) {
    return Fields{return_value(ReturnValue::kTransitionStarted)};
  }
  if (reply.code() != 0) return when_accepted(call, reply);
  if (reply.return_value() != 0) return Fields{return_value(reply.return_value())};
  const pb::MigrationJob& job = call.object.task->job();
  const std::optional<ReturnValue> outcome =
      outcome_of(standing_of(job), job.requested_state(), call.number("RequestedState"));
  if (outcome) return Fields{return_value(*outcome)};
  const Result<Duration> period = parse_interval(call.input.text("TimeoutPeriod"));
  if (!period) return period.error();
  if (period.value() == 0 || call.waited < period.value()) return std::nullopt;
  return Fields{return_value(ReturnValue::kTimeout)};
}

// Returns the error as an instance of Msvm_Error in CIM-XML (DSP0201).
Value error_instance(const pb::Task& task) {
  if (task.error() == 0) return {};
  std::string xml = "<INSTANCE CLASSNAME=\"Msvm_Error\">";
  const auto add = [&xml](const char* name, const std::string& text) {
    xml += std::string("<PROPERTY NAME=\"") + name + "\" TYPE=\"string\"><VALUE>";
    xml += as_markup(text) + "</VALUE></PROPERTY>";
  };
  add("ErrorSource", "vm/" + task.job().vm());
  add("OwningEntity", "failsim");
  add("MessageID", code_name(static_cast<Code>(task.error())));
  add("Message", task.error_message());
  return xml + "</INSTANCE>";
}

Outcome get_error(const Call& call, const pb::Reply&) {
  return Fields{{"Error", kText, error_instance(*call.object.task)}, return_value(0)};
}

Outcome get_errors(const Call& call, const pb::Reply&) {
  const Value error = error_instance(*call.object.task);
  return Fields{{"Errors", many(kText), error.is_null ? error : std::vector{error}},
                return_value(0)};
}

constexpr Parameter kJobStateParameters[] = {{"RequestedState", kUint16},
                                             {"TimeoutPeriod", kInterval}};
constexpr Method kJobMethods[] = {{"RequestStateChange", kJobStateParameters, "requestStateChange",
                                   change_job_state, job_state_outcome},
                                  {"GetError", {}, "getJobError", nullptr, get_error},
                                  {"GetErrorEx", {}, "getJobError", nullptr, get_errors}};

constexpr Association kJobAssociations[] = {
    {"Msvm_AffectedJobElement", "AffectingElement", "AffectedElement", &kVm, migrated_vm}};

constexpr std::string_view kJobColumns[] = {"job_id", "vm", "job_state", "percent_complete",
                                            "destination_host"};

Result<Object> find_job(const Snapshot& snapshot, const std::string& key) {
  const pb::Task* row = task_numbered(snapshot.state, key);
  if (row == nullptr || !row->has_job()) return no_such_job(key);
  return task_object(kJob, snapshot, *row);
}

}  // namespace

const Enum kJobState{"JobState", Kind::kUint16, kRange<2, 11>, checked_word<job_state_of>};

const Class kJob = {
    .name = "job",
    .schema = "Job",
    .path = "/v1/jobs",
    .help = "The job of a live migration, as Hyper-V shows it.",
    .list = [](const Snapshot& snapshot) { return migration_objects(kJob, snapshot); },
    .find = find_job,
    .properties = kJobProperties,
    .columns = kJobColumns,
    .live = LiveData::kMigratingVms,
    .wmi = {kVirtualization, "Msvm_MigrationJob", kInstanceIdKey, kJobMethods, kJobAssociations},
    .comparison = kNotCompared,
};

}  // namespace failsim::model
