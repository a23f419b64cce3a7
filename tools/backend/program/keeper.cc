#include "tools/backend/program/keeper.h"

#include <chrono>
#include <csignal>
#include <iostream>

#include <boost/algorithm/string/replace.hpp>
#include <fcntl.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/base/boottime.h"
#include "node/base/system_calls.h"
#include "tools/backend/program/namespaces.h"
#include "tools/backend/program/process_tree.h"
#include "tools/backend/program/program_folder.h"
#include "tools/backend/program/tree_pause.h"
#include "tools/backend/program/vm_feed.h"

namespace failsim::cli {
namespace {

using RunEnding = ProgramRun::Ending;

// Nobody announces that a node's process was stopped, so the keeper looks this often.
constexpr int kKeeperTickMs = 10;
constexpr Duration kLookForNodes = 50 * kMillisecond;
// A guest may shut down in no time, but its program should get to see the signal.
constexpr Duration kShortestShutdown = 100 * kMillisecond;
constexpr Duration kStopGrace = 5 * kSecond;
// By then every node that can has reported, also one whose log lacked the VM at first.
constexpr Duration kFirstReports = kSecond;
constexpr Duration kReportFailureEvery = 200 * kMillisecond;
constexpr std::chrono::milliseconds kReportFailureLimit{500};
constexpr int kExitKilled = 128 + SIGKILL;

std::int64_t unix_now() {
  return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
}

// Control-Z would stop the keeper and leave the program running, so it is blocked, too.
FileDescriptor take_ending_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  for (const int signal : {SIGINT, SIGTERM, SIGQUIT}) sigaddset(&signals, signal);
  struct sigaction hangup = {};
  ::sigaction(SIGHUP, nullptr, &hangup);
  if (hangup.sa_handler != SIG_IGN) sigaddset(&signals, SIGHUP);
  FileDescriptor descriptor(::signalfd(-1, &signals, SFD_NONBLOCK | SFD_CLOEXEC));
  if (descriptor.get() < 0) fail_errno("Waiting for signals failed", "Try again.");
  sigaddset(&signals, SIGTSTP);
  ::sigprocmask(SIG_BLOCK, &signals, nullptr);
  ::signal(SIGCHLD, SIG_DFL);
  return descriptor;
}

class Keeper {
 public:
  // Everything that can be refused happens here.
  Keeper(Client& client, const GuestProgramOptions& options, bool is_detached);

  // Returns why the keeper has ended. `settled` is called once, when the program has started or has
  // to wait.
  RunEnding run(std::function<void()> settled);
  const ProgramFolder& folder() const { return folder_; }
  const ProgramStatus& status() const { return status_; }

 private:
  void wait_for_news();
  void take_signal();
  void take_output();
  void follow_guest();
  void follow_with_program(const std::optional<pb::GuestActivity>& guest, const pb::VmStanding* vm);
  void start(const pb::GuestActivity& guest);
  void set_paused(bool is_paused);
  void ask_to_end(RunEnding ending, Duration grace);
  void kill(RunEnding ending);
  void note_end(RunEnding ending, int exit_code);
  void report_failure(const pb::VmStanding& vm);
  bool is_own_boot(const pb::GuestActivity& guest) const {
    return boot_ && guest.boot_id() == boot_->boot_id() &&
           (guest.booted_at() == 0 || guest.booted_at() == boot_->booted_at());
  }
  void say(const std::string& text) const {
    if (!is_detached_) options_.say(text);
  }

  const GuestProgramOptions& options_;
  const ProgramFolder folder_;
  Client client_;
  VmFeed feed_;
  const FileDescriptor lock_;
  FileDescriptor signals_;
  const Time began_ = node::true_boottime_now();
  ProgramStatus status_;

