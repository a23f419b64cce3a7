#include "tools/backend/supervisor.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <iostream>
#include <thread>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>
#include <boost/json/serialize.hpp>
#include <poll.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/base/time_text.h"
#include "node/journal/action_journal.h"
#include "storage/posix_file.h"
#include "tools/backend/birth.h"
#include "tools/backend/children.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/registry.h"
#include "tools/backend/control_endpoint.h"
#include "tools/backend/gateway.h"
#include "tools/backend/keeper_signals.h"
#include "tools/backend/machine_commands.h"
#include "tools/backend/operations/cluster_evidence.h"
#include "tools/backend/owned_files.h"
#include "tools/backend/readiness.h"
#include "tools/backend/ready_file.h"
#include "tools/backend/restart_backoff.h"
#include "tools/backend/shutdown.h"
#include "tools/backend/snapshot_files.h"
#include "tools/backend/state_files.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds kEndLimit{5'000};     // of who is asked to end; then SIGKILL
constexpr milliseconds kStopPause{100};

sigset_t caught_signals() {
  sigset_t caught;
  sigemptyset(&caught);
  for (const int signal : {SIGCHLD, SIGINT, SIGTERM, SIGHUP}) sigaddset(&caught, signal);
  return caught;
}

// Returns true if the command ends, starts or impairs a process.
bool disturbs_cluster(const std::string& verb) {
  return is_machine_command(verb) || verb == "signal" || verb == "fault" || verb == "fault-id" ||
         verb == "fault-aim";
}

class Supervisor final : public BackendHost {
 public:
  Supervisor(SupervisorOptions options, int listener);
  Supervisor(const Supervisor&) = delete;
  Supervisor& operator=(const Supervisor&) = delete;

  int run();
  // Call it after run(). If the cluster was stopped for a reset, this returns the options with
  // which the next supervisor restores the files and starts the cluster again.
  std::optional<SupervisorOptions> options_after_reset() const;

 private:
  const SupervisorOptions& options() const override { return options_; }
  boost::asio::io_context& io() override { return io_; }
  Children& children() override { return children_; }
  bool is_ready() const override { return ready_; }
  bool is_stopping() const override { return shutdown_.has_begun(); }
  bool is_resetting() const override { return reset_.has_value(); }
  bool poll_input() override;

  void open();
  void register_cluster();
  void start();
  void restore_files();
  void start_all();

  void turn();
  void wait_until(steady_clock::time_point time);
  void take_signals();
  void take_readiness(const std::optional<Error>& missing);
  void announce_if_ready();
  void announce();
  void take_command();
  json::object obey(const json::object& command);
  bool is_restoring() const;
  json::object obey_about_faults(const std::string& verb, const json::object& command);
  json::object obey_about_snapshot(const std::string& verb, const json::object& command);
  void reap();
  void gateway_ended(const Child& child, int status);
  void look_after_gateway();

  void give_up(Failure failure) override;
  void note_restore_failure(Failure failure);
  void stop_after(Failure failure);
  void stop(int signal);

  json::object endpoints() const;
  void publish() override;
  RunningProcesses running() const;
  bool has_endpoints() const { return ready_ && !shutdown_.has_begun(); }
  void write_endpoints() const;
  void publish_ready_file() const;
  void close_down();
  void say(const std::string& text) const override;
  void note(const incident::ActionNote& note) const override {
    const node::ActionJournal journal(options_.directory.path());
    for (const auto& error : {journal.maintain(), journal.append(note)}) {
      if (error) say(error->message);
    }
  }

  SupervisorOptions options_;
  FileDescriptor signals_;
  const int listener_;
  Children children_;
  StateFiles state_files_;
  bool is_launching_;  // The cluster has never been ready.
  bool are_files_restored_ = false;
  std::optional<Failure> restore_failure_;
  bool are_nodes_ready_ = false;
  bool ready_ = false;  // the gateway, too
  std::uint32_t registered_nodes_ = 0;
  std::optional<Failure> failure_;
  Shutdown shutdown_;
  bool interrupted_ = false;
  std::optional<json::object> reset_;  // the command, while the cluster stops for a reset
  std::optional<Gateway> gateway_;     // only with --winrm
  boost::asio::io_context io_{1};
  struct Watched {
    boost::asio::posix::stream_descriptor descriptor;
    bool is_awaited = false;
  };
  std::vector<Watched> watched_;
  steady_clock::time_point backend_due_;
  std::unique_ptr<Backend> backend_;  // null until it could be made
  std::jthread readiness_;            // It waits for the nodes, and posts the result to `io_`.
};

