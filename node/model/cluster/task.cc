// Tasks: the operations that take time, and their errors.
#include <limits>

#include "cluster/base/units.h"
#include "cluster/state/job_row.h"
#include "cluster/state/object_name.h"
#include "cluster/vm/task_result.h"
#include "cluster/windows_log/migration_code.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

constexpr Property kErrorProperties[] = {
    {{.json = "code"},
     kUint32,
     "The Win32 error code or HRESULT.",
     [](const Object& task) -> Value { return task.task->error(); }},
    {{.json = "name"},
     kText,
     "The name of the error code.",
     [](const Object& task) -> Value { return code_name(static_cast<Code>(task.task->error())); }},
    {{.json = "message"},
     kText,
     "What went wrong.",
     [](const Object& task) -> Value { return task.task->error_message(); }},
    {{.json = "next"},
     kText,
     "What to do next.",
     [](const Object& task) -> Value { return task.task->error_next(); }},
};

constexpr Property kTaskProperties[] = {
    {{.json = "id"}, kUint64, "The number of the task.", task_id},
    {{.json = "kind"},
     kText,
     "The operation, such as `start` or `migrate`.",
     [](const Object& task) -> Value { return task.task->kind(); }},
    {{.json = "object"},
     kText,
     "The object of the operation, such as `vm/web`.",
     [](const Object& task) -> Value { return task.task->object(); }},
    {{.json = "progress"},
     kUint32,
     "The progress in percent.",
     [](const Object& task) -> Value { return task.task->progress(); }},
    {{.json = "migration_status"},
     or_null(kText),
     "The `status` of the migration, if the task is one.",
     [](const Object& task) {
       return task.task->has_job() ? Value(migration_status(task.task->job())) : Value();
     }},
    {{.json = "result", .scenario = "result"},
     or_null(one_of(kTaskResult)),
     "How the task ended, if it has.",
     task_result},
    {{.json = "is_complete", .scenario = "complete"},
     kFlag,
     "True if the task has ended.",
     task_is_complete},
    {{.json = "error"}, or_null(embedded(kTaskError)), "Why the task failed.", task_error},
    {{.json = "migration_hresult"},
     or_null(kUint32),
     "The HRESULT that Windows would report, if the task is a migration that failed.",
     [](const Object& task) {
       if (!task.task->has_job() || task.task->error() == 0) return Value();
       return Value(migration_hresult(task.task->error(), task.task->failed_for()));
     }},
};
constexpr std::string_view kTaskColumns[] = {"id",       "kind",   "object",
                                             "progress", "result", "migration_status"};

Objects list_tasks(const Snapshot& snapshot) {
  Objects tasks;
  for (const auto& [id, row] : snapshot.state.tasks()) {
    tasks.push_back(task_object(kTask, snapshot, *row));
  }
  return tasks;
}

Result<Object> find_task(const Snapshot& snapshot, const std::string& key) {
  const pb::Task* row = task_numbered(snapshot.state, key);
  if (row == nullptr) return no_such_task(key);
  return task_object(kTask, snapshot, *row);
}

}  // namespace

const Enum kTaskResult{"VMTaskResult", Kind::kUint32, kRange<0, kVMTaskResultCount - 1>,
                       checked_word<task_result_of>};

Object task_object(const Class& type, const Snapshot& snapshot, const pb::Task& task) {
  return {.type = &type, .snapshot = &snapshot, .key = std::to_string(task.id()), .task = &task};
}

const pb::Task* task_numbered(const ClusterState& state, const std::string& key) {
  const Result<std::uint64_t> id = parse_count(key, 1, std::numeric_limits<std::uint64_t>::max());
  return id ? state.task(id.value()) : nullptr;
}

Value task_id(const Object& object) {
  return object.task->id();
}

Value task_is_complete(const Object& object) {
  return object.task->complete();
}

Value task_result(const Object& object) {
  return object.task->complete() ? Value(object.task->result()) : Value();
}

Value task_error(const Object& object) {
  return object.task->error() == 0 ? Value() : embed(kTaskError, object);
}

const Class kTaskError = {
    .schema = "Error", .help = "Why a request or a task failed.", .properties = kErrorProperties};

const Class kTask = {
    .name = "task",
    .schema = "Task",
    .path = "/v1/tasks",
    .help = "An operation that is in progress or has ended recently.",
    .list = list_tasks,
    .find = find_task,
    .properties = kTaskProperties,
    .columns = kTaskColumns,
    .comparison = kNotCompared,
};

}  // namespace failsim::model