  std::optional<GuardedProgram> program_;
  std::optional<TreePause> pause_;
  Time paused_at_ = 0;
  // The program has been started in this boot, and is not started again in it.
  std::optional<pb::GuestActivity> boot_;
  Time grace_until_ = 0;  // After SIGTERM, the program runs until then, whatever its guest does.
  Time next_alarm_ = 0;
  // The failure of the program has yet to be reported, or the cluster has yet to recover from it.
  enum class Alarm : std::uint8_t { kNone, kDue, kRaised } alarm_ = Alarm::kNone;
  bool has_seen_vm_ = false;
  RunEnding asked_to_end_ = RunEnding::kNone;
  std::optional<RunEnding> leaves_for_;
  const bool is_detached_;
  const bool has_namespaces_ = can_create_namespaces();
};

Keeper::Keeper(Client& client, const GuestProgramOptions& options, bool is_detached)
    : options_(options),
      folder_(ProgramFolder::of_vm(client, options.vm)),
      client_(client.directory(), client.description(), kReportFailureLimit),
      feed_(client.directory(), client.description(), folder_.vm_id()),
      lock_(folder_.claim()),
      status_{folder_.vm_id(), folder_.vm(),
              as_one_line(fs::path(options.command.front()).filename().string()),
              folder_.address(client)},
      is_detached_(is_detached) {
  if (has_namespaces_) return;
  options.say(
      "This machine forbids user namespaces. If all processes of `failsim guest run` are killed at "
      "once, processes of the program can be left behind.");
}

RunEnding Keeper::run(std::function<void()> settled) {
  signals_ = take_ending_signals();
  stop_syncing_files();
  folder_.announce_keeper();
  folder_.write_status(status_);
  for (Time next_look = 0; program_ || !leaves_for_;) {
    wait_for_news();
    take_signal();
    // A shutdown can be over within a few reports, so each of them counts.
    while (feed_.take_report()) follow_guest();
    const Time now = node::true_boottime_now();
    if (now >= next_look) {
      next_look = now + kLookForNodes;
      if (!feed_.follow_processes()) kill(*(leaves_for_ = RunEnding::kClusterStopped));
    }
    take_output();
    follow_guest();
    const bool must_wait =
        has_seen_vm_ && feed_.vm() != nullptr && feed_.vm()->phase() != pb::VmStanding::BOOTED;
    if (settled && (status_.starts != 0 || must_wait || now - began_ > kFirstReports))
      std::exchange(settled, nullptr)();
  }
  status_.state = ProgramStatus::State::kEnded;
  folder_.write_status(status_);
  return *leaves_for_;
}

void Keeper::wait_for_news() {
  std::vector<pollfd> descriptors = {{signals_.get(), POLLIN, 0}};
  if (program_) descriptors.push_back({program_->output(), POLLIN, 0});
  feed_.add_descriptors(descriptors);
  ::poll(descriptors.data(), descriptors.size(), kKeeperTickMs);
}

// A second signal does not wait for the program.
void Keeper::take_signal() {
  signalfd_siginfo signal{};
  if (::read(signals_.get(), &signal, sizeof signal) <= 0) return;
  if (leaves_for_) return kill(RunEnding::kStopped);
  leaves_for_ = RunEnding::kStopped;
  if (program_) ask_to_end(RunEnding::kStopped, kStopGrace);
}

void Keeper::take_output() {
  if (!program_) return;
  std::string text;
  const std::optional<int> exit_code = program_->read(text);
  if (!text.empty()) folder_.append_to_log(text);
  if (!exit_code) return;
  note_end(asked_to_end_ == RunEnding::kNone ? RunEnding::kExited : asked_to_end_, *exit_code);
  if (!is_detached_ && !leaves_for_) leaves_for_ = RunEnding::kExited;
  if (status_.runs.back().has_failed()) alarm_ = Alarm::kDue;
}

void Keeper::follow_guest() {
  const pb::VmStanding* vm = feed_.vm();
  const std::optional<pb::GuestActivity> guest = feed_.activity();
  const bool is_deleted = vm != nullptr && vm->phase() == pb::VmStanding::DELETED;
  if (is_deleted && (has_seen_vm_ || node::true_boottime_now() - began_ > kFirstReports))
    return kill(*(leaves_for_ = RunEnding::kDeleted));
  if (vm != nullptr && !is_deleted) {
    has_seen_vm_ = true;
    if (std::exchange(status_.vm, vm->name()) != vm->name()) folder_.write_status(status_);
  }
  if (program_) follow_with_program(guest, vm);
  if (program_ || leaves_for_ || !guest || vm == nullptr || vm->phase() != pb::VmStanding::BOOTED ||
      vm->boot_id() != guest->boot_id()) {
    return;
  }
  if (!is_own_boot(*guest) || (alarm_ == Alarm::kRaised && !vm->has_failed_application()))
    return start(*guest);
  if (alarm_ == Alarm::kDue) report_failure(*vm);
}

void Keeper::follow_with_program(const std::optional<pb::GuestActivity>& guest,
                                 const pb::VmStanding* vm) {
  const Time now = node::true_boottime_now();
  const auto phase = vm == nullptr ? pb::VmStanding::WAITING : vm->phase();
  if (phase == pb::VmStanding::SHUTTING_DOWN && asked_to_end_ == RunEnding::kNone &&
      vm->boot_id() == boot_->boot_id()) {
    // The guest's last step can arrive before the news of the shutdown.
    const bool has_just_run = !pause_ || now - paused_at_ < kShortestShutdown;
    return ask_to_end(RunEnding::kShutdown, has_just_run ? kShortestShutdown : 0);
  }
  if (now < grace_until_) return set_paused(false);
  const bool was_canceled = phase == pb::VmStanding::BOOTED && vm->boot_id() == boot_->boot_id();
  if (was_canceled && asked_to_end_ == RunEnding::kShutdown) asked_to_end_ = RunEnding::kNone;
  const bool is_replaced = guest && !is_own_boot(*guest) && phase == pb::VmStanding::BOOTED &&
                           vm->boot_id() == guest->boot_id();
  if (asked_to_end_ == RunEnding::kStopped) return kill(RunEnding::kStopped);
  if (is_replaced || phase == pb::VmStanding::OFF) {
    return kill(asked_to_end_ != RunEnding::kNone ? asked_to_end_
                : is_replaced                     ? RunEnding::kReboot
                                                  : RunEnding::kTurnedOff);
  }
  set_paused(!guest || !is_own_boot(*guest));
}

void Keeper::start(const pb::GuestActivity& guest) {
  boot_ = guest;
  alarm_ = Alarm::kNone;
  if (status_.runs.size() == ProgramStatus::kRunsKept) status_.runs.erase(status_.runs.begin());
  status_.runs.push_back({unix_now()});
  status_.state = ProgramStatus::State::kRunning;
  if (status_.starts++ != 0) say(status_.name + " starts again.");
  folder_.write_status(status_);
  std::vector<std::string> command = options_.command;
  for (std::string& word : command) boost::replace_all(word, "{address}", status_.address);
  program_.emplace(
      std::move(command),
      Environment{{"FAILSIM_GUEST_ADDRESS", status_.address}, {"FAILSIM_GUEST_NAME", status_.vm}},
      Guarding{.input = is_detached_ ? -1 : STDIN_FILENO,
               .shares_output = !is_detached_,
               .has_namespaces = has_namespaces_,
               .held = lock_.get()});
}

void Keeper::set_paused(bool is_paused) {
  if (pause_ && is_paused) return pause_->complete();
  if (!pause_ && !is_paused) return;
  if (is_paused) {
    pause_.emplace(program_->guard());
    paused_at_ = node::true_boottime_now();
    ++status_.pauses;
  } else {
    pause_->end();
    pause_.reset();
  }
  status_.state = is_paused ? ProgramStatus::State::kPaused : ProgramStatus::State::kRunning;
  folder_.write_status(status_);
}

void Keeper::ask_to_end(RunEnding ending, Duration grace) {
  asked_to_end_ = ending;
  grace_until_ = node::true_boottime_now() + grace;
  program_->terminate();
  if (grace != 0) set_paused(false);
}

void Keeper::kill(RunEnding ending) {
  if (!program_) return;
  const std::string rest = program_->kill();
  if (!rest.empty()) folder_.append_to_log(rest);
  note_end(ending, kExitKilled);
  if (leaves_for_) return;
  say(status_.name + " " + status_.runs.back().outcome() + "." +
      (ending == RunEnding::kReboot ? "" : " It waits for the next boot."));
}

void Keeper::note_end(RunEnding ending, int exit_code) {
  program_.reset();
  pause_.reset();
  asked_to_end_ = RunEnding::kNone;
  grace_until_ = 0;
  // A guest that goes on after a canceled shutdown gets its program back.
  if (ending == RunEnding::kShutdown) boot_.reset();
  status_.runs.back() = {status_.runs.back().start_ns, unix_now(), ending, exit_code};
  status_.state = ProgramStatus::State::kWaiting;
  folder_.write_status(status_);
}

// The cluster refuses the request during a migration and without quorum, so it is repeated until
// the VM shows its effect.
void Keeper::report_failure(const pb::VmStanding& vm) {
  if (vm.has_failed_application()) alarm_ = Alarm::kRaised;
  if (alarm_ == Alarm::kRaised || node::true_boottime_now() < next_alarm_) return;
  pb::Request request;
  request.mutable_fail_application()->set_vm(vm.name());
  try {
    client_.write(call_of(request));
  } catch (const Failure& failure) {
    if (next_alarm_ == 0) {
      folder_.append_to_log("failsim: The failure could not be reported to the cluster yet. " +
                            failure.error.message + "\n");
    }
  }
  next_alarm_ = node::true_boottime_now() + kReportFailureEvery;
}

void check_guest_program(Client& client, const GuestProgramOptions& options) {
  require_guest_programs(client.directory());
  check_program(options.command.front());
}

void say_how_it_began(const ProgramStatus& status, const GuestProgramOptions& options) {
  options.say(status.starts != 0 ? status.name + " has started in " + status.vm +
                                       ", whose address is " + status.address + "."
                                 : "VM " + status.vm + " is not running, so " + status.name +
                                       " waits until its guest has booted. Its address is " +
                                       status.address + ".");
}

// The keeper must not keep its caller's pipes open, for which a test runner would wait.
[[noreturn]] void keep_in_background(Keeper& keeper, FileDescriptor settled) {
  ::setsid();
  const FileDescriptor nothing(::open("/dev/null", O_RDWR));
  for_each_descriptor(0, [&nothing](int descriptor) {
    if (descriptor == nothing.get()) return;
    if (descriptor <= STDERR_FILENO) {
      ::dup2(nothing.get(), descriptor);
    } else if (::fcntl(descriptor, F_GETFD) == 0) {
      ::close(descriptor);
    }
  });
  try {
    try {
      keeper.run([&settled] { settled = FileDescriptor(); });
      ::_exit(0);
    } catch (const Failure& failure) {
      keeper.folder().append_to_log("failsim: " + failure.error.message + "\n");
      ::_exit(failure.exit);
    }
  } catch (...) {  // Not even the log can be written, and nobody else listens.
    ::_exit(kExitInternal);
  }
}

}  // namespace

