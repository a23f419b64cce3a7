#include "tools/windows/gateway/script/startup_tasks.h"

#include <algorithm>

#include <poll.h>

#include "cluster/base/unicode.h"
#include "node/model/records/classes/scheduled_task.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/fault_rows.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/computer_records.h"
#include "tools/windows/gateway/accounts.h"

namespace failsim::remote {
namespace {

// A computer is off for a moment between the end of a fault and its boot.
constexpr std::chrono::seconds kLongestGapBeforeBoot{2};
constexpr std::chrono::seconds kLongestAwaitedDeath = std::chrono::hours(1);
constexpr std::chrono::nanoseconds kVirtualBootLook = std::chrono::seconds(1);
constexpr int kRealBootLookMs = 50;

[[noreturn]] void refuse_task(const StartupTask& task, const std::string& how) {
  cli::fail(Code::kInvalidState,
            "The start-up task '" + task.name + "' of " + task.computer.name + " would run " + how +
                ", which --script does not simulate.",
            "Start the script from a WinRM client, with --winrm.");
}

cli::fs::path taken_tasks_folder(const cli::ClusterDirectory& directory) {
  return remote_folder(directory) / "taken-tasks";
}

// Returns false if the other copy has come first.
bool claim_boot(const cli::ClusterDirectory& directory, const cli::NodeProcess& boot) {
  return cli::fs::create_directory(
      taken_tasks_folder(directory) /
      (boot.child_name + "-" + std::to_string(boot.pid) + "-" + std::to_string(boot.instance)));
}

bool is_struck_by_fault(const cli::ClusterDirectory& directory, NodeId node) {
  const ClusterNames names = directory.names();
  return std::ranges::any_of(cli::supervised_faults(directory), [&](const auto& fault) {
    return std::ranges::any_of(fault.order.on.from.names, [&](const std::string& name) {
      return names.find_node(name) == node;
    });
  });
}

// Returns false if `stop` is readable.
bool pause_until_change(const cli::ClusterDirectory& directory, int stop) {
  if (const auto page = cli::lockstep_page(directory)) {
    const cli::LockstepConnection clock(directory);
    clock.send({.value = page->steady_ns + kVirtualBootLook.count(), .ends_at_change = 1});
    return clock.receive(stop);
  }
  pollfd watched = {stop, POLLIN, 0};
  return ::poll(&watched, 1, kRealBootLookMs) <= 0;
}

}  // namespace

StartupTasks::StartupTasks(cli::ClusterDirectory directory) : directory_(std::move(directory)) {
  for (const NodeId node : directory_.nodes()) {
    if (const auto computer = running_node(directory_, node)) last_boots_[node] = *computer;
  }
}

std::optional<StartupTask> StartupTasks::task_of(NodeId node, const Computer& computer) const {
  std::optional<StartupTask> found;
  const records::RecordSet set = cli::read_computer_records(directory_)[node];
  for (const records::Record& record : set.list(records::scheduled_task::kClass.name, "")) {
    if (!cli::flag_in(record.fields, "RunsAtStartup"_opt)) continue;
    const std::string name = as_one_line(record.key);
    if (found) refuse_task(*found, "at the same time as the task '" + name + "'");
    found = {computer, name, cli::text_in(record.fields, "Xml")};
    if (cli::text_in(record.fields, "Role"_opt) != "break")
      refuse_task(*found, "as another account");
  }
  return found;
}

std::optional<StartupTask> StartupTasks::notice_boot(NodeId node) {
  const std::optional<Computer> computer = running_node(directory_, node);
  if (!computer || !cli::computer_status(directory_, node).is_on()) return std::nullopt;
  if (std::exchange(last_boots_[node], *computer) == *computer) return std::nullopt;
  return task_of(node, *computer);
}

void StartupTasks::check_none_due_beside(const Computer& running) {
  const std::optional<NodeId> own = directory_.member_named(running.name);
  for (const NodeId node : directory_.nodes()) {
    if (node == own) continue;
    if (const auto task = notice_boot(node))
      refuse_task(*task, "while the script still runs on " + running.name);
  }
}

std::optional<StartupTask> StartupTasks::take_due() {
  for (const NodeId node : directory_.nodes()) {
    std::optional<StartupTask> task = notice_boot(node);
    if (task && claim_boot(directory_, task->computer.process.value())) return task;
  }
  return std::nullopt;
}

std::optional<StartupTask> StartupTasks::pending() const {
  for (const auto& [node, computer] : last_boots_) {
    const node::ComputerStatus status = cli::computer_status(directory_, node);
    if (status.state == node::ComputerState::kOn && !status.is_shutdown_scheduled &&
        !computer.is_gone())
      continue;
    if (std::optional<StartupTask> task = task_of(node, computer)) return task;
  }
  return std::nullopt;
}

std::optional<StartupTask> StartupTasks::await_next(int stop) {
  const cli::ClusterClock clock(directory_, cli::lockstep_page(directory_) != nullptr);
  const auto began = clock.now();
  for (auto hoped_at = began; clock.now() - hoped_at <= kLongestGapBeforeBoot;) {
    if (std::optional<StartupTask> task = take_due()) return task;
    const std::optional<StartupTask> awaited = pending();
    if (!awaited) break;
    const NodeId node = directory_.names().find_node(awaited->computer.name);
    const node::ComputerStatus status = cli::computer_status(directory_, node);
    const bool may_return =
        status.state == node::ComputerState::kOff
            ? clock.now() - began < kLongestAwaitedDeath && is_struck_by_fault(directory_, node)
            : !status.is_stuck;
    if (!pause_until_change(directory_, stop)) break;
    if (may_return) hoped_at = clock.now();
  }
  return std::nullopt;
}

void forget_taken_tasks(const cli::ClusterDirectory& directory) {
  cli::fs::remove_all(taken_tasks_folder(directory));
  cli::make_directories(taken_tasks_folder(directory));
}

}  // namespace failsim::remote
