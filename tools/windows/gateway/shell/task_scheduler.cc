#include "tools/windows/gateway/shell/task_scheduler.h"

#include <algorithm>
#include <deque>
#include <map>
#include <mutex>
#include <thread>

#include <boost/json/serialize.hpp>
#include <unistd.h>

#include "cluster/base/units.h"
#include "node/base/log.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/windows/gateway/shell/host.h"

namespace failsim::remote {
namespace {

constexpr const char* kTaskClass = "ScheduledTask";
constexpr const char* kTaskRunClass = "ScheduledTaskRun";
constexpr std::int64_t kTaskRunning = 0x41301;     // SCHED_S_TASK_RUNNING
constexpr std::int64_t kTaskTerminated = 0x41306;  // SCHED_S_TASK_TERMINATED
constexpr std::size_t kMostTasksOfRole = 8;
constexpr std::chrono::milliseconds kBetweenBootChecks{200};
constexpr std::chrono::seconds kBootCheckLimit{2};

struct TaskStart {
  bool operator==(const TaskStart&) const = default;

  Computer computer;
  std::string name;
};

std::string records_target(const Computer& computer) {
  return path_of("computers", computer.name) + "/records";
}

// Returns the records of a class, or only the one that has the key.
json::array task_records(Access& access, const Computer& computer, const char* type,
                         const std::string& key) {
  const std::string query = key.empty() ? "" : "?key=" + cli::percent_encoded(key);
  return access.ask("GET", records_target(computer) + "/" + type + query).as_array();
}

void write_task_result(Access& access, const Computer& computer, json::object change,
                       std::int64_t result) {
  change["class"] = kTaskRunClass;
  change["fields"] = json::object{{"Result", result}};
  access.ask("POST", records_target(computer), {{"changes", json::array(1, change)}});
}

// Gives a result to the runs that could not record their own. An empty name means every task.
void end_task_runs(Access& access, const Computer& computer, const std::string& name,
                   std::int64_t result) {
  for (const json::value& run : task_records(access, computer, kTaskRunClass, name)) {
    if (run.at("fields").at("Result") != kTaskRunning) continue;
    write_task_result(access, computer, {{"key", run.at("key")}, {"revision", run.at("revision")}},
                      result);
  }
}

// No client waits for this work, so a failure is written to the log.
void log_task_failure(const std::function<void()>& work) {
  try {
    work();
  } catch (const cli::Failure& failure) {
    node::log(node::Level::kError, "Task Scheduler: " + failure.error.message);
  } catch (const std::exception& exception) {
    node::log(node::Level::kError, std::string("Task Scheduler: ") + exception.what());
  }
}

class TaskScheduler {
 public:
  TaskScheduler(cli::ClusterDirectory directory, Sandbox sandbox, bool watches_boots)
      : directory_(std::move(directory)),
        sandbox_(std::move(sandbox)),
        watches_boots_(watches_boots),
        boots_file_(remote_folder(directory_) / "boots.json"),
        boots_(
            cli::parse_object(cli::read_file(boots_file_).value_or("")).value_or(json::object())) {}

  void start(Access& access, const Computer& computer, const json::value& task) {
    const TaskStart wanted{computer, cli::plain(task.at("key"))};
    const Role role =
        task.at("fields").at("Role") == "break" ? access.account().role : Role::kOperate;
    write_task_result(access, computer, {{"key", wanted.name}}, kTaskRunning);
    const std::lock_guard lock(queues_mutex_);
    Queue& queue = queues_[role];
    if (std::ranges::count(queue.waiting, wanted) != 0) return;
    queue.waiting.push_back(wanted);
    if (queue.workers == kMostTasksOfRole) return;
    std::thread([this, role] {
      while (const auto next = take(role)) log_task_failure([&] { run(*next, account_of(role)); });
    }).detach();
    ++queue.workers;
  }

  void notice_boots() {
    if (!watches_boots_) return;
    const std::lock_guard lock(boots_mutex_);
    for (const NodeId node : directory_.nodes()) log_task_failure([&] { notice_boot(node); });
  }

 private:
  struct Queue {
    std::deque<TaskStart> waiting;
    std::size_t workers = 0;
  };