int run_guest_program(Client& client, const GuestProgramOptions& options) {
  check_guest_program(client, options);
  Keeper keeper(client, options, false);
  const ProgramStatus& status = keeper.status();
  const RunEnding ending = keeper.run([&] { say_how_it_began(status, options); });
  if (ending == RunEnding::kDeleted)
    fail(Code::kNotFound, "VM '" + status.vm + "' was deleted, so its program has ended.", "");
  if (ending == RunEnding::kClusterStopped) {
    throw Failure{
        {Code::kNodeNotAvailable, "The cluster has stopped, so the program has ended.", ""},
        kExitNotReachable};
  }
  return status.runs.empty() ? kExitInterrupted : status.runs.back().exit_code;
}

void detach_guest_program(Client& client, const GuestProgramOptions& options) {
  check_guest_program(client, options);
  Keeper keeper(client, options, true);
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) fail_errno("Opening a pipe failed", "Try again.");
  const FileDescriptor awaited(ends[0]);
  FileDescriptor settled(ends[1]);
  std::cout << std::flush;
  const pid_t child = ::fork();
  if (child < 0) fail_errno("Starting a process failed", "Check the process limit.");
  if (child == 0) keep_in_background(keeper, std::move(settled));
  settled = FileDescriptor();
  for (char nothing = 0; ::read(awaited.get(), &nothing, 1) < 0 && errno == EINTR;) {
  }
  const std::optional<ProgramStatus> status = keeper.folder().status();
  if (!status || (status->starts == 0 && !keeper.folder().keeper())) {
    fail(Code::kOperationAborted, "The program was not started.",
         "See: failsim guest logs " + shell_word(options.vm));
  }
  say_how_it_began(*status, options);
}

bool stop_guest_program(Client& client, const std::string& vm) {
  constexpr std::chrono::nanoseconds kLimit{2 * kStopGrace};
  const ProgramFolder folder = ProgramFolder::of_program(client, vm);
  const std::optional<ProcessMark> keeper = folder.keeper();
  if (!keeper) return false;
  send_signal(*keeper, SIGTERM);
  send_signal(*keeper, SIGCONT);
  const auto limit = std::chrono::duration_cast<std::chrono::milliseconds>(kLimit);
  if (!wait_until_gone(*keeper, limit)) send_signal(*keeper, SIGKILL);
  if (folder.wait_until_free(limit)) return true;
  fail(Code::kTimeout, "A process of the program in VM '" + folder.vm() + "' does not exit.",
       "It may be waiting for a disk. Try again later.");
}

}  // namespace failsim::cli
