#include "tools/backend/children.h"

#include <algorithm>
#include <csignal>
#include <utility>

#include <sys/random.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/backend/birth.h"
#include "tools/backend/initial_state.h"
#include "tools/backend/readiness.h"
#include "tools/backend/restart_backoff.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"

namespace failsim::cli {

void wait_until_stopped_or_ended(pid_t process) {
  siginfo_t ignored;
  ::waitid(P_PID, static_cast<id_t>(process), &ignored, WSTOPPED | WEXITED | WNOWAIT);
}

std::uint32_t random_instance() {
  std::uint32_t instance = 0;
  if (::getrandom(&instance, sizeof instance, 0) != sizeof instance) {
    fail_errno("The kernel gave no random bytes", "Try again.");
  }
  return instance == 0 ? 1 : instance;
}

std::string start_sentence(const Child& child) {
  return child.name + " runs as process " + std::to_string(child.pid);
}

std::string crash_loop_sentence(const Child& child) {
  return "the " + child.name + " keeps ending and is started again every " +
         std::to_string(RestartBackoff::kPause.count()) + " s: " + last_line(child.log);
}

node::Endpoint outside_of(const node::Endpoint& first, std::uint32_t node) {
  return {first.address, static_cast<std::uint16_t>(first.port + node - 1)};
}

Children::Children(ClusterDirectory directory, ClusterDescription description, bool faults,
                   std::optional<node::Endpoint> outside)
    : directory_(std::move(directory)),
      description_(std::move(description)),
      faults_(faults),
      outside_(std::move(outside)),
      program_(node_executable()) {}

const Child& Children::start(Child child, const std::vector<std::string>& command, int listener) {
  const bool is_outside = network_ == nullptr || child.node == kGatewayChild;
  const int network = is_outside ? -1 : network_->of(child.name).descriptor();
  child.started = std::chrono::steady_clock::now();
  child.pid = spawn(command, child.log, {network, listener});
  // A child that has ended already has no mark; it is reaped in its turn.
  child.mark = mark_of(child.pid).value_or(ProcessMark{child.pid, 0, ""});
  return children_.emplace_back(std::move(child));
}

const Child& Children::start_volume() {
  make_directories(directory_.volume());
  return start({.name = "volume", .log = directory_.volume_log()},
               {program_.string(), "volume", "--dir", directory_.volume().string(), "--listen",
                description_.volume_address() + ":" + std::to_string(kVolumePort), "--record-limit",
                std::to_string(description_.record_limit_bytes)});
}

const Child& Children::start_node(std::uint32_t node, Start how, bool waits) {
  Child child{.name = node_name(node), .node = node, .log = directory_.node_log(node)};
  child.instance = reserved_instance(directory_, node).value_or(random_instance());
  std::vector<std::string> command = {
      program_.string(), "run",
      "--dir",           directory_.node(node).string(),
      "--token-file",    directory_.token_file().string(),
      "--subnet",        description_.subnet,
      "--volume",        description_.volume_address() + ":" + std::to_string(kVolumePort),
      "--instance",      std::to_string(child.instance)};
  if (description_.record_limit_bytes > 0) {
    command.insert(command.end(),
                   {"--record", "--record-limit", std::to_string(description_.record_limit_bytes)});
  }
  if (faults_) command.push_back("--faults");
  if (intercepts_) command.push_back("--intercept");
  if (how == Start::kCampaigning) command.push_back("--campaign");
  if (waits || how == Start::kWithOthers) command.push_back("--wait-for-others");
  if (how == Start::kWithoutService) command.push_back("--no-service");
  if (how == Start::kForcingQuorum) command.push_back("--force-quorum");
  if (how == Start::kPreventingQuorum) command.push_back("--prevent-quorum");
  if (how == Start::kFromBackup) {
    command.insert(command.end(),
                   {"--force-quorum", "--backup", directory_.backup_file().string()});
  }
  if (outside_ && !is_witness(node)) {
    command.insert(command.end(), {"--listen", outside_of(*outside_, node).text()});
  }
  if (network_ == nullptr) return start(std::move(child), command);
  const FileDescriptor listener = must(listen_on(description_.node_address(node), kApiPort));
  command.insert(command.end(), {"--api-socket", std::to_string(kInheritedListener)});
  return start(std::move(child), command, listener.get());
}

const Child& Children::start_gateway(const node::Endpoint& at, std::uint64_t sandbox_memory) {
  return start({.name = "gateway", .node = kGatewayChild, .log = directory_.winrm_log()},
               {remote_executable().string(), "winrm", "--dir", directory_.path().string(),
                "--listen", at.text(), "--sandbox-memory", std::to_string(sandbox_memory)});
}

bool Children::does_volume_listen() const {
  const std::string address = description_.volume_address();
  bool listens = false;
  const auto look = [&] { listens = accepts_connections(address, kVolumePort); };
  network_ == nullptr ? look() : network_->of("volume").inside(look);
  return listens;
}

std::optional<Children::Ended> Children::reap() {
  int status = 0;
  // The commands that the control endpoint runs are children of this process, too.
  for (auto found = children_.begin(); found != children_.end(); ++found) {
    if (::waitpid(found->pid, &status, WNOHANG) <= 0) continue;
    Ended ended{std::move(*found), status};
    children_.erase(found);
    return ended;
  }
  return std::nullopt;
}

void Children::send_signal(int signal, bool to_volume) const {
  for (const Child& child : children_) {
    if ((child.node == 0) != to_volume) continue;
    // Our own child that is not reaped yet: its process id cannot have been reused.
    ::kill(child.pid, signal);
    ::kill(child.pid, SIGCONT);  // one that was stopped would not see a SIGTERM
  }
}

void Children::while_frozen(const std::function<void()>& work) const {
  struct Frozen {
    ~Frozen() {
      for (const pid_t process : processes) ::kill(process, SIGCONT);
    }
    std::vector<pid_t> processes;
  } frozen;
  for (const Child& child : children_) {
    if (child.node == kGatewayChild || is_stopped(child.mark)) continue;
    if (::kill(child.pid, SIGSTOP) == 0) frozen.processes.push_back(child.pid);
  }
  for (const pid_t process : frozen.processes) wait_until_stopped_or_ended(process);
  work();
}

void Children::release_together() const {
  for (const Child& child : children_) {
    if (child.node != 0) wait_until_stopped_or_ended(child.pid);
  }
  signal_nodes(SIGCONT);
}

bool Children::is_any_alive(bool volume) const {
  return std::any_of(children_.begin(), children_.end(), [&](const Child& child) {
    return (child.node == 0) == volume && is_alive(child.mark);
  });
}

std::optional<pid_t> Children::process_of(const std::string& name) const {
  const auto found = std::find_if(children_.rbegin(), children_.rend(),
                                  [&](const Child& child) { return child.name == name; });
  return found == children_.rend() ? std::nullopt : std::optional(found->pid);
}

std::vector<RunningChild> Children::running() const {
  std::vector<RunningChild> running;
  for (const Child& child : children_) {
    if (child.node == kGatewayChild) continue;
    running.push_back({child.name, child.mark, child.instance});
  }
  return running;
}

}  // namespace failsim::cli
