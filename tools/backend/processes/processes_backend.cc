#include "tools/backend/processes/processes_backend.h"

#include <fstream>
#include <iostream>
#include <thread>

#include <sys/wait.h>

#include "cluster/request/typed.h"
#include "node/base/endings.h"
#include "node/journal/action_journal.h"
#include "storage/failpoint_board.h"
#include "storage/observations.h"
#include "storage/posix_file.h"
#include "tools/backend/client/fault_rows.h"
#include "tools/backend/initial_state.h"
#include "tools/backend/operations/cluster_evidence.h"
#include "tools/backend/processes/cluster_network.h"
#include "tools/backend/processes/evidence.h"
#include "tools/backend/processes/kept_faults.h"
#include "tools/backend/processes/process_computers.h"
#include "tools/backend/processes/process_faults.h"
#include "tools/backend/restart_backoff.h"
#include "tools/backend/snapshot_files.h"
#include "tools/backend/supervisor.h"
#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::seconds kVolumeLimit{5};  // A volume that was started listens by then.
constexpr std::chrono::milliseconds kLogPause{100};

// These two describe for a recording what only the parent of the processes sees.
pb::Observation observed_end(const Child& child, int status) {
  pb::Observation observation;
  auto& ended = *observation.mutable_process_ended();
  ended.set_node(child.node);
  ended.set_instance(child.instance);
  if (WIFSIGNALED(status)) ended.set_signal(static_cast<std::uint32_t>(WTERMSIG(status)));
  return observation;
}

pb::Observation observed_fault(const json::object& note) {
  pb::Observation observation;
  if (note.at("what") == "injected" || note.at("what") == kTurned) {
    observation.mutable_fault_began()->set_id(number_in(note, "fault"));
    observation.mutable_fault_began()->set_order(text_in(note, "order"));
  } else {
    observation.mutable_fault_ended()->set_id(number_in(note, "fault"));
  }
  return observation;
}

class ProcessesBackend final : public Backend {
 public:
  explicit ProcessesBackend(BackendHost& host);

  void start_all(const std::vector<NodeId>& members) override;
  void start(NodeId node, Start how) override;
  void note(const incident::ActionNote& note) override { host_.note(note); }
  void use_power(const std::function<void(node::Power&)>& act) override { act(computers_.power()); }
  node::Computers computers() const override { return computers_.statuses(); }
  std::vector<RunningChild> running() const override { return children_.running(); }
  void child_ended(const Child& ended, int status) override;
  json::object fault_command(const std::string& name, const json::object& command) override;
  std::optional<json::object> own_command(const std::string& name,
                                          const json::object& command) override {
    if (name != "signal") return std::nullopt;
    return json::object{{"sent", signal(command)}};
  }
  void save_snapshot(const std::string& name) override {
    children_.while_frozen([&] { copy_to_snapshot_draft(options_.directory, name); });
  }
  Clock::time_point advance() override;
  void stop() override;

 private:
  bool signal(const json::object& command) const;
  void report_failed_start(const Child& child, int status);
  void open_network();
  void open_faults();
  json::object list_or_heal(bool heals, std::optional<std::uint64_t> id);
  void note_fault(const json::object& note) const;
  void start_process(NodeId node, Start how);
  void service_ended(const ProcessComputers::ServiceEnd& end);
  void start_volume() {
    host_.say(start_sentence(children_.start_volume()));
    host_.note({incident::ActionNote::What::kStarted, fault::kVolumeEnd});
    host_.publish();
  }
  void restart_volume_when_due();
  std::uint64_t log_size(NodeId node) const;
  void follow_logs();