Supervisor::Supervisor(SupervisorOptions options, int listener)
    : options_(std::move(options)),
      listener_(listener),
      children_(options_.directory, options_.description, options_.faults, options_.outside),
      state_files_(options_.directory.path(),
                   {[this] { options_.directory.write_processes(running()); },
                    [this] { register_cluster(); }, [this] { write_endpoints(); },
                    [this] { publish_ready_file(); }}),
      is_launching_(!options_.snapshot),
      shutdown_(children_, kEndLimit) {}

int Supervisor::run() {
  try {
    open();
    start();
  } catch (const Failure& failure) {
    stop_after(failure);
  }
  while (!shutdown_.is_over()) {
    try {
      turn();
    } catch (const Failure& failure) {
      // A full disk, say, is no reason to take a running cluster down.
      say(failure.error.message);
      state_files_.mark_stale();
    }
  }
  close_down();
  if (failure_) throw *failure_;
  return interrupted_ ? kExitInterrupted : 0;
}

std::optional<SupervisorOptions> Supervisor::options_after_reset() const {
  if (!reset_) return std::nullopt;
  SupervisorOptions next = options_;
  next.without.clear();
  for (const json::value& node : array_in(*reset_, "without")) next.without.push_back(plain(node));
  if (gateway_) next.winrm = gateway_->endpoint();
  next.snapshot = text_in(*reset_, "name");
  next.on_ready = nullptr;
  return next;
}

void Supervisor::open() {
  const sigset_t caught = caught_signals();
  signals_ = FileDescriptor(::signalfd(-1, &caught, SFD_CLOEXEC | SFD_NONBLOCK));
  if (signals_.get() < 0) fail_errno("Starting the supervisor failed", "Try again.");
  remove_file(options_.directory.endpoints_file());
  remove_file(options_.directory.winrm_file());
  if (!options_.strict) remove_file(options_.directory.strict_file());
  if (options_.strict && is_launching_) replace_file(options_.directory.strict_file(), "");
  for (const int descriptor : {signals_.get(), listener_}) {
    watched_.push_back({{io_, ::dup(descriptor)}});
  }
  publish();
}

// If the disk has filled up since a reset began, turn() calls this again until space returns.
void Supervisor::start() {
  try {
    if (options_.snapshot && !are_files_restored_) restore_files();
    backend_ = options_.make_backend(*this);
    restore_failure_.reset();
    start_all();
  } catch (Failure& failure) {
    if (is_launching_ || backend_ != nullptr || failure.error.code != Code::kWriteFault)
      return stop_after(failure);
    failure.error.next += " The supervisor repeats the reset until it succeeds.";
    note_restore_failure(failure);
    backend_due_ = steady_clock::now() + RestartBackoff::kPause;
  }
}

void Supervisor::restore_files() {
  const ClusterDirectory& directory = options_.directory;
  const std::string& name = *options_.snapshot;
  if (interrupted_restore(directory)) {
    options_.description = repeat_restore(directory, name);
  } else {
    // An attempt that fails removes the staged files.
    if (!fs::exists(staged_restore(directory))) stage_snapshot_files(directory, name);
    options_.description = restore_staged_files(directory, name);
  }
  are_files_restored_ = true;
  tell_keepers(directory, KeeperNews::kRestore);
}

// For `failsim ps`; again when the number of its nodes has changed.
void Supervisor::register_cluster() {
  const auto nodes = static_cast<std::uint32_t>(options_.directory.nodes().size());
  if (registered_nodes_ == nodes) return;
  Registry(state_directory())
      .note({options_.description.name, options_.directory.path(), nodes, *mark_of(::getpid())});
  registered_nodes_ = nodes;
}

void Supervisor::start_all() {
  std::vector<NodeId> members = options_.directory.members();
  for (const std::string& name : options_.without) {
    std::erase(members, options_.description.names.find_node(name));
  }
  backend_->start_all(members);
  if (options_.winrm) {
    gateway_.emplace(options_.directory, *options_.winrm, options_.sandbox_memory, children_);
    say(start_sentence(gateway_->start()));
  }
  // The simulation has formed already, and polling it in real time would make each run different.
  are_nodes_ready_ = options_.is_in_lockstep();
  if (are_nodes_ready_) return announce_if_ready();
  const node::Secret secret = options_.directory.secret();
  readiness_ = std::jthread([this, secret](const std::stop_token& stop) {
    auto missing = wait_until_ready(options_.directory, options_.description, secret, stop);
    boost::asio::post(io_, [this, missing = std::move(missing)] { take_readiness(missing); });
  });
}

