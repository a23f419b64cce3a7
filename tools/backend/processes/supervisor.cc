#include "tools/backend/processes/supervisor.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <ctime>
#include <iostream>
#include <thread>

#include <boost/json/serialize.hpp>
#include <poll.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/request/typed.h"
#include "node/base/endings.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/registry.h"
#include "tools/backend/processes/birth.h"
#include "tools/backend/processes/children.h"
#include "tools/backend/processes/cluster_network.h"
#include "tools/backend/processes/evidence.h"
#include "tools/backend/processes/fault_commands.h"
#include "tools/backend/processes/gateway.h"
#include "tools/backend/processes/initial_state.h"
#include "tools/backend/processes/launcher_notes.h"
#include "tools/backend/processes/log_follower.h"
#include "tools/backend/processes/readiness_watch.h"
#include "tools/backend/processes/restart_backoff.h"
#include "tools/backend/processes/shutdown.h"
#include "tools/backend/processes/snapshot_files.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds kEndLimit{5'000};     // of who is asked to end; then SIGKILL
constexpr milliseconds kVolumeLimit{5'000};  // until a volume that was started listens
constexpr milliseconds kLogPause{100};

class Supervisor {
 public:
  explicit Supervisor(SupervisorOptions options);
  ~Supervisor();
  Supervisor(const Supervisor&) = delete;
  Supervisor& operator=(const Supervisor&) = delete;

  int run();
  // Call it after run(). If the cluster was stopped for a reset, this restores the files and
  // returns the options with which the cluster starts again.
  std::optional<SupervisorOptions> finish_reset() const;

 private:
  void open();
  void register_cluster();
  void open_network();
  void open_faults();
  void start_all();
  void start_volume() { started(children_.start_volume()); }
  void start_node(std::uint32_t node, Start how = Start::kAsUsual);
  void started(const Child& child);

  void turn();
  void take_signals();
  void take_readiness();
  void announce_if_ready();
  void take_command();
  json::object obey(const json::object& command);
  json::object obey_about_node(const std::string& verb, const json::object& command);
  json::object obey_about_faults(const std::string& verb, const json::object& command);
  json::object obey_about_snapshot(const std::string& verb, const json::object& command);
  void reap();
  void ended(const Child& child, int status);
  void gateway_ended(const Child& child, int status);
  void say_that_it_keeps_ending(const Child& child) const;
  void restart_volume_when_due();
  void look_after_gateway();

  void give_up(Failure failure);
  void stop(int signal);
  int poll_timeout() const;

  json::object endpoints(const RunningProcesses& running) const;
  void publish();
  void write_ready_file(json::object content) const;
  void follow_logs();
  void close_down();
  void say(const std::string& text) const;

  SupervisorOptions options_;
  node::Secret secret_;
  int signals_ = -1;
  int listener_ = -1;
  Children children_;
  NodeDisks disks_;
  EvidenceReports evidence_;
  ReadinessWatch readiness_;
  bool are_nodes_ready_ = false;
  bool ready_ = false;  // the gateway, too
  std::uint32_t registered_nodes_ = 0;
  std::optional<Failure> failure_;
  Shutdown shutdown_;
  bool interrupted_ = false;
  std::optional<json::object> reset_;  // the command, while the cluster stops for a reset
  RestartBackoff volume_revival_;
  std::map<NodeId, LogFollower> logs_;
  std::optional<LauncherNotes> notes_;     // only of a cluster that is recorded
  std::optional<ClusterNetwork> network_;  // only with --netns
  std::optional<FaultCommands> faults_;    // none with --no-faults
  std::optional<Gateway> gateway_;         // only with --winrm
};

Supervisor::Supervisor(SupervisorOptions options)
    : options_(std::move(options)),
      secret_(options_.directory.secret()),
      children_(options_.directory, options_.description, options_.faults, options_.outside),
      disks_(options_.directory, [this](const std::string& text) { say(text); }),
      evidence_(options_.directory, options_.description, secret_),
      shutdown_(children_, kEndLimit) {}

Supervisor::~Supervisor() {
  for (const int descriptor : {signals_, listener_}) {
    if (descriptor >= 0) ::close(descriptor);
  }
}

int Supervisor::run() {
  try {
    open();
    start_all();
  } catch (const Failure& failure) {
    give_up(failure);
  }
  while (!shutdown_.is_over()) {
    try {
      turn();
    } catch (const Failure& failure) {
      // A full disk, say, is no reason to take a running cluster down.
      say(failure.error.message);
    }
  }
  close_down();
  if (failure_) throw *failure_;
  return interrupted_ ? kExitInterrupted : 0;
}

std::optional<SupervisorOptions> Supervisor::finish_reset() const {
  if (!reset_) return std::nullopt;
  SupervisorOptions next = options_;
  next.description = restore_snapshot_files(options_.directory, text_in(*reset_, "name"));
  next.without.clear();
  for (const json::value& node : array_in(*reset_, "without")) next.without.push_back(plain(node));
  if (gateway_) next.winrm = gateway_->endpoint();
  next.is_reset = true;
  next.on_ready = nullptr;
  return next;
}

void Supervisor::open() {
  sigset_t caught;
  sigemptyset(&caught);
  for (const int signal : {SIGCHLD, SIGINT, SIGTERM, SIGHUP}) sigaddset(&caught, signal);
  // Blocked before any thread exists, so that no thread ever takes one.
  ::sigprocmask(SIG_BLOCK, &caught, nullptr);
  ::signal(SIGPIPE, SIG_IGN);
  signals_ = ::signalfd(-1, &caught, SFD_CLOEXEC | SFD_NONBLOCK);
  if (signals_ < 0) fail_errno("Starting the supervisor failed", "Try again.");
  remove_file(options_.directory.endpoints_file());
  remove_file(options_.directory.winrm_file());
  remove_file(options_.directory.strict_file());
  if (options_.strict) replace_file(options_.directory.strict_file(), "");
  listener_ = listen_for_commands(options_.directory.path());
  publish();
  register_cluster();
  if (options_.description.record_limit_bytes > 0) {
    notes_.emplace(options_.directory.path(), options_.description.record_limit_bytes);
  }
  if (options_.intercepts) children_.intercept_requests();
  disks_.recover();
  if (options_.netns) open_network();
  if (options_.faults) open_faults();
}

// For `failsim ps`; again when the number of its nodes has changed.
void Supervisor::register_cluster() {
  const auto nodes = static_cast<std::uint32_t>(options_.directory.nodes().size());
  if (std::exchange(registered_nodes_, nodes) == nodes) return;
  Registry(state_directory())
      .note({options_.description.name, options_.directory.path(), nodes, *mark_of(::getpid())});
}

void Supervisor::open_network() {
  Result<ClusterNetwork> network = ClusterNetwork::build(options_.description);
  if (!network) fail(network.error());
  network_ = network.take();
  children_.move_to(*network_);
  say(std::string("each process has a network of its own; this kernel has ") +
      (network_->skills().netem ? "netem"
                                : "no netem, so the node processes delay, reorder and corrupt"));
}

void Supervisor::open_faults() {
  ProcessFaults::Outside outside;
  outside.process = [this](const std::string& name) { return children_.process_of(name); };
  outside.start = [this](const std::string& name) {
    const std::optional<NodeId> member = options_.directory.member_named(name);
    if (member && !shutdown_.has_begun()) start_node(*member);
  };
  outside.store = [this](const std::string& name) {
    return options_.directory.node(request::node_named(name)) / "db";
  };
  outside.note = [this](const json::object& note) {
    if (notes_) notes_->fault(note);
    say("fault " + std::to_string(number_in(note, "fault")) + " " + text_in(note, "what") + ": " +
        text_in(note, "order"));
  };
  outside.disks = &disks_;
  outside.now = steady_clock::now;
  if (network_) {
    outside.members = [this] { return network_->members(); };
    outside.skills = network_->skills();
    outside.treat = [this](PacketTreatments treatments) {
      auto error = network_->treat(std::move(treatments));
      if (error) say(error->message);
      return error;
    };
  }
  faults_.emplace(options_.directory, options_.description, secret_, std::move(outside));
}

void Supervisor::start_all() {
  start_volume();
  const auto deadline = steady_clock::now() + kVolumeLimit;
  while (!children_.does_volume_listen() && steady_clock::now() < deadline &&
         children_.is_volume_alive()) {
    std::this_thread::sleep_for(milliseconds(5));
  }
  const auto number_of = [this](const std::string& name) {
    return options_.description.names.find_node(name);
  };
  // After a reset, the first node leads. That saves an election timeout, and makes runs repeatable.
  // In an imported state, the nodes are Up already. One that started late would lose its VMs.
  const bool is_imported = has_reserved_instances(options_.directory);
  const Start usually = is_imported ? Start::kWithOthers : Start::kAsUsual;
  Start how = options_.is_reset ? Start::kCampaigning : usually;
  for (const NodeId member : options_.directory.members()) {
    if (std::ranges::count(options_.without, member, number_of) != 0) continue;
    start_node(member, std::exchange(how, usually));
  }
  if (is_imported) children_.release_together();
  if (options_.winrm) {
    started(gateway_.emplace(options_.directory, *options_.winrm, children_).start());
  }
  readiness_.start(options_.directory, options_.description, secret_);
}

void Supervisor::start_node(std::uint32_t node, Start how) {
  if (const auto error = network_ ? network_->plug_in(node) : std::nullopt) fail(*error);
  if (options_.follow_logs) logs_.try_emplace(node, options_.directory.node_log(node));
  evidence_.withdraw(node);
  if (faults_) faults_->faults().before_start(node);
  started(children_.start_node(node, how));
}

void Supervisor::started(const Child& child) {
  say(child.name + " runs as process " + std::to_string(child.pid));
  publish();
}

void Supervisor::turn() {
  pollfd waiting[] = {
      {signals_, POLLIN, 0}, {listener_, POLLIN, 0}, {readiness_.descriptor(), POLLIN, 0}};
  if (::poll(waiting, 3, poll_timeout()) < 0) return;  // EINTR
  if (waiting[0].revents != 0) take_signals();
  reap();
  if (waiting[1].revents != 0) take_command();
  if (waiting[2].revents != 0) take_readiness();
  if (faults_ && !shutdown_.has_begun()) faults_->faults().end_due();
  restart_volume_when_due();
  look_after_gateway();
  follow_logs();
  shutdown_.advance();
}

int Supervisor::poll_timeout() const {
  if (!shutdown_.has_begun()) {
    const int pause = options_.follow_logs ? static_cast<int>(kLogPause.count()) : -1;
    constexpr auto kNoLook = steady_clock::time_point::max();
    auto look = volume_revival_.due().value_or(kNoLook);
    if (faults_) look = std::min(look, faults_->faults().next_look().value_or(kNoLook));
    if (gateway_) look = std::min(look, gateway_->next_look().value_or(kNoLook));
    if (look == kNoLook) return pause;
    const auto rest = std::chrono::ceil<milliseconds>(look - steady_clock::now()).count();
    const int until_look = static_cast<int>(std::clamp<std::int64_t>(rest, 0, 1'000));
    return pause < 0 ? until_look : std::min(pause, until_look);
  }
  const auto left = shutdown_.time_left().count();
  return static_cast<int>(std::clamp<std::int64_t>(left, 0, kLogPause.count()));
}

void Supervisor::take_signals() {
  signalfd_siginfo info;
  while (::read(signals_, &info, sizeof info) == sizeof info) {
    if (info.ssi_signo == SIGCHLD) continue;
    reset_.reset();
    if (info.ssi_signo == SIGINT && interrupted_) {
      stop(SIGKILL);
      continue;
    }
    if (info.ssi_signo == SIGINT) {
      interrupted_ = true;
      say("stopping; another Control-C kills");
    }
    if (!shutdown_.has_begun()) stop(SIGTERM);
  }
}

void Supervisor::take_readiness() {
  if (!readiness_.take_end() || shutdown_.has_begun()) return;
  if (readiness_.missing()) return give_up({*readiness_.missing(), kExitTimeout});
  are_nodes_ready_ = true;
  announce_if_ready();
}

void Supervisor::announce_if_ready() {
  if (!are_nodes_ready_ || (gateway_ && !gateway_->access())) return;
  ready_ = true;
  try {
    release_reserved_instances(options_.directory);
    publish();
  } catch (const Failure& failure) {
    return give_up(failure);  // whoever waits for its files would wait for ever
  }
  say("the cluster is ready");
  if (options_.on_ready) {
    const std::optional<RunningProcesses> running = options_.directory.processes();
    options_.on_ready(endpoints(running.value_or(RunningProcesses{})));
  }
}

void Supervisor::take_command() {
  int connection = -1;
  const std::optional<json::object> command = accept_command(listener_, connection);
  if (connection < 0) return;
  json::object answer;
  try {
    answer = obey(command.value_or(json::object{}));
  } catch (const Failure& failure) {
    answer = {{"error", to_json(failure.error)}};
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
  if (verb == "members-changed") {
    publish();
    return {};
  }
  if (verb.rfind("fault", 0) == 0) return obey_about_faults(verb, command);
  if (verb.starts_with("snapshot-")) return obey_about_snapshot(verb, command);
  return obey_about_node(verb, command);
}

json::object Supervisor::obey_about_snapshot(const std::string& verb, const json::object& command) {
  if (!ready_ || shutdown_.has_begun()) {
    fail(Code::kInvalidState, "The cluster is starting or stopping.", "Try again in a moment.");
  }
  if (verb == "snapshot-save") {
    children_.while_frozen(
        [&] { copy_to_snapshot_draft(options_.directory, text_in(command, "name")); });
    return {};
  }
  remove_file(options_.directory.endpoints_file());  // The client waits for the next one.
  if (!options_.ready_file.empty()) remove_file(options_.ready_file);
  reset_ = command;
  say("resetting to the snapshot " + text_in(command, "name"));
  stop(SIGKILL);
  return {};
}

json::object Supervisor::obey_about_node(const std::string& verb, const json::object& command) {
  const std::string name = options_.directory.names().canonical(text_in(command, "node"));
  const std::optional<std::uint32_t> node = options_.directory.member_named(name);
  if (verb != "start" || !node) {
    fail(Code::kInvalidParameter, "The supervisor does not know that command.",
         "Use failsim and failsim-node of the same version.");
  }
  if (shutdown_.has_begun()) {
    fail(Code::kInvalidState, "The cluster is being taken down, so " + name + " is not started.",
         "Start the cluster again with: failsim up");
  }
  reap();  // it may have ended a moment ago
  if (const Child* child = children_.node(*node)) {
    fail(Code::kInvalidState,
         name + " runs already, as process " + std::to_string(child->pid) + ".",
         "See it with: failsim node show " + name);
  }
  start_node(*node, static_cast<Start>(number_in(command, "how")));
  return {};
}

json::object Supervisor::obey_about_faults(const std::string& verb, const json::object& command) {
  if (!faults_) {
    fail(Code::kInvalidState,
         "Cluster " + options_.description.name +
             " was started with --no-faults, so no fault can be injected.",
         "Start it again without that: failsim down && failsim up --detach");
  }
  if (shutdown_.has_begun()) {
    fail(Code::kInvalidState, "The cluster is being taken down.", "");
  }
  return faults_->obey(verb, command);
}

void Supervisor::reap() {
  while (const std::optional<Children::Ended> child = children_.reap()) {
    ended(child->child, child->status);
    publish();
  }
}

void Supervisor::ended(const Child& child, int status) {
  say(child.name + " (process " + std::to_string(child.pid) + ") " + describe_end(status));
  if (child.node == kGatewayChild) return gateway_ended(child, status);
  if (notes_ && child.node != 0) notes_->node_ended(child, status);
  if (shutdown_.has_begun()) return;
  const int exit_status = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  const bool is_silent =
      faults_ && faults_->faults().child_ended(child.name, child.pid, exit_status);
  if (child.node != 0 && exit_status == node::kExitRejoins) return start_node(child.node);
  const bool is_missed = !is_witness(child.node) && !options_.directory.is_evicted(child.node);
  if (!ready_ && is_missed) {
    const std::string name = options_.description.names.canonical(child.name);
    const std::string last = last_line(child.log);
    failure_ = Failure{
        {Code::kNodeNotAvailable,
         name + " " + describe_end(status) + " while the cluster started" +
             (last.empty() ? "." : ": " + last),
         "Its log is " + child.log.string() + "." +
             (child.node == 0 ? "" : " The others start with: failsim up --without " + name)},
        kExitFailed};
    stop(SIGKILL);
  } else if (child.node == 0) {
    if (volume_revival_.ended(child.started, steady_clock::now())) say_that_it_keeps_ending(child);
  } else if (!is_silent) {
    evidence_.report(child.node, child.instance, exit_status == 0);
  }
}

void Supervisor::gateway_ended(const Child& child, int status) {
  if (!ready_ && !shutdown_.has_begun()) {
    give_up({gateway_->not_started(describe_end(status) + " while the cluster started")});
  }
  if (gateway_->ended(child)) say_that_it_keeps_ending(child);
}

void Supervisor::say_that_it_keeps_ending(const Child& child) const {
  say("the " + child.name + " keeps ending and is started again every " +
      std::to_string(RestartBackoff::kPause.count()) + " s: " + last_line(child.log));
}

void Supervisor::restart_volume_when_due() {
  if (shutdown_.has_begun()) return;
  volume_revival_.start_when_due(steady_clock::now(), [this] {
    if (!children_.is_volume_alive()) start_volume();
  });
}

void Supervisor::look_after_gateway() {
  if (!gateway_ || shutdown_.has_begun()) return;
  if (const Child* child = gateway_->restart_when_due()) started(*child);
  if (gateway_->has_begun_to_listen()) {
    say("the gateway listens at " + text_in(*gateway_->access(), "endpoint"));
    ready_ ? publish() : announce_if_ready();
  } else if (!ready_ && gateway_->is_overdue()) {
    give_up({gateway_->not_started("did not begin to listen"), kExitTimeout});
  }
}

// The cluster does not come up.
void Supervisor::give_up(Failure failure) {
  failure_ = std::move(failure);
  stop(SIGKILL);
}

void Supervisor::stop(int signal) {
  shutdown_.begin();  // first: a node that was killed by a fault is not started again now
  if (faults_) faults_->faults().heal(std::nullopt);  // who is stopped by one would not notice
  readiness_.request_stop();
  evidence_.request_stop();
  shutdown_.ask(signal);
}

json::object Supervisor::endpoints(const RunningProcesses& running) const {
  json::object found = endpoints_of(options_.directory, options_.description, running);
  if (gateway_ && gateway_->access()) {
    found["winrm"] = json::object{{"endpoint", text_in(*gateway_->access(), "endpoint")},
                                  {"user", text_in(*gateway_->access(), "user")},
                                  {"no_scripts", text_in(*gateway_->access(), "no_scripts")},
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
  const RunningProcesses running = children_.running();
  options_.directory.write_processes(running);
  if (!ready_ || shutdown_.has_begun()) return;
  register_cluster();
  json::object found = endpoints(running);
  replace_file(options_.directory.endpoints_file(), json::serialize(found) + "\n");
  if (!options_.ready_file.empty()) write_ready_file(std::move(found));
}

// With the secrets, which endpoints.json only points to.
void Supervisor::write_ready_file(json::object content) const {
  content["token"] = options_.directory.token();
  if (gateway_ && gateway_->access()) content["winrm"] = *gateway_->access();
  replace_file(options_.ready_file, json::serialize(content) + "\n");
}

void Supervisor::follow_logs() {
  for (auto& [node, log] : logs_) {
    for (const std::string& line : log.new_lines()) {
      std::cout << options_.directory.names().node(node) << " | " << line << "\n";
    }
  }
  if (!logs_.empty()) std::cout << std::flush;
}

void Supervisor::close_down() {
  readiness_.request_stop();
  if (faults_) faults_->request_stop();
  evidence_.stop();
  readiness_.join();
  follow_logs();
  if (reset_) return;  // This process remains the cluster's supervisor.
  remove_file(options_.directory.endpoints_file());
  if (!options_.ready_file.empty()) remove_file(options_.ready_file);
  remove_file(options_.directory.strict_file());
  remove_file(options_.directory.processes_file());
  remove_file(options_.directory.path() / "control.sock");
  Registry(state_directory()).forget(options_.directory.path());
  say("all processes have ended");
}

void Supervisor::say(const std::string& text) const {
  const std::time_t now = std::time(nullptr);
  std::tm utc = {};
  ::gmtime_r(&now, &utc);
  char stamp[32];
  std::strftime(stamp, sizeof stamp, "%Y-%m-%dT%H:%M:%SZ", &utc);
  std::cerr << stamp << " supervisor: " << options_.directory.names().in_message(text) << "\n"
            << std::flush;
}

}  // namespace

int supervise(SupervisorOptions options) {
  ::umask(077);  // what a cluster writes is for its owner
  while (true) {
    Supervisor supervisor(std::move(options));
    const int status = supervisor.run();
    std::optional<SupervisorOptions> next = supervisor.finish_reset();
    if (!next) return status;
    options = std::move(*next);
  }
}

}  // namespace failsim::cli