  BackendHost& host_;
  const SupervisorOptions& options_;
  Children& children_;
  NodeDisks disks_;
  EvidenceReports evidence_;
  ProcessComputers computers_;
  RestartBackoff volume_revival_;
  std::int64_t fault_command_began_ns_ = 0;
  std::map<NodeId, std::uint64_t> logs_;  // The followed logs are printed up to these offsets.
  std::unique_ptr<ObservationLog> observations_;  // only with --record
  std::optional<ClusterNetwork> network_;         // only with --netns
  // These four are empty with --no-faults.
  std::optional<FaultTeller> teller_;
  std::optional<KeptFaults> kept_faults_;
  std::unique_ptr<FailpointBoard> board_;
  std::optional<ProcessFaults> faults_;
};

ProcessesBackend::ProcessesBackend(BackendHost& host)
    : host_(host),
      options_(host.options()),
      children_(host.children()),
      disks_(options_.directory, std::bind_front(&BackendHost::say, &host)),
      evidence_(options_),
      computers_(host, {std::bind_front(&ProcessesBackend::start_process, this),
                        std::bind_front(&ProcessesBackend::service_ended, this)}) {
  if (options_.description.record_limit_bytes > 0) {
    const auto name = observations_name(static_cast<std::uint64_t>(observation_clock()));
    observations_ = must(ObservationLog::create(
        options_.directory.path() / name, options_.description.record_limit_bytes, kNoNode, 0));
  }
  if (options_.intercepts) children_.intercept_requests();
  if (const auto lost = unnoted_end(options_.directory)) host_.note(*lost);
  disks_.recover();
  if (options_.netns) open_network();
  if (options_.faults) open_faults();
}

void ProcessesBackend::open_network() {
  network_ = must(ClusterNetwork::build(options_.description));
  children_.move_to(*network_);
  host_.say(std::string("each process has a network of its own; this kernel has ") +
            (network_->skills().netem
                 ? "netem"
                 : "no netem, so the node processes delay, reorder and corrupt"));
}

void ProcessesBackend::open_faults() {
  ProcessFaults::Outside outside;
  outside.process = [this](const std::string& name) { return children_.process_of(name); };
  outside.start = [this](const std::string& name) {
    const std::optional<NodeId> member = options_.directory.member_named(name);
    if (member && !host_.is_stopping()) computers_.power().boot(*member);
  };
  outside.power = &computers_.power();
  outside.store = [this](const std::string& name) {
    return options_.directory.node(request::node_named(name)) / "db";
  };
  outside.note = [this](const json::object& note) {
    if (observations_) observations_->note(observed_fault(note));
    note_fault(note);
    host_.say("fault " + std::to_string(number_in(note, "fault")) + " " + text_in(note, "what") +
              ": " + text_in(note, "order"));
    if (note.at("what") != kTurned) teller_->tell(note);
  };
  outside.disks = &disks_;
  outside.now = Clock::now;
  if (network_) {
    outside.members = [this] { return network_->members(); };
    outside.skills = network_->skills();
    outside.treat = [this](PacketTreatments treatments) {
      auto error = network_->treat(std::move(treatments));
      if (error) host_.say(error->message);
      return error;
    };
  }
  teller_.emplace(options_);
  kept_faults_.emplace(options_.directory, outside.process, *teller_);
  board_ = must(FailpointBoard::create(options_.directory.path().string()));
  outside.board = board_.get();
  faults_.emplace(std::move(outside));
}

json::object ProcessesBackend::fault_command(const std::string& name, const json::object& command) {
  fault_command_began_ns_ = system_time_ns();
  // The nodes and the client note many faults without the supervisor.
  if (const auto error = node::ActionJournal(options_.directory.path()).maintain())
    host_.say(error->message);
  const std::uint64_t id = number_in(command, "id"_opt);
  if (name == "fault-id") return {{"id", faults_->next_id()}};
  if (name == "fault-packets") {
    const fault::Kind* const kind = fault::find_kind(text_in(command, "kind"));
    return {{"performed", kind != nullptr && faults_->performs_on_packets(*kind)}};
  }
  if (name == "fault-list" || name == "fault-heal")
    return list_or_heal(name == "fault-heal", id == 0 ? std::nullopt : std::optional(id));
  const std::string line = text_in(command, "order");
  const auto node = static_cast<NodeId>(number_in(command, "node"_opt));
  if (node == kNoNode) return faults_->inject(id, line, text_in(command, "by"));
  kept_faults_->inject(id, {node, must(fault::parse_order(line))}, text_in(command, "by"));
  return {};
}