void Supervisor::turn() {
  auto due = backend_due_;
  if (shutdown_.has_begun()) {
    due = steady_clock::now() + std::min(shutdown_.time_left(), kStopPause);
  } else if (gateway_) {
    due = std::min(due, gateway_->next_look().value_or(due));
  }
  wait_until(std::min(due, state_files_.retry_due().value_or(due)));
  const auto now = steady_clock::now();
  if (backend_ != nullptr) backend_due_ = now + kStopPause;  // in case that the following throws
  if (state_files_.retry_due().value_or(steady_clock::time_point::max()) <= now) publish();
  pollfd waiting[] = {{signals_.get(), POLLIN, 0}, {listener_, POLLIN, 0}};
  if (::poll(waiting, 2, 0) < 0) return;  // EINTR
  if (waiting[0].revents != 0) take_signals();
  reap();
  if (waiting[1].revents != 0) take_command();
  look_after_gateway();
  shutdown_.advance();
  if (backend_ != nullptr) {
    backend_due_ = backend_->advance();
  } else if (!shutdown_.has_begun() && backend_due_ <= now) {
    start();
  }
}

// Returns earlier if a descriptor is readable, or if the backend has handled input or a timer.
void Supervisor::wait_until(steady_clock::time_point time) {
  for (Watched& one : watched_) {
    if (std::exchange(one.is_awaited, true)) continue;
    one.descriptor.async_wait(one.descriptor.wait_read,
                              [&one](const boost::system::error_code&) { one.is_awaited = false; });
  }
  io_.restart();
  io_.run_one_until(time);
  constexpr int kMostHandlers = 256;  // Busy clients must not keep the clock from advancing.
  for (int handlers = 0; handlers < kMostHandlers && io_.poll_one() != 0;) ++handlers;
}

bool Supervisor::poll_input() {
  pollfd command = {listener_, POLLIN, 0};
  return io_.poll() != 0 || ::poll(&command, 1, 0) != 0;
}

void Supervisor::take_signals() {
  signalfd_siginfo info;
  while (::read(signals_.get(), &info, sizeof info) == sizeof info) {
    if (info.ssi_signo == SIGCHLD) {
      tell_keepers(options_.directory, KeeperNews::kProcesses);
      continue;
    }
    reset_.reset();
    if (info.ssi_signo == SIGINT && interrupted_) {
      stop(SIGKILL);
      continue;
    }
    if (info.ssi_signo == SIGINT) {
      interrupted_ = true;
      say("the cluster is stopping; press Control-C again to kill its processes");
    }
    if (!shutdown_.has_begun()) stop(SIGTERM);
  }
}

void Supervisor::take_readiness(const std::optional<Error>& missing) {
  if (ready_ || shutdown_.has_begun()) return;
  if (missing) return give_up({*missing, kExitTimeout});
  are_nodes_ready_ = true;
  announce_if_ready();
}

void Supervisor::announce_if_ready() {
  if (are_nodes_ready_ && (!gateway_ || gateway_->access())) announce();
}

void Supervisor::announce() {
  ready_ = true;
  try {
    release_reserved_instances(options_.directory);
    publish();
  } catch (const Failure& failure) {
    return stop_after(failure);  // whoever waits for its files would wait for ever
  }
  is_launching_ = false;
  say("the cluster is ready");
  if (options_.on_ready) options_.on_ready(endpoints());
}

void Supervisor::take_command() {
  int connection = -1;
  const std::optional<json::object> command =
      accept_command(listener_, connection, command_limit(options_.directory, std::chrono::seconds(1)));
  if (connection < 0) return;
  json::object answer;
  try {
    answer = obey(command.value_or(json::object{}));
    // The keepers learn of a frozen process before the client does.
    if (disturbs_cluster(text_in(*command, "command")))
      tell_keepers(options_.directory, KeeperNews::kProcesses);
  } catch (const Failure& failure) {
    answer = {{"error", to_json(failure.error)}};
  } catch (const std::exception& error) {  // One client's command must not end the cluster.
    answer = {{"error", to_json(unexpected(error.what()).error)}};
    state_files_.mark_stale();
  }
  answer_command(connection, answer);
}

