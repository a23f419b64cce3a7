#include "tools/windows/gateway/script/worker.h"

#include <algorithm>
#include <cstdlib>

#include <sys/wait.h>
#include <unistd.h>

#include "tools/base/spawn.h"
#include "tools/windows/gateway/script/script_folder.h"
#include "tools/windows/gateway/script/script_run.h"

namespace failsim::remote {
namespace {

using cli::JsonSocket;
using cli::sweep::StopReason;

// Returns a name that no node has.
std::string management_computer(const cli::ClusterDirectory& directory) {
  for (int number = 1;; ++number) {
    std::string name = (number < 10 ? "MGMT0" : "MGMT") + std::to_string(number);
    if (!directory.member_named(name)) return name;
  }
}

// Returns false if `work` has failed, and sends the error to the sweep then.
bool report_failure(const JsonSocket& sweep, const std::function<void()>& work) {
  const std::optional<cli::Failure> failure = cli::failure_in(work);
  if (failure) sweep.send({{"error", cli::to_json(failure->error)}, {"status", failure->exit}});
  return !failure;
}

// No virtual time passes while the result exists. A message from the sweep ends the wait for that.
std::unique_ptr<cli::LockstepConnection> hold_virtual_time(const cli::ClusterDirectory& directory,
                                                           const JsonSocket& sweep) {
  if (cli::lockstep_page(directory) == nullptr) return nullptr;
  auto turn = std::make_unique<cli::LockstepConnection>(directory);
  turn->send({.verb = lockstep::Verb::kTurn});
  turn->receive(sweep.descriptor());
  return turn;
}

// Each copy of the script has a process with one of these, and one warm PowerShell.
class ScriptServer {
 public:
  explicit ScriptServer(json::object settings)
      : settings_(std::move(settings)),
        directory_(setting("directory")),
        file_(setting("file")),
        folder_(read_script_folder(file_.parent_path(), setting("reports"), setting("encoding"))) {
    Result<Sandbox> prepared = Sandbox::prepare(directory_, {account_, account_of(Role::kOperate)},
                                                settings_.at("memory").to_number<std::uint64_t>());
    if (!prepared) cli::fail(prepared.error());
    sandbox_ = prepared.take();
    sandbox_.set_variable("FAILSIM_SWEEP", "1");
    // Optimising PowerShell's code takes .NET several seconds, which pays only in a long sweep. So
    // it begins only when no new code has run for 2 s.
    sandbox_.set_variable("DOTNET_TC_CallCountingDelayMs", "0x7D0");
    sandbox_.set_variable("DOTNET_TC_DelaySingleProcMultiplier", "1");
  }

  void check() const {
    if (const auto error = sandbox_.try_start(account_)) cli::fail(*error);
  }

  [[noreturn]] void serve(JsonSocket& sweep, int copy) {
    while (true) {
      const json::object command = sweep.receive();
      const bool is_done = report_failure(sweep, [&] {
        if (command.contains("run")) run(sweep, copy);
        if (!command.contains("prepare")) return;
        prepare(copy, command.at("keeps_files").as_bool());
        sweep.send({{"ready", command.at("prepare")}, {"pid", ::getpid()}});
      });
      if (is_done) continue;
      last_run_.reset();
      host_.reset();
    }
  }

 private:
  std::string setting(const char* name) const { return cli::plain(settings_.at(name)); }

  FileTree read_disk() const {
    return read_tree(sandbox_.disk_of(account_), {kDiskBytes, kDiskFiles});
  }

  void start_host() {
    if (host_ && host_->is_healthy()) return;
    host_.emplace(
        sandbox_, directory_, account_, [] { return false; }, "script_host.ps1");
  }

  void recover_host() {
    const bool is_usable = !last_run_ || last_run_->recover();
    last_run_.reset();
    if (!is_usable) host_.reset();
  }

  void prepare(int copy, bool keeps_files) {
    if (!keeps_files) tasks_.reset();
    if (copy == 1 && !keeps_files) forget_taken_tasks(directory_);
    if (copy == 1) restore_disk(keeps_files);
    left_disk_.reset();
    start_host();
  }

  // Files that are kept are written again too, which ends the locks of the previous run.
  void restore_disk(bool keeps_files) {
    if (!fresh_disk_) {
      start_host();  // It creates the folders of Windows.
      fresh_disk_ = read_disk();
      std::ranges::find(fresh_disk_->entries, "C", &FileTree::name)
          ->entries.push_back(std::move(folder_));
    }
    if (keeps_files && !left_disk_) left_disk_ = read_disk();
    write_tree(keeps_files ? *left_disk_ : *fresh_disk_, sandbox_.disk_of(account_));
    if (!keeps_files) write_tree({}, sandbox_.disk_of(account_of(Role::kOperate)));
  }