// The files come first, because healing can start a node, which reads them.
json::object ProcessesBackend::list_or_heal(bool heals, std::optional<std::uint64_t> id) {
  const json::array of_nodes =
      fault_rows(heals ? kept_faults_->heal(id) : kept_faults_->list(), {});
  json::array rows = heals ? faults_->heal(id) : faults_->list();
  rows.insert(rows.end(), of_nodes.begin(), of_nodes.end());
  return {{"faults", std::move(rows)}};
}

// An injection is dated back to its command, because its first effects precede this call.
void ProcessesBackend::note_fault(const json::object& note) const {
  const auto id = note.at("fault").to_number<std::uint64_t>();
  if (note.at("what") == kTurned) return;
  if (note.at("what") != "injected")
    return host_.note(fault_note(incident::ActionNote::What::kHealed, id));
  incident::ActionNote began =
      incident::injection_note(id, fault::parse_order(plain(note.at("order"))).value());
  began.is_by_failpoint = note.at("by") == "failpoint";
  if (!began.is_by_failpoint) began.action.start_ns = fault_command_began_ns_;
  host_.note(began);
}

void ProcessesBackend::start_all(const std::vector<NodeId>& members) {
  start_volume();
  const auto deadline = Clock::now() + kVolumeLimit;
  while (!children_.does_volume_listen() && Clock::now() < deadline &&
         children_.is_volume_alive()) {
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  // After a reset, the first node leads. That saves an election timeout, and makes runs repeatable.
  // In an imported state, the nodes are Up already. One that started late would lose its VMs.
  const bool is_imported = has_reserved_instances(options_.directory);
  const Start usually = is_imported ? Start::kWithOthers : Start::kAsUsual;
  Start how = options_.snapshot ? Start::kCampaigning : usually;
  for (const NodeId member : members) start(member, std::exchange(how, usually));
  if (is_imported) children_.release_together();
}

void ProcessesBackend::start(NodeId node, Start how) {
  computers_.has_process(node) ? computers_.start_service(node, how) : start_process(node, how);
  computers_.publish();
}

void ProcessesBackend::start_process(NodeId node, Start how) {
  if (const auto error = network_ ? network_->plug_in(node) : std::nullopt) fail(*error);
  if (options_.follow_logs) logs_.try_emplace(node, log_size(node));
  if (how != Start::kWithoutService) evidence_.withdraw(node);
  const bool waits = faults_ && faults_->before_start(node);
  const Child& child = children_.start_node(node, how, waits);
  if (faults_) faults_->after_start({child.name, child.pid}, waits);
  computers_.process_started(child, how);
  host_.say(start_sentence(child));
}

bool ProcessesBackend::signal(const json::object& command) const {
  const int number = command.at("signal").to_number<int>();
  for (const RunningChild& child : running()) {
    if (child.name != text_in(command, "node") ||
        child.instance != number_in(command, "instance") || !is_alive(child.process))
      continue;
    const NodeId node = ClusterNames().find_node(child.name);
    if (node != kNoNode) host_.note(incident::signal_note(number, node));
    return send_signal(child.process, number);
  }
  return false;
}

void ProcessesBackend::service_ended(const ProcessComputers::ServiceEnd& end) {
  host_.say("the Cluster service of " + node_name(end.node) + " has ended");
  if (end.is_reported) evidence_.report(end.node, end.instance, end.is_orderly, true);
}

void ProcessesBackend::child_ended(const Child& ended, int status) {
  Child child = ended;
  if (child.node != 0) child.instance = computers_.process_ended(ended);
  if (observations_ && child.node != 0) observations_->note(observed_end(child, status));
  if (host_.is_stopping()) return;
  const int exit_status = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  if (exit_status != node::kExitRejoins && !options_.directory.is_evicted(child.node)) {
    const bool lacks_space = exit_status > 0 && is_disk_full(options_.directory.path());
    host_.note(action_note(
        incident::Action::Kind::kExit, child.node == 0 ? fault::kVolumeEnd : child.node,
        describe_end(status) + std::string(lacks_space ? incident::kBecauseDiskIsFull : "")));
  }
  const bool is_silent = faults_ && faults_->child_ended(child.name, child.pid, exit_status);
  if (child.node != 0 && exit_status == node::kExitRejoins)
    return start(child.node, Start::kAsUsual);
  const bool is_missed = !is_witness(child.node) && !options_.directory.is_evicted(child.node);
  if (!host_.is_ready() && is_missed) report_failed_start(child, status);
  if (host_.is_stopping()) return;
  if (child.node == 0) {
    if (volume_revival_.ended(child.started, Clock::now())) host_.say(crash_loop_sentence(child));
  } else if (!is_silent) {
    evidence_.report(child.node, child.instance, exit_status == 0);
  }
}

void ProcessesBackend::report_failed_start(const Child& child, int status) {
  const std::string name = options_.description.names.canonical(child.name);
  const std::string last = last_line(child.log);
  std::string next = "Its log is " + child.log.string() + ".";
  if (child.node != 0) {
    next += options_.snapshot ? " Start it with: failsim node start " + name
                              : " To start the other nodes, run: failsim up --without " + name;
  }
  host_.give_up({{Code::kNodeNotAvailable,
                  name + " " + describe_end(status) + " while the cluster started" +
                      (last.empty() ? "." : ": " + last),
                  next},
                 kExitFailed});
}

void ProcessesBackend::restart_volume_when_due() {
  volume_revival_.start_when_due(Clock::now(), [this] {
    if (!children_.is_volume_alive()) start_volume();
  });
}

std::uint64_t ProcessesBackend::log_size(NodeId node) const {
  std::error_code absent;
  const std::uint64_t size = fs::file_size(options_.directory.node_log(node), absent);
  return absent ? 0 : size;
}

void ProcessesBackend::follow_logs() {
  if (!logs_.empty()) std::cout.clear();  // A full disk may have failed an earlier write.
  for (auto& [node, offset] : logs_) {
    if (log_size(node) < offset) offset = 0;  // The log was cut.
    std::ifstream log(options_.directory.node_log(node));
    log.seekg(static_cast<std::streamoff>(offset));
    // An incomplete last line waits for the next call.
    for (std::string line; std::getline(log, line) && !log.eof(); offset += line.size() + 1) {
      std::cout << options_.directory.names().node(node) << " | " << line << "\n";
    }
  }
  if (!logs_.empty()) std::cout << std::flush;
}

Backend::Clock::time_point ProcessesBackend::advance() {
  constexpr auto kNoLook = Clock::time_point::max();
  follow_logs();
  if (host_.is_stopping()) return kNoLook;
  if (faults_) faults_->end_due();
  restart_volume_when_due();
  const Clock::time_point computers_due = computers_.advance();
  const std::optional<Duration> expiry = kept_faults_ ? kept_faults_->end_due() : std::nullopt;
  return std::min({computers_due,
                   expiry ? Clock::now() + std::chrono::nanoseconds(*expiry) : kNoLook,
                   options_.follow_logs ? Clock::now() + kLogPause : kNoLook,
                   volume_revival_.due().value_or(kNoLook),
                   faults_ ? faults_->next_look().value_or(kNoLook) : kNoLook});
}

void ProcessesBackend::stop() {
  host_.note(action_note(incident::Action::Kind::kStopCluster));
  if (faults_) faults_->heal(std::nullopt);  // A frozen node would not notice a signal.
  evidence_.request_stop();
}

}  // namespace

std::unique_ptr<Backend> make_processes_backend(BackendHost& host) {
  return std::make_unique<ProcessesBackend>(host);
}

}  // namespace failsim::cli