json::object Supervisor::obey(const json::object& command) {
  const std::string verb = text_in(command, "command");
  if (verb == "down") {
    reset_.reset();
    stop(SIGTERM);
    return {};
  }
  if (verb == "snapshot-outcome") {
    if (restore_failure_) fail(restore_failure_->error);
    return {};
  }
  if (backend_ == nullptr || (is_restoring() && disturbs_cluster(verb))) {
    fail(Code::kNotReady, "The cluster is being reset to a snapshot.",
         "Try again when the reset has finished.");
  }
  if (auto answer = backend_->own_command(verb, command)) {
    return *answer;
  }
  if (verb == "imported") options_.awaits_import = false;
  if (verb == "members-changed" || verb == "imported") {
    publish();
    return {};
  }
  if (verb.rfind("fault", 0) == 0) return obey_about_faults(verb, command);
  if (verb.starts_with("snapshot-")) return obey_about_snapshot(verb, command);
  reap();  // A node may have ended a moment ago.
  perform_machine_command(*this, *backend_, verb, command);
  return {};
}

bool Supervisor::is_restoring() const {
  return shutdown_.has_begun() ? is_resetting() : options_.snapshot && !ready_;
}

json::object Supervisor::obey_about_snapshot(const std::string& verb, const json::object& command) {
  if (!ready_ || shutdown_.has_begun()) {
    fail(Code::kInvalidState, "The cluster is starting or stopping.", "Try again in a moment.");
  }
  if (verb == "snapshot-save") {
    // Another client may have injected a fault since this one has checked.
    if (options_.faults && !array_in(backend_->fault_command("fault-list", {}), "faults").empty())
      fail(snapshot_refused_for_fault());
    backend_->save_snapshot(text_in(command, "name"));
    return {};
  }
  stage_snapshot_files(options_.directory, text_in(command, "name"));
  remove_file(options_.directory.endpoints_file());  // The client waits for the next one.
  remove_ready_file(options_.ready_file, options_.directory);
  reset_ = command;
  restore_failure_.reset();
  say("resetting to the snapshot " + text_in(command, "name"));
  stop(SIGKILL);
  return {};
}

json::object Supervisor::obey_about_faults(const std::string& verb, const json::object& command) {
  if (!options_.faults) {
    fail(Code::kInvalidState,
         "Cluster " + options_.description.name +
             " was started with --no-faults, so no fault can be injected.",
         "Start it again without that: failsim down && failsim up --detach");
  }
  if (shutdown_.has_begun()) {
    fail(Code::kInvalidState, "The cluster is being taken down.", "");
  }
  return backend_->fault_command(verb, command);
}

void Supervisor::reap() {
  while (const std::optional<Children::Ended> ended = children_.reap()) {
    const auto& [child, status] = *ended;
    say(child.name + " (process " + std::to_string(child.pid) + ") " + describe_end(status));
    child.node == kGatewayChild ? gateway_ended(child, status)
                                : backend_->child_ended(child, status);
    publish();
  }
}

void Supervisor::gateway_ended(const Child& child, int status) {
  if (!ready_ && !shutdown_.has_begun()) {
    give_up({gateway_->not_started(describe_end(status) + " while the cluster started")});
  }
  if (gateway_->ended(child)) say(crash_loop_sentence(child));
}

void Supervisor::look_after_gateway() {
  if (!gateway_ || shutdown_.has_begun()) return;
  if (const Child* child = gateway_->restart_when_due()) say(start_sentence(*child));
  if (gateway_->has_begun_to_listen()) {
    say("the gateway listens at " + text_in(*gateway_->access(), "endpoint"));
    ready_ ? publish() : announce_if_ready();
  } else if (!ready_ && gateway_->is_overdue()) {
    give_up({gateway_->not_started("did not begin to listen"), kExitTimeout});
  }
}

void Supervisor::give_up(Failure failure) {
  if (is_launching_) return stop_after(std::move(failure));
  note_restore_failure(std::move(failure));
  readiness_.request_stop();
  announce();  // From now on, clients can repair the cluster.
}

void Supervisor::note_restore_failure(Failure failure) {
  failure.error.message = "The reset to the snapshot " + options_.snapshot.value() +
                          " is incomplete: " + failure.error.message;
  if (!restore_failure_) say(failure.error.message);
  restore_failure_ = std::move(failure);
}

void Supervisor::stop_after(Failure failure) {
  failure_ = std::move(failure);
  stop(SIGKILL);
}

