#include "tools/guest/computer.h"

#include <csignal>

#include <boost/asio/post.hpp>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "tools/guest/channel.h"
#include "tools/guest/disk/vm_root.h"

namespace failsim::cli::guest {

Computer::Computer(boost::asio::io_context& io, const BootPlan& plan, Devices devices)
    : io_(io),
      devices_(std::move(devices)),
      isolation_(plan.isolation),
      directory_(plan.directory) {
  try {
    boot(plan);
    news_.emplace(io, FileDescriptor(::fcntl(channel_.get(), F_DUPFD_CLOEXEC, 0)),
                  [this] { take_news(); });
  } catch (...) {
    end(false);
    throw;
  }
}

void Computer::boot(const BootPlan& plan) {
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  FileDescriptor theirs;
  std::tie(channel_, theirs) = channel_pair();
  const pid_t builder = must(::fork(), "Starting a process");
  if (builder == 0) build_computer(plan, theirs.get());
  theirs = FileDescriptor();
  ::waitpid(builder, nullptr, 0);

  // Init may have got ahead of the builder.
  std::string failure;
  for (bool has_started = false; init_ == 0 || (!has_started && failure.empty());) {
    std::optional<ChannelMessage> message = receive_message(channel_.get());
    if (!message) break;
    const std::string kind = message->text.substr(0, 1);
    has_started = has_started || kind == boot_message::kStarted;
    if (kind == boot_message::kFailed) failure = message->text.substr(1);
    if (kind == boot_message::kInit) pause_.emplace(init_ = std::stoi(message->text.substr(1)));
    if (kind == boot_message::kTraps) {
      traps_.emplace(io_, std::move(message->file), std::bind_front(&Computer::take_call, this));
    } else if (kind == boot_message::kDisk || kind == boot_message::kOwnDisk) {
      Mirror::Options options{.init = init_, .has_one_user = kind == boot_message::kOwnDisk};
      options.fixed_paths = plan.shares;
      options.fixed_paths.insert(options.fixed_paths.end(), {plan.directory, "/proc"});
      for (const char* folder : kSystemFolders) options.fixed_paths.emplace_back(folder);
      disk_ = std::make_unique<Disk>(std::move(message->file), options, devices_.disk_seed,
                                     [&io = io_, hold = devices_.hold](const SyncAnswer& answer) {
                                       boost::asio::post(io, [hold, answer] { hold(answer); });
                                     });
      disk_->set_holds_syncs(devices_.holds_syncs);
    }
    if (has_started && init_ != 0) return;
  }
  fail(Code::kNoSystemResources, failure.empty() ? "Its first process was killed." : failure, "");
}

// A real sync would wait for the disks of this machine, and it cannot fail. A real syncfs checks
// its descriptor.
void Computer::take_call(const CallNotice& notice, const TrappedCalls::Answer& answer) {
  const int call = notice.call.nr;
  if (call != SYS_sync && call != SYS_syncfs) return answer(devices_.open_port(notice));
  disk_->sync_everything([call, answer](int error) {
    answer(call == SYS_sync ? 0 : error == 0 ? std::nullopt : std::optional(error));
  });
}

void Computer::take_news() {
  std::optional<ChannelMessage> message = receive_message(channel_.get());
  if (!message) return news_.reset();
  const std::string& text = message->text;
  if (text == boot_message::kTraps || text == boot_message::kCheckTraps) {
    (text == boot_message::kTraps ? traps_ : check_traps_)
        .emplace(io_, std::move(message->file), std::bind_front(&Computer::take_call, this));
  } else if (text.starts_with(boot_message::kChecked) || text.starts_with(boot_message::kExited)) {
    devices_.take_news(text);
  }
}

void Computer::tell(const char* order) const {
  send_message(channel_.get(), order);
}

void Computer::terminate() const {
  tell(boot_message::kShutdown);
  for (const pid_t process : descendants_of(init_)) ::kill(process, SIGTERM);
}

std::optional<int> Computer::reap() {
  int status = 0;
  for (pid_t task = 0; init_ != 0 && (task = ::waitpid(-1, &status, WNOHANG | __WALL)) > 0;) {
    if (task == init_) {
      init_ = 0;
      // Without a PID namespace, the children of a killed init have become those of this process.
      if (WIFSIGNALED(status) && isolation_ == Isolation::kNone) kill_descendants();
      return exit_code_in(status);
    }
    pause_->take(task, status);
  }
  if (init_ != 0) pause_->complete();
  return std::nullopt;
}

// A thread that is paused never returns to the program, so nothing sees that its sync has failed,
// or that its parent has died first. Init kills the processes when its channel is closed.
std::optional<DiskLoss> Computer::end(bool has_crashed) {
  if (init_ != 0) pause_->begin();
  if (disk_) disk_->abort_syncs();
  news_.reset();
  channel_ = FileDescriptor();
  while (init_ != 0) {
    const pid_t task = ::waitpid(-1, nullptr, __WALL);
    if (task == init_ || task < 0) init_ = 0;
  }
  traps_.reset();
  check_traps_.reset();
  const std::unique_ptr<Disk> disk = std::move(disk_);
  return disk ? disk->close(has_crashed, directory_) : std::nullopt;
}

}  // namespace failsim::cli::guest
