#include "tools/guest/keeper.h"

#include <chrono>
#include <csignal>

#include <sys/signalfd.h>

#include "cluster/base/units.h"
#include "node/base/abstract_socket.h"
#include "node/base/boottime.h"
#include "tools/backend/keeper_signals.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/guest/attachment.h"
#include "tools/guest/computer.h"
#include "tools/guest/program_record.h"
#include "tools/guest/service_manager.h"
#include "tools/guest/sync_gate.h"
#include "tools/guest/terminal.h"
#include "tools/guest/vm_feed.h"

namespace failsim::cli::guest {
namespace {

using Ending = ProgramRun::Ending;
using State = ProgramStatus::State;

constexpr std::chrono::milliseconds kRequestLimit{500};
constexpr int kExitKilled = 128 + SIGKILL;

// Control-Z would stop the keeper and leave the program running. The rollback causes SIGIO.
FileDescriptor take_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  for (const int signal : {SIGINT, SIGTERM, SIGQUIT, SIGCHLD, SIGWINCH, SIGCONT, SIGTSTP, SIGIO,
                           SIGPIPE, signal_for(KeeperNews::kProcesses),
                           signal_for(KeeperNews::kOrderlyEnd), signal_for(KeeperNews::kRestore)})
    sigaddset(&signals, signal);
  struct sigaction hangup = {};
  ::sigaction(SIGHUP, nullptr, &hangup);
  if (hangup.sa_handler != SIG_IGN) sigaddset(&signals, SIGHUP);
  ::sigprocmask(SIG_BLOCK, &signals, nullptr);
  ::signal(SIGCHLD, SIG_DFL);
  return FileDescriptor(must(::signalfd(-1, &signals, SFD_CLOEXEC), "Waiting for signals"));
}

// Whoever comes later must find the router here, so that a cluster never has two.
std::unique_ptr<Router> join_cluster(const Client& client, const KeeperPlan& plan) {
  const FileDescriptor lock = plan.folder.lock_all();
  std::unique_ptr<Router> router;
  if (plan.has_network) {
    router =
        std::make_unique<Router>(Router::find(client.directory()), client.description(),
                                 boost::asio::ip::make_address_v4(plan.status.address).to_uint());
  }
  plan.folder.announce_keeper();
  return router;
}

class Keeper {
 public:
  Keeper(const Client& client, const KeeperPlan& plan);
  KeeperEnd run();

 private:
  void take_pending_signals();
  void answer_call();
  void follow();
  void follow_network();
  void perform(const KeeperStep& step);
  void start();
  void end_program(Ending ending, int exit_code, bool is_crash);
  void note_exit(int exit_code) { end_program(rules_.note_exit(exit_code), exit_code, false); }
  bool take_output();
  VolumeAccess volume_access() const;
  void hold_sync(SyncAnswer answer);
  void ask_cluster(KeeperStep::Kind request);
  void say(const std::string& text) {
    plan_.say ? plan_.say(text) : record_.append_to_log("failsim: " + text + "\n");
  }

