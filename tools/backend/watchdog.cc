#include "tools/backend/watchdog.h"

#include <array>
#include <chrono>
#include <csignal>
#include <fstream>

#include <boost/json/serialize.hpp>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/base/system_calls.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/registry.h"
#include "tools/backend/directory_cleanup.h"
#include "tools/backend/owned_files.h"
#include "tools/backend/ready_file.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

constexpr int kLaunchCheckMs = 20;
constexpr std::chrono::milliseconds kTieCheckInterval{500};
constexpr std::chrono::seconds kCleanupLimit{10};

bool send_own_mark(int channel) {
  const std::string text = json::serialize(to_json(mark_of(::getpid()).value()));
  return ::send(channel, text.data(), text.size(), MSG_NOSIGNAL) == std::ssize(text);
}

// Returns the mark of no process if the other side has closed the channel.
ProcessMark receive_mark(int channel) {
  std::string text(256, '\0');
  const ssize_t size = TEMP_FAILURE_RETRY(::recv(channel, text.data(), text.size(), 0));
  text.resize(size < 0 ? 0 : static_cast<std::size_t>(size));
  return mark_from_json(parse_object(text).value_or(json::object()));
}

// The caller of `up` may wait until its pipes are closed, so the watchdog must not keep them open.
void close_descriptors_except(int kept) {
  for_each_descriptor(0, [kept](int descriptor) {
    if (descriptor != kept) ::close(descriptor);
  });
}

void terminate_and_wait(const ProcessMark& process) {
  send_signal(process, SIGTERM);
  send_signal(process, SIGCONT);
  wait_or_kill(process);
}

class WatchdogProcess {
 public:
  WatchdogProcess(const LaunchOptions& options, Tie planned, ProcessMark launcher)
      : directory_(fs::absolute(options.directory.path())),
        ready_file_(options.ready_file),
        planned_(std::move(planned)),
        launcher_(std::move(launcher)) {}

  [[noreturn]] void run(int channel) {
    try {
      watch(channel);
      ::_exit(0);
    } catch (const Failure& failure) {
      log(failure.error.message);
    } catch (const std::exception& error) {
      log(error.what());
    }
    ::_exit(kExitFailed);
  }

 private:
  void watch(int channel) {
    ::prctl(PR_SET_NAME, "failsim-watch");
    close_descriptors_except(channel);
    fs::current_path("/");
    if (!send_own_mark(channel)) return;  // The launcher has died before it created anything.
    wait_for_launch(channel);
    if (supervisor_.pid == 0 && !own_tie()) return remove_unused_directory();
    while (!wait_until_gone(planned_.owner, kTieCheckInterval)) {
      // A supervisor whose directory was deleted still has to be stopped.
      if (!is_alive(supervisor_) && !own_tie()) return;
    }
    terminate_and_wait(supervisor_);
    terminate_and_wait(launcher_);
    clean_up();
  }

  void wait_for_launch(int channel) {
    pollfd message = {channel, POLLIN, 0};
    while (::poll(&message, 1, kLaunchCheckMs) <= 0) {
      if (!is_alive(planned_.owner)) terminate_and_wait(launcher_);
    }
    supervisor_ = receive_mark(channel);
  }

  std::optional<Tie> own_tie() const {
    std::optional<Tie> tie = read_tie(directory_);
    if (tie && tie->watchdog != mark_of(::getpid())) tie.reset();
    return tie;
  }

  // The launcher was killed before it recorded the tie, or another launcher has the lock.
  void remove_unused_directory() const {
    if (planned_.keeps_lock) return;
    std::error_code absent;
    for (const fs::directory_entry& entry : fs::directory_iterator(directory_.path(), absent)) {
      if (entry.path() != directory_.lock_file()) return;
    }
    const bool is_over = poll_until_true(kTieCheckInterval, [this] {
      const std::optional<DirectoryLock> lock = DirectoryLock::try_take(directory_);
      if (!lock && fs::exists(directory_.path())) return false;
      if (!read_tie(directory_)) remove_created_directories(directory_, planned_);
      return true;
    });
    if (!is_over) log("Another process uses the directory, so it is kept.");
  }

  // A process that is being killed can hold the lock or create a file for another moment.
  void clean_up() const {
    std::string obstacle = "Another process holds " + directory_.lock_file().string() + ".";
    const bool is_clean = poll_until_true(kCleanupLimit, [&] {
      try {
        return try_to_clean_up();
      } catch (const Failure& failure) {
        obstacle = failure.error.message;
        return false;
      }
    });
    if (!is_clean) fail(Code::kTimeout, obstacle, "");
  }

  bool try_to_clean_up() const {
    if (!own_tie()) return true;
    const std::optional<DirectoryLock> lock = DirectoryLock::try_take(directory_);
    const std::optional<Tie> tie = own_tie();
    if (!lock || !tie) return false;
    kill_leftovers(directory_);
    kill_sandboxes(directory_);
    Registry(state_directory()).forget(directory_.path());
    remove_ready_file(ready_file_, directory_);
    if (tie->is_temporary) delete_cluster(*tie);
    return true;
  }

  // The lock file goes last, because a launch that finds the tie in it waits for this process.
  void delete_cluster(const Tie& tie) const {
    remove_content(directory_, tie.keeps_log);
    remove_file(creation_marker(directory_));
    remove_created_directories(directory_, tie);
  }

  void log(const std::string& message) const {
    std::ofstream(directory_.supervisor_log(), std::ios::app) << "watchdog: " << message << "\n";
  }

  const ClusterDirectory directory_;
  const fs::path ready_file_;
  const Tie planned_;
  const ProcessMark launcher_;
  ProcessMark supervisor_;
};

}  // namespace

Watchdog::Watchdog(const LaunchOptions& options) : options_(options) {
  if (!options.exit_with) return;
  tie_ = plan_tie(options.directory, *options.exit_with);
  WatchdogProcess process(options, tie_, mark_of(::getpid()).value());
  std::array<int, 2> ends = {};
  if (::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0)
    fail_errno("Opening a socket failed", "Try again.");
  channel_ = FileDescriptor(ends[0]);
  const pid_t child = ::fork();
  if (child == 0) {
    ::setsid();
    if (::fork() == 0) process.run(ends[1]);
    ::_exit(0);
  }
  ::close(ends[1]);
  if (child > 0) ::waitpid(child, nullptr, 0);
  tie_.watchdog = receive_mark(channel_.get());
  if (tie_.watchdog.pid == 0)
    fail(Code::kNoSystemResources, "Starting the watchdog failed.", "Check the process limit.");
}

DirectoryLock Watchdog::lock_directory() {
  const ClusterDirectory& directory = options_.directory;
  DirectoryLock lock = DirectoryLock::take(directory);
  if (!options_.exit_with) {
    untie(directory);
    return lock;
  }
  // Another launch may have created a cluster here before the lock was taken.
  tie_.is_temporary = plan_tie(directory, tie_.owner).is_temporary;
  write_tie(directory, tie_);
  return lock;
}

void Watchdog::announce_supervisor() {
  const FileDescriptor channel = std::move(channel_);
  if (options_.exit_with && !send_own_mark(channel.get()))
    fail_errno("Reaching the watchdog failed", "Try again.");
}

}  // namespace failsim::cli
