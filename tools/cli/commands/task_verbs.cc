// task list, show, wait and cancel.
#include <limits>

#include "cluster/migration/outcome_words.h"
#include "node/model/classes.h"
#include "tools/backend/client/tasks.h"
#include "tools/base/readable.h"
#include "tools/cli/listing.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

std::uint64_t task_id(const Arguments& arguments) {
  return arguments.count("ID", 1, std::numeric_limits<std::uint64_t>::max());
}

std::string task_target(const Arguments& arguments) {
  return "/v1/tasks/" + std::to_string(task_id(arguments));
}

std::string task_outcome(const json::object& task) {
  if (flag_in(task, "is_complete")) return std::string(outcome_word(plain_in(task, "result")));
  const bool is_suspended = text_in(task, "migration_status") == "Suspended";
  return (is_suspended ? "Suspended, " : "Running, ") + readable_in(task, "progress");
}

Columns task_columns() {
  return {"id", "kind", {"result", "state", task_outcome}, "object"};
}

void print_task(Context& context, const json::object& task) {
  Columns lines = task_columns();
  if (!is_null_in(task, "error")) {
    lines.emplace_back("error", "",
                       [](const json::object& row) { return error_of_task(row).message; });
  }
  print_details(context, lines, task);
}

int show_task(Context& context, const Arguments& arguments) {
  const std::string target = task_target(arguments);
  const json::value task = context.client().get(target);
  print_task(context, task.is_object() ? task.get_object() : json::object{});
  return 0;
}

int wait(Context& context, const Arguments& arguments) {
  const std::uint64_t id = task_id(arguments);
  Progress progress(!context.json());
  const json::object task = follow_task(context.client(), id, progress);
  print_task(context, task);
  const bool migration = text_in(task, "kind") == "migrate";
  if (!migration || enum_value_in(task, "result") == kResultSuccess) {
    require_success(task);
    return 0;
  }
  const std::string object = text_in(task, "object");
  const json::object found =
      ended_migration(context.client(), object.substr(object.find('/') + 1), number_in(task, "id"));
  throw Failure{migration_error(found), migration_exit(found)};
}

int cancel_task(Context& context, const Arguments& arguments) {
  const std::uint64_t id = task_id(arguments);
  context.client().write("POST", task_target(arguments) + "/cancel");
  const json::object task = wait_for_task(context.client(), id);
  print_task(context, task);
  if (enum_value_in(task, "result") == kResultCancelled) return 0;
  fail(Code::kInvalidState,
       "Task " + std::to_string(id) + " was not canceled: it ended in " + task_outcome(task) + ".",
       "");
}

}  // namespace

std::vector<Verb> task_verbs() {
  const Argument id = positional("ID", "The ID of the task");
  return {
      {"task", "List, show, wait for and cancel tasks", {}, "  failsim task list\n", nullptr},
      list_verb("task list", "List the tasks",
                {.columns = task_columns(),
                 .if_none = "There are no tasks.",
                 .type = &model::kTask,
                 .name_key = "object",
                 .state_key = "result"},
                rows_at("/v1/tasks")),
      {"task show", "Show a task", {id}, "  failsim task show 7\n", show_task},
      {"task wait", "Wait until a task has ended", {id}, "  failsim task wait 7\n", wait},
      {"task cancel",
       "Cancel a task and wait until it has ended",
       {id},
       "  failsim task cancel 7\n",
       cancel_task},
  };
}

}  // namespace failsim::cli