  const KeeperPlan& plan_;
  boost::asio::io_context io_{1};
  Readable signals_;
  Readable calls_{io_, listen_as_keeper(), [this] { answer_call(); }};
  Client client_;
  ProgramRecord record_;
  KeeperRules rules_;
  VmFeed feed_;
  Attachment attachment_;
  boost::asio::steady_timer timer_{io_};
  std::optional<Terminal> terminal_;
  std::optional<Readable> output_;
  std::optional<Computer> computer_;
  std::optional<ServiceManager> manager_;
  SyncGate gate_;
  std::optional<SyncGate::Strike> strike_;
  bool has_settled_ = false;
  bool has_complained_ = false;
  bool is_restoring_ = false;
};

Keeper::Keeper(const Client& client, const KeeperPlan& plan)
    : plan_(plan),
      signals_(io_, take_signals(), [this] { follow(); }),
      client_(client.directory(), client.description(), kRequestLimit),
      record_(io_, plan.folder, plan.status),
      rules_(node::true_boottime_now(), plan.rules),
      feed_(io_, client.directory(), client.description(), plan.folder.vm_id(), plan.client_node,
            [this] { follow(); }),
      attachment_(io_, join_cluster(client, plan), feed_, record_,
                  std::bind_front(&Keeper::say, this)) {
  FileDescriptor terminal(plan.rules.is_detached ? -1 : ::open("/dev/tty", O_RDWR | O_CLOEXEC));
  if (terminal.get() >= 0) terminal_.emplace(io_, std::move(terminal));
}

KeeperEnd Keeper::run() {
  plan_.folder.write_status(record_.status());
  feed_.follow_processes();  // The supervisor tells this process of changes only from now on.
  follow();
  while (!rules_.result() || attachment_.is_draining()) io_.run_one();
  record_.change([](ProgramStatus& status) { status.state = State::kEnded; });
  return {*rules_.result(), record_.status()};
}

void Keeper::take_pending_signals() {
  for (signalfd_siginfo taken = {}; ::read(signals_.get(), &taken, sizeof taken) > 0;) {
    const auto signal = static_cast<int>(taken.ssi_signo);
    if (signal == SIGCHLD) {
      if (const auto exit_code = computer_ ? computer_->reap() : std::nullopt)
        note_exit(*exit_code);
    } else if (signal == signal_for(KeeperNews::kProcesses)) {
      feed_.follow_processes();
    } else if (signal == signal_for(KeeperNews::kOrderlyEnd)) {
      rules_.spare_disk(node::true_boottime_now());
    } else if (signal == signal_for(KeeperNews::kRestore)) {
      if (plan_.client_node == kNoNode) rules_.note_restore();
      feed_.start_over();
      is_restoring_ = true;
    } else if (signal == SIGWINCH || signal == SIGCONT) {
      if (terminal_) terminal_->follow_own();
    } else if (signal != SIGTSTP && signal != SIGIO && signal != SIGPIPE) {
      rules_.ask_to_stop();
    }
  }
}

void Keeper::answer_call() {
  const FileDescriptor call(::accept4(calls_.get(), nullptr, nullptr, SOCK_CLOEXEC));
  feed_.take_reports();
  const Disk* const disk = computer_ ? computer_->disk() : nullptr;
  if (disk != nullptr && disk->syncs() != record_.status().syncs)
    record_.change([disk](ProgramStatus& status) { status.syncs = disk->syncs(); });
  if (attachment_.network() != nullptr && is_peer_own_user(call.get()))
    attachment_.network()->router().share_with(call.get());
}

// The supervisor sends its news before it ends the nodes, so the signals have to come first.
void Keeper::follow() {
  take_pending_signals();
  if (feed_.has_cluster_ended()) rules_.note_cluster_end();
  const Sight sight = feed_.sight();
  if (sight.vm != nullptr && !sight.vm->name().empty() && sight.vm->name() != record_.status().vm)
    record_.change([&sight](ProgramStatus& status) { status.vm = sight.vm->name(); });
  const std::vector<KeeperStep> steps = rules_.follow(node::true_boottime_now(), sight);
  if (std::ranges::count(steps, KeeperStep::Kind::kPause, &KeeperStep::kind) != 0) follow_network();
  for (const KeeperStep& step : steps) perform(step);
  follow_network();
  if (std::exchange(is_restoring_, false)) {
    record_.change([](ProgramStatus& status) {
      status.runs.clear();
      status.cut_offs.clear();
      status.doubt.clear();
    });
  }
  if (rules_.has_settled() && !std::exchange(has_settled_, true)) plan_.settled(record_.status());

  Time next = rules_.next_deadline();
  if (Disk* const disk = computer_ ? computer_->disk() : nullptr) {
    const VolumeAccess access = volume_access();
    disk->set_holds_syncs(SyncGate::is_needed(access));
    disk->set_writes_back(SyncGate::lets_writes_pass(access));
    next = std::min(next, gate_.release(access));
  }
  timer_.expires_after(std::chrono::nanoseconds(std::min(next - node::true_boottime_now(), kHour)));
  timer_.async_wait([this](const boost::system::error_code& canceled) {
    if (!canceled) follow();
  });
}

// A client goes on running while its node does not.
void Keeper::follow_network() {
  const bool has_node = plan_.client_node == kNoNode || feed_.is_running(plan_.client_node);
  attachment_.follow(has_node ? rules_.flow() : Flow::kSilent);
}

void Keeper::perform(const KeeperStep& step) {
  using enum KeeperStep::Kind;
  switch (step.kind) {
    case kStart:
      return start();
    case kPause:
      computer_->pause();
      manager_->pause();
      return record_.change([](ProgramStatus& status) {
        status.state = State::kPaused;
        ++status.pauses;
      });
    case kResume:
      follow_network();
      computer_->resume();
      manager_->resume();
      return record_.change([](ProgramStatus& status) { status.state = State::kRunning; });
    case kTerminate:
      return computer_->terminate();
    case kKill:
      return end_program(step.ending, kExitKilled, step.is_crash);
    case kReportFailure:
    case kReportRecovery:
    case kCrashGuest:
      return ask_cluster(step.kind);
  }
}

void Keeper::start() {
  if (record_.status().starts != 0 && plan_.say) say(record_.status().name + " starts again.");
  record_.note_start(false);
  BootPlan boot = plan_.boot;
  boot.uptime = rules_.uptime(node::true_boottime_now());
  if (terminal_) {
    boot.terminal = terminal_->program_side();
    boot.streams = terminal_->streams();
  }
  try {
    FileDescriptor written;
    if (plan_.rules.is_detached) {
      int ends[2];
      must(::pipe2(ends, O_CLOEXEC), "Opening a pipe");
      written = FileDescriptor(ends[1]);
      output_.emplace(io_, FileDescriptor(ends[0]), [this] { take_output(); });
      boot.streams = {-1, written.get(), written.get()};
    }
    strike_.reset();
    Network* const network = attachment_.network();
    if (network != nullptr) boot.network = network->boot();
    follow_network();
    computer_.emplace(io_, boot,
                      Computer::Devices{plan_.disk_seed, SyncGate::is_needed(volume_access()),
                                        std::bind_front(&Keeper::hold_sync, this),
                                        std::bind_front(&Network::take, network),
                                        [this](const std::string& news) { manager_->take(news); }});
    manager_.emplace(io_, *computer_, record_, std::bind_front(&Keeper::say, this));
  } catch (const Failure& failure) {
    say("The program cannot be started. " + failure.error.message);
    note_exit(kExitCannotRun);
  }
}

void Keeper::end_program(Ending ending, int exit_code, bool is_crash) {
  const bool closes_connections =
      !is_crash &&
      (ending == Ending::kExited || ending == Ending::kShutdown || ending == Ending::kStopped);
  if (!closes_connections && attachment_.network() != nullptr) attachment_.network()->crash();
  const std::optional<DiskLoss> loss = computer_ ? computer_->end(is_crash) : std::nullopt;
  manager_.reset();
  computer_.reset();
  attachment_.drain();
  gate_.clear();
  while (take_output()) {
  }
  output_.reset();
  record_.change([&](ProgramStatus& status) {
    status.state = State::kWaiting;
    status.runs.back() = {status.runs.back().start_ns, unix_now(), ending, exit_code,
                          strike_ ? strike_->sync : 0, loss};
    if (loss && !loss->kept.empty())
      status.doubt = "A crash could not undo the changes to " + loss->kept.front() + ".";
    if (is_crash && !loss)
      status.doubt = "A crash did not reach its files, because it runs with --signals-only.";
  });
  if (!plan_.say || (rules_.result() && !is_crash)) return;
  say(record_.status().name + " " + record_.status().runs.back().outcome() + ".");
  for (const std::string& sentence : loss ? loss->sentences() : std::vector<std::string>())
    say(sentence);
  if (ending == Ending::kTurnedOff || ending == Ending::kShutdown)
    say("It waits for the next boot.");
}

bool Keeper::take_output() {
  std::array<char, 65536> text;
  const ssize_t count = output_ ? ::read(output_->get(), text.data(), text.size()) : 0;
  if (count > 0) record_.append_to_log({text.data(), static_cast<std::size_t>(count)});
  if (count == 0) output_.reset();
  return count > 0;
}

VolumeAccess Keeper::volume_access() const {
  const pb::VmStanding* const vm = feed_.sight().vm;
  return {.host = feed_.host(),
          .faults = feed_.faults_of(feed_.host()),
          .is_open = record_.status().state == State::kRunning && feed_.does_volume_run() &&
                     vm != nullptr && !vm->lacks_volume(),
          .vm = record_.status().vm};
}

void Keeper::hold_sync(SyncAnswer answer) {
  if (!computer_ || strike_) return;
  strike_ = gate_.hold(std::move(answer), volume_access());
  if (strike_) rules_.note_crash_at_sync();
  follow();
}

void Keeper::ask_cluster(KeeperStep::Kind request) {
  const std::string& vm = record_.status().vm;
  try {
    if (request == KeeperStep::Kind::kCrashGuest) {
      const std::unique_ptr<control::Faults> faults = faults_of(client_, "crash-at-sync");
      fault::Order crash = fault::parse_order("guest-crash vm for=1s").value();
      crash.on.from.names = {vm};
      faults->inject(crash);
      if (strike_) faults->heal(std::exchange(strike_, std::nullopt)->fault);
      return;
    }
    pb::Request asked;
    request == KeeperStep::Kind::kReportFailure ? asked.mutable_fail_application()->set_vm(vm)
                                                : asked.mutable_recover_guest()->set_vm(vm);
    client_.write(call_of(asked));
  } catch (const Failure& failure) {
    if (std::exchange(has_complained_, true)) return;
    say("What became of the program could not be reported to the cluster yet. " +
        failure.error.message);
  }
}

}  // namespace

KeeperEnd keep_program(const Client& client, const KeeperPlan& plan) {
  stop_syncing_files();
  return Keeper(client, plan).run();
}

}  // namespace failsim::cli::guest