  // Returns nothing if the computer is off.
  std::optional<Computer> computer() const {
    const std::string name = setting("run_on");
    if (name.empty()) return Computer{management_computer(directory_)};
    const auto node = directory_.member_named(name);
    if (!node) {
      cli::fail_usage(
          "--run-on: the cluster has no node \"" + shortened(name) + "\".",
          "Name a node such as " + directory_.names().node(directory_.nodes().front()) + ".");
    }
    return running_node(directory_, *node);
  }

  json::object order_for(const Computer& computer, int copy) const {
    const std::string folder = std::string("C:\\") + kScriptFolder;
    Command command{Command::Kind::kFile, folder + "\\" + file_.filename().string()};
    for (const json::value& word : settings_.at("arguments").as_array())
      command.arguments.push_back(cli::plain(word));
    json::object environment = {{"FAILSIM_SWEEP_COPY", std::to_string(copy)}};
    if (!computer.process) environment["FAILSIM_MANAGER"] = computer.name;
    return Job(command, {.computer = computer, .environment = environment, .folder = folder})
        .order();
  }

  void run(JsonSocket& sweep, int copy) {
    end_ = {};
    // A node may have booted between the first and the second start of the script.
    if (tasks_) {
      continue_in_tasks(sweep, copy);
    } else {
      tasks_.emplace(directory_);
    }
    if (end_.may_continue()) run_script(sweep, copy);
    sweep.send(end_.message());
    recover_host();
  }

  void run_script(JsonSocket& sweep, int copy) {
    settle(sweep);
    end_ = {};
    const std::optional<Computer> running = computer();
    if (!running) {
      return end_.stop(StopReason::kComputerOff,
                       "did not start, because its computer " + setting("run_on") + " is off");
    }
    perform(sweep, *running, order_for(*running, copy));
    continue_in_tasks(sweep, copy);
  }

  void continue_in_tasks(JsonSocket& sweep, int copy) {
    while (end_.may_continue()) {
      std::optional<StartupTask> task = tasks_->take_due();
      if (!task && !tasks_->pending()) return;
      settle(sweep);
      if (!task) task = tasks_->await_next(sweep.descriptor());
      if (!task) return end_without_task(sweep);
      sweep.send(
          {{"booted", task->computer.name},
           {"output", "failsim: " + task->computer.name +
                          " has booted, and runs the start-up task '" + task->name + "'.\n"}});
      json::object order = order_for(task->computer, copy);
      order["task"] = task->xml;
      perform(sweep, task->computer, order);
    }
  }

  void end_without_task(JsonSocket& sweep) {
    if (sweep.take()) return end_.stop(StopReason::kKilled);
    if (const std::optional<StartupTask> task = tasks_->pending()) {
      end_.stop(StopReason::kComputerOff, "did not continue in the start-up task '" + task->name +
                                              "', because " + task->computer.name +
                                              " did not boot");
    }
  }

  void perform(JsonSocket& sweep, const Computer& computer, const json::object& order) {
    if (left_disk_) restore_disk(true);
    left_disk_.reset();
    if (!host_) {
      const auto turn = hold_virtual_time(directory_, sweep);
      start_host();
    }
    last_run_.emplace(directory_, sandbox_, *host_, sweep, *tasks_, end_).run(computer, order);
    if (last_run_->has_returned()) return;
    left_disk_ = read_disk();
    if (end_.may_continue()) settle(sweep);  // PowerShell has yet to report the script's errors.
  }

  // Stops what is left of the last job, while the sweep's run goes on.
  void settle(const JsonSocket& sweep) {
    if (!last_run_) return;
    const auto turn = hold_virtual_time(directory_, sweep);
    recover_host();
  }

  const json::object settings_;
  const cli::ClusterDirectory directory_;
  const cli::fs::path file_;
  const Account account_ = account_of(Role::kBreak);
  FileTree folder_;
  Sandbox sandbox_;
  std::optional<Host> host_;
  std::optional<StartupTasks> tasks_;
  ScriptEnd end_;
  std::optional<ScriptRun> last_run_;  // It exists until PowerShell has recovered from it.
  std::optional<FileTree> fresh_disk_;
  // This is the disk of a script that was stopped, before its `finally` blocks ran.
  std::optional<FileTree> left_disk_;
};

}  // namespace

void serve_script() {
  JsonSocket first(cli::kInheritedListener);
  JsonSocket second(STDIN_FILENO);
  const bool is_done = report_failure(first, [&] {
    const json::object settings = first.receive();
    ScriptServer server(settings);
    if (settings.at("tries_powershell").as_bool()) server.check();
    first.send({});
    fork_worker([&] { server.serve(first, 1); });
    fork_worker([&] { server.serve(second, 2); });
    ::wait(nullptr);
  });
  std::_Exit(is_done ? 0 : kExitFailed);
}

}  // namespace failsim::remote