  void notice_boot(NodeId node) {
    const std::optional<Computer> computer = running_node(directory_, node);
    if (!computer) return;
    json::object boot = cli::to_json(computer->process->mark);
    boot["instance"] = computer->process->instance;
    // A cluster in lockstep has the same instances after each reset, but a new gateway.
    if (cli::lockstep_page(directory_) != nullptr) boot["gateway"] = ::getpid();
    if (boots_[node_name(node)] == boot || cli::is_stopped(*computer->process)) return;
    const auto description = directory_.description();
    if (!description) return;
    const auto tasks = cli::parse_json(
        cli::Client(directory_, *description, kBootCheckLimit)
            .ask(node, records_target(*computer) + "/" + kTaskClass, kBootCheckLimit)
            .body);
    if (!tasks || !tasks->is_array()) return;  // The computer does not serve its records yet.
    Access access(directory_, account_of(Role::kBreak));
    if (!tasks->get_array().empty()) end_task_runs(access, *computer, "", kTaskTerminated);
    boots_[node_name(node)] = boot;
    cli::replace_file(boots_file_, json::serialize(boots_) + "\n");
    for (const json::value& task : tasks->get_array()) {
      if (task.at("fields").at("RunsAtStartup").as_bool()) start(access, *computer, task);
    }
  }

  // Returns nothing if the worker has to end.
  std::optional<TaskStart> take(Role role) {
    const std::lock_guard lock(queues_mutex_);
    Queue& queue = queues_[role];
    if (queue.waiting.empty()) {
      --queue.workers;
      return std::nullopt;
    }
    TaskStart next = std::move(queue.waiting.front());
    queue.waiting.pop_front();
    return next;
  }

  // The cmdlet reads the task again, and hands it back if its role has been lowered meanwhile.
  void run(const TaskStart& task, const Account& account) const {
    if (task.computer.is_gone()) return;
    Job job({Command::Kind::kScript, "Start-ScheduledTask $env:FAILSIM_TASK \\ -ErrorAction Stop"},
            {.computer = task.computer, .environment = {{"FAILSIM_TASK", task.name}}});
    job.feed("", true);
    bool has_returned = false;
    log_task_failure(
        [&] { has_returned = Host(sandbox_, directory_, account, [] { return false; }).run(job); });
    if (task.computer.is_gone()) return;  // The next boot records that.
    const std::int64_t exit = job.take(kLongestInputBytes).exit.value_or(kTaskTerminated);
    if (has_returned && exit == 0) return;  // The cmdlet has recorded the result.
    Access access(directory_, account);
    end_task_runs(access, task.computer, task.name, exit);
  }

  const cli::ClusterDirectory directory_;
  const Sandbox sandbox_;
  const bool watches_boots_;

  // The last boot of each node is kept in a file, so that a restart of the gateway repeats no task.
  std::mutex boots_mutex_;
  const cli::fs::path boots_file_;
  json::object boots_;

  std::mutex queues_mutex_;
  std::map<Role, Queue> queues_;
};

TaskScheduler* task_scheduler = nullptr;

// Polling in real time would send requests at other virtual times in each run.
[[noreturn]] void notice_boots_in_lockstep(const cli::ClusterDirectory& directory) {
  const cli::LockstepConnection clock(directory);
  clock.wait(
      {.value = cli::lockstep_page(directory)->steady_ns + 1, .verb = lockstep::Verb::kDeadline});
  while (true) {
    task_scheduler->notice_boots();
    clock.wait({.value = INT64_MAX, .verb = lockstep::Verb::kDeadline, .ends_at_change = 1});
  }
}

}  // namespace

void open_task_scheduler(const cli::ClusterDirectory& directory, const Sandbox& sandbox,
                         bool watches_boots) {
  task_scheduler = new TaskScheduler(directory, sandbox, watches_boots);
  if (!watches_boots) return;
  std::thread([directory] {
    if (cli::lockstep_page(directory) != nullptr)
      return log_task_failure([&] { notice_boots_in_lockstep(directory); });
    while (true) {
      log_task_failure([] { task_scheduler->notice_boots(); });
      std::this_thread::sleep_for(kBetweenBootChecks);
    }
  }).detach();
}

json::value request_task_start(Access& access, const json::object& request) {
  access.require(Role::kOperate);
  if (!request.contains("name") || !request.contains("computer")) {
    cli::fail(Code::kInvalidParameter, "The request needs a computer and a name.", "");
  }
  const std::string task = cli::plain(request.at("name"));
  const auto node = access.directory().member_named(cli::plain(request.at("computer")));
  const auto computer = node ? running_node(access.directory(), *node) : std::nullopt;
  if (!computer) cli::fail(Code::kNotFound, "The computer of the task is not running.", "");
  const json::array found = task_records(access, *computer, kTaskClass, task);
  if (task.empty() || found.empty()) {
    cli::fail(Code::kNotFound, "There is no task '" + shortened(task) + "'.", "");
  }
  task_scheduler->start(access, *computer, found.front());
  return json::object();
}

void notice_boots_before(const json::object& body) {
  const auto is_of_task = [](const json::value& change) {
    return change.is_object() &&
           begins_with_word(cli::text_in(change.get_object(), "class"_opt), kTaskClass);
  };
  if (std::ranges::any_of(cli::array_in(body, "changes"_opt), is_of_task))
    task_scheduler->notice_boots();
}

}  // namespace failsim::remote
