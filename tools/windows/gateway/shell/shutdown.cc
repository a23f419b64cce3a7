#include "tools/windows/gateway/shell/shutdown.h"

#include <condition_variable>
#include <map>
#include <mutex>
#include <thread>

#include "cluster/base/units.h"
#include "node/base/log.h"
#include "tools/backend/client/control.h"
#include "tools/base/spawn.h"

namespace failsim::remote {
namespace {

constexpr auto kShutdownInProgress = static_cast<Code>(1115);
constexpr auto kNoShutdownInProgress = static_cast<Code>(1116);
constexpr auto kShutdownIsScheduled = static_cast<Code>(1190);
constexpr std::uint64_t kLongestDelaySeconds = 315'360'000;  // the limit of shutdown.exe

struct Shutdowns {
  enum class Stage : std::uint8_t { kScheduled, kAborted, kInProgress };

  std::mutex mutex;
  std::condition_variable changed;
  std::map<NodeId, Stage> of_node;
};

// Threads use it until the process exits.
Shutdowns& shutdowns() {
  static auto* const kAll = new Shutdowns;
  return *kAll;
}

// A build has it beside this program, and a package in bin/.
std::string command_line_program() {
  const cli::fs::path folder = cli::fs::read_symlink("/proc/self/exe").parent_path();
  const cli::fs::path beside = folder / "failsim";
  return cli::fs::exists(beside) ? beside : folder.parent_path().parent_path() / "bin/failsim";
}

void stop_and_start(const cli::ClusterDirectory& directory, NodeId id, bool restarts) {
  const std::string program = command_line_program();
  const std::string node = node_name(id);
  try {
    cli::run_to_end({program, "--dir", directory.path(), "node", "stop", "--force", node},
                    "Shutting down " + node, "");
    if (!restarts) return;
    cli::run_to_end({program, "--dir", directory.path(), "node", "start", node},
                    "Restarting " + node, "");
  } catch (const cli::Failure& failure) {
    node::log(node::Level::kError, failure.error.message);
  }
}

void shut_down_later(const cli::ClusterDirectory& directory, NodeId node,
                     std::chrono::seconds delay, bool restarts) {
  Shutdowns& all = shutdowns();
  std::unique_lock lock(all.mutex);
  Shutdowns::Stage& stage = all.of_node.at(node);
  if (!all.changed.wait_for(lock, delay, [&] { return stage == Shutdowns::Stage::kAborted; })) {
    stage = Shutdowns::Stage::kInProgress;
    lock.unlock();
    stop_and_start(directory, node, restarts);
    lock.lock();
  }
  all.of_node.erase(node);
  all.changed.notify_all();
}

// The supervisor is asked, because it answers even if no node is running.
void require_faults_enabled(const cli::ClusterDirectory& directory) {
  try {
    cli::command_supervisor(directory, {{"command", "fault-list"}});
  } catch (const cli::Failure& failure) {
    if (failure.error.code != Code::kInvalidState) throw;
    cli::fail(
        Code::kAccessDenied,
        "Access is denied: remote clients may not stop or start nodes. " + failure.error.message,
        failure.error.next);
  }
}

}  // namespace

json::value request_shutdown(const Access& access, const json::object& request) {
  access.require(Role::kBreak);
  require_faults_enabled(access.directory());
  const std::string action = cli::text_in(request, "action");
  if (action == "check") return json::object();
  if (action == "stop-cluster" || action == "start-cluster") {
    const std::string verb = action.substr(0, action.find('-'));
    cli::run_to_end({command_line_program(), "--dir", access.directory().path(), "cluster", verb},
                    "failsim cluster " + verb, "");
    return json::object();
  }
  const std::uint64_t delay = cli::number_in(request, "delay_seconds");
  const std::string computer = cli::text_in(request, "computer");
  const std::optional<NodeId> node = access.directory().member_named(computer);
  if (!node || is_witness(*node)) {
    cli::fail(Code::kNotFound, "There is no computer \"" + shortened(computer) + "\".", "");
  }
  if ((action != "stop" && action != "restart" && action != "abort") ||
      delay > kLongestDelaySeconds) {
    cli::fail(Code::kInvalidParameter, "The action or the delay of the shutdown is invalid.", "");
  }

  Shutdowns& all = shutdowns();
  std::unique_lock lock(all.mutex);
  const auto pending = all.of_node.find(*node);
  const bool is_pending = pending != all.of_node.end();
  if (is_pending && pending->second == Shutdowns::Stage::kInProgress) {
    cli::fail(kShutdownInProgress, "A system shutdown is in progress.", "");
  }
  if (action == "abort") {
    if (!is_pending) cli::fail(kNoShutdownInProgress, "No shutdown is scheduled.", "");
    pending->second = Shutdowns::Stage::kAborted;
    all.changed.notify_all();
    all.changed.wait(lock, [&] {
      const auto now = all.of_node.find(*node);
      return now == all.of_node.end() || now->second != Shutdowns::Stage::kAborted;
    });
    return json::object();
  }
  if (is_pending) cli::fail(kShutdownIsScheduled, "A shutdown has already been scheduled.", "");
  std::thread(shut_down_later, access.directory(), *node, std::chrono::seconds(delay),
              action == "restart")
      .detach();
  all.of_node.emplace(*node, Shutdowns::Stage::kScheduled);
  return json::object();
}

void wait_for_shutdowns() {
  Shutdowns& all = shutdowns();
  std::unique_lock lock(all.mutex);
  all.changed.wait(lock, [&all] { return all.of_node.empty(); });
}

}  // namespace failsim::remote