void Supervisor::stop(int signal) {
  tell_keepers(options_.directory, KeeperNews::kOrderlyEnd);
  shutdown_.begin();  // first: a node that was killed by a fault is not started again now
  if (backend_ != nullptr) backend_->stop();
  readiness_.request_stop();
  shutdown_.ask(signal);
}

json::object Supervisor::endpoints() const {
  json::object found = endpoints_of(options_.directory, options_.description, running());
  if (gateway_ && gateway_->access()) {
    found["winrm"] = json::object{{"endpoint", text_in(*gateway_->access(), "endpoint")},
                                  {"user", text_in(*gateway_->access(), "user")},
                                  {"no_scripts", text_in(*gateway_->access(), "no_scripts"_opt)},
                                  {"file", options_.directory.winrm_file().string()}};
  }
  if (!options_.outside) return found;
  found["certificate_file"] = options_.directory.certificate_file().string();
  for (json::value& row : found["nodes"].get_array()) {
    const NodeId node = static_cast<NodeId>(number_in(row.get_object(), "id"));
    row.get_object()["outside"] = outside_of(*options_.outside, node).text();
  }
  return found;
}

// What others may know of us: who runs, and where the cluster answers.
void Supervisor::publish() {
  const bool was_stale = state_files_.retry_due().has_value();
  const std::optional<Failure> failure = state_files_.write();
  tell_keepers(options_.directory, KeeperNews::kProcesses);
  if (failure && is_launching_) fail(failure->error);
  if (failure && !was_stale) say(failure->error.message);
}

RunningProcesses Supervisor::running() const {
  const ProcessMark self = mark_of(::getpid()).value();
  if (backend_ == nullptr) return {self, {}};
  return {self, backend_->running(), backend_->computers()};
}

void Supervisor::write_endpoints() const {
  if (!has_endpoints()) return;
  replace_file(options_.directory.endpoints_file(), json::serialize(endpoints()) + "\n");
}

// With the secrets, which endpoints.json only points to.
void Supervisor::publish_ready_file() const {
  if (!has_endpoints() || options_.ready_file.empty() || options_.awaits_import) return;
  json::object content = endpoints();
  if (gateway_ && gateway_->access()) content["winrm"] = *gateway_->access();
  try {
    write_ready_file(options_.ready_file, options_.directory, std::move(content));
  } catch (const Failure& failure) {
    if (failure.error.code != Code::kAlreadyExists) throw;
    say(failure.error.message);  // The user has put another file there, and the cluster goes on.
  }
}

void Supervisor::close_down() {
  readiness_.request_stop();
  backend_.reset();
  if (readiness_.joinable()) readiness_.join();
  if (reset_) return;  // This process remains the cluster's supervisor.
  remove_file(options_.directory.endpoints_file());
  remove_ready_file(options_.ready_file, options_.directory);
  remove_file(options_.directory.strict_file());
  remove_file(options_.directory.processes_file());
  remove_file(options_.directory.path() / "control.sock");
  Registry(state_directory()).forget(options_.directory.path());
  fs::remove_all(staged_restore(options_.directory));  // A reset may have been canceled.
  if (options_.description.is_virtual)
    remove_owned_folder(options_.directory, snapshots_folder(options_.directory));
  say("all processes have ended");
}

void Supervisor::say(const std::string& text) const {
  const std::string stamp = node::rfc3339_utc(system_time_ns()).substr(0, 19) + "Z";  // no fraction
  std::cerr.clear();  // A full disk may have failed an earlier line.
  std::cerr << stamp << " supervisor: " << options_.directory.names().in_message(text) << "\n"
            << std::flush;
}

}  // namespace

int supervise(SupervisorOptions options) {
  ::umask(077);  // what a cluster writes is for its owner
  const sigset_t caught = caught_signals();
  // Blocked before any thread exists, so that no thread ever takes one.
  ::sigprocmask(SIG_BLOCK, &caught, nullptr);
  ::signal(SIGPIPE, SIG_IGN);
  const ControlEndpoint control(options);
  // The socket outlives a reset, so a command waits while the files are replaced.
  const FileDescriptor listener(listen_for_commands(options.directory.path()));
  while (true) {
    Supervisor supervisor(std::move(options), listener.get());
    const int status = supervisor.run();
    std::optional<SupervisorOptions> next = supervisor.options_after_reset();
    if (!next) return status;
    options = std::move(*next);
    control.note_reset();
  }
}

}  // namespace failsim::cli
