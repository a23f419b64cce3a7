#include "node/runtime/runtime.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>
#include <numeric>
#include <optional>
#include <utility>
#include <variant>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <signal.h>
#include <unistd.h>

#include "cluster/base/subnet.h"
#include "cluster/fault/order.h"
#include "node/api/api.h"
#include "node/api/interception.h"
#include "node/api/scripted_answers.h"
#include "node/api/service.h"
#include "node/base/address.h"
#include "node/base/boottime.h"
#include "node/base/endings.h"
#include "node/base/log.h"
#include "node/base/strike_mark.h"
#include "node/base/timer.h"
#include "node/faults/node_faults.h"
#include "node/http/server.h"
#include "node/hypervisor/hypervisor.h"
#include "node/hypervisor/threads.h"
#include "node/loop/member_loop.h"
#include "node/page/dashboard.h"
#include "node/page/own_faults.h"
#include "node/page/process_backend.h"
#include "node/runtime/initial_heartbeats.h"
#include "node/runtime/live_queries.h"
#include "node/runtime/local_events.h"
#include "node/runtime/node_files.h"
#include "node/runtime/node_start.h"
#include "node/transport/heartbeat_socket.h"
#include "node/transport/peer_links.h"
#include "storage/posix_file.h"

namespace failsim::node {
namespace {

using boost::system::error_code;

constexpr Duration kFarewellLimit = kSecond;
constexpr Duration kFarewellCheck = 5 * kMillisecond;
constexpr Duration kCampaignHeadStart = kSecond;  // twice the default of LogElectionTimeout

const pb::Bootstrap::Node& node_of(const pb::Bootstrap& bootstrap, NodeId id) {
  return *std::find_if(bootstrap.nodes().begin(), bootstrap.nodes().end(),
                       [id](const auto& node) { return node.id() == id; });
}

// With every member that the cluster may come to have: its number is the last of its address.
pb::Bootstrap settled(pb::Bootstrap bootstrap, const std::string& subnet) {
  const pb::Bootstrap::Node last = *bootstrap.nodes().rbegin();
  const std::size_t dot = last.address().rfind('.');
  for (NodeId id = last.id() + 1; id <= kLastMember && dot != std::string::npos; ++id) {
    pb::Bootstrap::Node& later = *bootstrap.add_nodes();
    later.set_id(id);
    later.set_address(last.address().substr(0, dot + 1) + std::to_string(id));
    later.set_memory_bytes(last.memory_bytes());
  }
  for (pb::Bootstrap::Node& node : *bootstrap.mutable_nodes()) {
    node.set_address(address_in(subnet, node.address()));
  }
  return bootstrap;
}

// To wake for each beat costs a large cluster more than all else that it does at rest. A beat that
// is read a little late makes nobody silent: the threshold is three intervals or more.
Duration heartbeats_rest(const ClusterState& state) {
  constexpr std::size_t kLarge = 16;  // nodes
  return state.nodes().size() < kLarge ? 0 : std::min(state.heartbeat_interval(), kSecond) / 4;
}

// With `up --netns` the interfaces of the nodes are reached from where the launcher is.
std::string network_of_launcher() {
  namespace fs = std::filesystem;
  const std::string file = "/proc/" + std::to_string(::getppid()) + "/ns/net";
  std::error_code not_ours;
  const fs::path theirs = fs::read_symlink(file, not_ours);
  return not_ours || theirs == fs::read_symlink("/proc/self/ns/net", not_ours) ? "" : file;
}

void mask_leaving(int how) {
  sigset_t signals;
  ::sigemptyset(&signals);
  ::sigaddset(&signals, SIGTERM);
  ::sigaddset(&signals, SIGINT);
  ::pthread_sigmask(how, &signals, nullptr);
}

class Runtime final : public NodeService {
 public:
  Runtime(const RuntimeConfig& config, Store& store, const Recovered& recovered);

  std::optional<Error> open();
  int run();

  // NodeService.
  NodeId self() const override { return self_; }
  Incarnation incarnation() const override { return config_.incarnation; }
  std::uint64_t process_id() const override { return static_cast<std::uint64_t>(::getpid()); }
  const std::string& subnet() const override { return config_.subnet; }
  NodeId leader() const override { return member().leader(); }
  bool has_quorum() const override { return member().has_quorum(boottime_now()); }
  QuorumView quorum() const override { return member().quorum(boottime_now()); }
  const TransportCounters& transport_counters() const override { return admission_.counters(); }
  std::optional<LogFigures> log_figures() const override;
  std::optional<std::size_t> guest_count() const override { return hypervisor_->guest_count(); }
  // The directories of all nodes are in one folder.
  std::vector<LocalEvent> local_events(NodeId node) const override {
    return read_local_events(config_.directory + "/../" + node_name(node));
  }
  const ClusterState& state() const override { return member().state(); }
  std::shared_ptr<const ClusterState> snapshot() override;
  void work_aside(std::function<std::function<void()>()> work) override {
    readers_.run([this, work = std::move(work)] { boost::asio::post(io_, work()); });
  }
  void ask(pb::Request request, std::function<void(pb::Reply)> answer) override {
    if (request.has_note_fault()) {
      pb::Request::NoteFault& note = *request.mutable_note_fault();
      note.set_order(fault::with_own_names(note.order(), state().names()));
    }
    loop_.ask(std::move(request), std::move(answer));
  }
  void read(std::function<void(Code)> answer) override { loop_.read(std::move(answer)); }
  void live(const std::string& vm, NodeId target,
            std::function<void(std::optional<pb::PeerMessage::LiveReply>)> answer) override {
    live_queries_.ask(vm, target, boottime_now(), std::move(answer));
  }
  void live_all(const std::vector<std::string>& vms,
                std::function<void(LiveByVm)> answer) override {
    live_queries_.ask_all(vms, boottime_now(), std::move(answer));
  }
  std::int64_t wall_time() const override {
    return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
  }
  void process_died(const ProcessDied& event) override { loop_.post(event); }
  void call_after(Duration delay, std::function<void()> call) override;
  FaultDesk* fault_desk() override { return faults_ == nullptr ? nullptr : &faults_->desk(); }
  std::optional<std::size_t> active_fault_count() const override {
    return faults_ == nullptr ? std::nullopt : std::optional(faults_->desk().in_force().size());
  }

 private:
  const Member& member() const { return loop_.member(); }
  std::string name() const { return state().names().node(self_); }
  std::unique_ptr<NodeFaults> node_faults();
  MemberLoop::Outside outside();
  LiveQueries::Config live_config();
  std::optional<Error> open_transport();
  std::optional<Error> open_hypervisor();
  std::optional<Error> open_api();
  void send(const pb::PeerMessage& message);
  void receive(pb::PeerMessage message);
  void await_signal();
  void leave();
  void await_farewell(Time until);
  void end_in_time(Time due);
  void drop_pages_of_the_gone();
  void follow_state();
  void watch_quorum();
  void write_local_event(std::uint16_t id);
  void member_failed(const std::string& reason);
  void await_lease_end();
  void end(int exit_code);

  const RuntimeConfig config_;
  const StoreIdentity identity_;
  const NodeId self_;
  const pb::Bootstrap addresses_;  // where the nodes are now
  boost::asio::io_context io_{1};
  Admission admission_;
  NodeStart start_;
  const std::unique_ptr<NodeFaults> faults_;  // null: none can be injected
  std::unique_ptr<Hypervisor> hypervisor_;
  std::unique_ptr<PeerLinks> links_;
  std::unique_ptr<HeartbeatSocket> heartbeats_;
  InitialHeartbeats first_beats_;
  std::unique_ptr<Api> api_;
  std::unique_ptr<DashboardBackend> backend_;
  std::unique_ptr<Dashboard> dashboard_;
  std::unique_ptr<HttpServer> http_;
  std::unique_ptr<HttpServer> outside_;  // for other machines; null: there is none
  MemberLoop loop_;
  LiveQueries live_queries_;
  boost::asio::signal_set signals_;
  QuorumEvents quorum_events_;
  bool is_leaving_ = false;
  int exit_code_ = kExitDone;
  std::weak_ptr<const ClusterState> snapshot_;
  std::uint64_t snapshot_change_ = 0;  // the last change it holds
  Workers readers_{1};                 // last: its thread ends before anything it uses is gone
};

Runtime::Runtime(const RuntimeConfig& config, Store& store, const Recovered& recovered)
    : config_(config),
      identity_(store.identity()),
      self_(identity_.node),
      addresses_(settled(identity_.bootstrap, config_.subnet)),
      admission_(
          self_, addresses_, [this] { return member().recovery_epoch(); }, config_.secret),
      start_(identity_, config_.incarnation, recovered, config_.directory,
             config_.record_limit_bytes, config_.prevents_quorum),
      faults_(node_faults()),
      loop_(io_, start_.member(), recovered,
            start_.at() - (config_.campaigns ? kCampaignHeadStart : 0), store, start_.recorder(),
            outside()),
      live_queries_(member(), live_config()),
      signals_(io_, SIGTERM, SIGINT) {}

std::optional<LogFigures> Runtime::log_figures() const {
  const raft::Raft& kept = member().log();
  LogFigures figures{kept.term(), kept.commit_index(), kept.last_index() + 1 - kept.first_index()};
  std::error_code gone;  // a compaction removes files meanwhile
  for (const auto& file : std::filesystem::directory_iterator(config_.directory + "/db", gone)) {
    const std::uint64_t bytes = file.file_size(gone);
    if (!gone) figures.store_bytes += bytes;
  }
  return figures;
}

// All who read between two changes share one.
std::shared_ptr<const ClusterState> Runtime::snapshot() {
  auto shared = snapshot_.lock();
  if (shared == nullptr || snapshot_change_ != loop_.changes()) {
    shared = std::make_shared<const ClusterState>(state());
    snapshot_ = shared;
    snapshot_change_ = loop_.changes();
  }
  return shared;
}

std::unique_ptr<NodeFaults> Runtime::node_faults() {
  if (config_.faults == nullptr) return nullptr;
  NodeFaults::Config config;
  config.self = self_;
  config.incarnation = config_.incarnation;
  config.bootstrap = addresses_;
  config.observations = start_.observations();
  config.ask = [this](pb::Request request, std::function<void(pb::Reply)> answer) {
    ask(std::move(request), std::move(answer));
  };
  config.call_after = [this](Duration delay, std::function<void()> call) {
    call_after(delay, std::move(call));
  };
  config.set_memory_pressure = [this](std::uint64_t bytes) {
    hypervisor_->set_memory_pressure(bytes);
  };
  if (config.observations != nullptr) {
    config_.faults->set_strike_listener([directory = config_.directory](std::uint64_t fault) {
      const auto error = write_file_atomically(directory + "/" + strike_mark(fault), "");
      if (error) log(Level::kError, error->message);
    });
  }
  return std::make_unique<NodeFaults>(io_, *config_.faults, *config_.failpoints, std::move(config));
}

MemberLoop::Outside Runtime::outside() {
  MemberLoop::Outside outside;
  outside.send = [this](const pb::PeerMessage& message) { send(message); };
  outside.set_lease = [this](Time until) { hypervisor_->set_lease(until); };
  outside.transfer = [this](const TransferOrder& order) { hypervisor_->order(order); };
  outside.guest = [this](const GuestOrder& order) { hypervisor_->order(order); };
  outside.state_changed = [this] {
    api_->state_changed();
    drop_pages_of_the_gone();
    follow_state();
    // The quorum may be lost again before the next look.
    if (member().leader() != kNoNode) quorum_events_.has_quorum();
  };
  outside.member_failed = [this](const std::string& reason) { member_failed(reason); };
  outside.call_after = [this](Duration delay, std::function<void()> call) {
    call_after(delay, std::move(call));
  };
  if (faults_ != nullptr) faults_->enter(outside);
  return outside;
}

// Passes on the settings of the log, the size of this node, and the topology that faults act on.
void Runtime::follow_state() {
  limit_log(state().cluster_dword("ClusterLogLevel"),
            std::uint64_t{state().cluster_dword("ClusterLogSize")} << 20);
  if (const pb::Node* own = state().node(self_)) hypervisor_->set_memory(own->memory_bytes());
  if (config_.faults == nullptr) return;
  config_.faults->set_layout(state().layout());
  config_.faults->set_guest_names(state().renamed_vms());
  // A witness need not know the nodes.
  std::vector<NodeId> members(is_witness(self_) ? kLastNode : state().last_node());
  std::iota(members.begin(), members.end(), NodeId{1});
  const NodeId witness = is_witness(self_) ? self_ : state().cluster().seated_witness();
  if (witness != kNoNode) members.push_back(witness);
  config_.faults->set_members(std::move(members));
}

void Runtime::watch_quorum() {
  if (is_leaving_ || member().is_failed()) return;
  if (has_quorum()) {
    quorum_events_.has_quorum();
  } else if (const auto id = quorum_events_.has_no_leader(quorum(), boottime_now() - start_.at(),
                                                          state().detection_time())) {
    write_local_event(*id);
  }
  call_after(state().heartbeat_interval(), [this] { watch_quorum(); });
}

void Runtime::write_local_event(std::uint16_t id) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const std::int64_t time = std::chrono::nanoseconds(now).count() + state().cluster().passed_ns();
  if (const auto error = add_local_event(config_.directory, {time, id})) {
    log(Level::kError, error->message);
  }
}

// Where a VM that has left this node was deleted or started anew is for others to know: no order
// tells.
void Runtime::drop_pages_of_the_gone() {
  hypervisor_->keep_pages_if([this](const std::string& name, std::uint64_t boot_id) {
    const pb::Vm* vm = member().state().vm_of_guest(name);
    return vm != nullptr && vm->boot_id() == boot_id;
  });
}

LiveQueries::Config Runtime::live_config() {
  LiveQueries::Config config;
  config.cluster_id = identity_.bootstrap.cluster_id();
  config.own_guest = [this](const std::string& vm, NodeId target) {
    return hypervisor_->live(guest_name_of(state(), vm), target);
  };
  config.send = [this](const pb::PeerMessage& message) { send(message); };
  config.call_after = [this](Duration delay, std::function<void()> call) {
    call_after(delay, std::move(call));
  };
  return config;
}

// Everything that can be refused, before the member says a word.
std::optional<Error> Runtime::open() {
  const std::string& own = node_of(addresses_, self_).address();
  error_code failure;
  const auto address = boost::asio::ip::make_address(own, failure);
  if (!failure && !address.is_loopback()) {
    return Error{
        Code::kInvalidParameter,
        node_name(self_) + " does not listen on " + own +
            ": connections between nodes are not encrypted, so they must stay on this machine.",
        "Form the cluster with loopback addresses, as 'failsim up' does."};
  }
  if (auto error = open_transport()) return error;
  if (auto error = open_hypervisor()) return error;
  return open_api();
}

std::optional<Error> Runtime::open_transport() {
  PeerLinksConfig config;
  config.self = self_;
  config.incarnation = config_.incarnation;
  config.bootstrap = addresses_;
  config.last_known = is_witness(self_) ? kNoNode : state().last_node();
  config.port = kPeerPort;
  config.recovery_epoch = [this] { return member().recovery_epoch(); };
  config.receive = [this](pb::PeerMessage message) { receive(std::move(message)); };
  config.link_changed = [this](NodeId peer, bool is_up) {
    log(Level::kInfo, "link: to " + state().names().node(peer) + (is_up ? " is up" : " is down"));
    if (!is_up) return;
    for (const auto& [network, beat] : first_beats_.link_is_up(peer)) heartbeats_->send(beat);
  };
  if (faults_ != nullptr) faults_->enter(config);
  auto links = PeerLinks::open(io_, config, admission_);
  if (!links) return links.error();
  links_ = links.take();
  auto heartbeats =
      HeartbeatSocket::open(io_, self_, addresses_, kPeerPort, admission_, config.receive,
                            [this] { return heartbeats_rest(state()); });
  if (!heartbeats) return heartbeats.error();
  heartbeats_ = heartbeats.take();
  if (faults_ != nullptr) faults_->put_around(links_, heartbeats_);
  return std::nullopt;
}

std::optional<Error> Runtime::open_hypervisor() {
  const pb::Bootstrap::Node& own = node_of(addresses_, self_);
  HypervisorConfig config;
  config.self = self_;
  config.cluster_id = identity_.bootstrap.cluster_id();
  config.secret = config_.secret;
  config.address = own.address();
  config.data_port = kDataPort;
  config.peer_address = [bootstrap = addresses_](NodeId peer) {
    return node_of(bootstrap, peer).address();
  };
  config.volume_address = config_.volume_address;
  config.volume_port = config_.volume_port;
  config.memory_bytes = own.memory_bytes();
  config.incarnation = config_.incarnation;
  config.observations = start_.observations();
  if (faults_ != nullptr) faults_->enter(config);
  if (faults_ != nullptr) config.breakpoint_directory = directory_above(config_.directory);
  auto hypervisor =
      Hypervisor::open(config, [this](Hypervisor::Reported report) {
        boost::asio::post(io_, [this, report = std::move(report)] {
          std::visit([this](const auto& kind) { loop_.post(kind); }, report);
        });
      });
  if (!hypervisor) return hypervisor.error();
  hypervisor_ = hypervisor.take();
  return std::nullopt;
}

std::optional<Error> Runtime::open_api() {
  api_ = std::make_unique<Api>(*this);
  const ControlConfig control{{command_line_program(), directory_above(config_.directory),
                               network_of_launcher(), std::bind_front(&Runtime::call_after, this)},
                              faults_ != nullptr};
  backend_ = std::make_unique<ProcessBackend>(*this, control);
  dashboard_ = std::make_unique<Dashboard>(*api_, *this, *backend_, config_.secret);
  HttpServerConfig config;
  config.admits = std::bind_front(&Dashboard::admits, dashboard_.get());
  config.address = node_of(addresses_, self_).address();
  config.port = kApiPort;
  config.listener = config_.api_socket;
  config.token = config_.token;
  config.secret = config_.secret;
  HttpHandler handler = [this](const HttpRequest& request, Respond respond) {
    dashboard_->handle(request, std::move(respond));
  };
  handler = with_own_faults(handler, with_control_routes(handler, control));
  if (faults_ != nullptr) {
    handler = with_scripted_answers(std::move(handler), *config_.failpoints, *this);
  }
  if (config_.is_intercepted) {
    auto intercepting =
        with_interception(std::move(handler), io_, directory_above(config_.directory), *this);
    if (!intercepting) return intercepting.error();
    handler = intercepting.take();
  }
  if (faults_ != nullptr) faults_->enter(handler);
  auto server = HttpServer::open(io_, config, handler);
  if (!server) return server.error();
  http_ = server.take();
  if (!config_.outside) return std::nullopt;
  config.address = config_.outside->address;
  config.port = config_.outside->port;
  config.listener = -1;
  config.tls = config_.tls;
  server = HttpServer::open(io_, config, handler);
  if (!server) return server.error();
  outside_ = server.take();
  return std::nullopt;
}

int Runtime::run() {
  follow_state();
  if (auto error = write_run_file(config_.directory, process_id(), config_.incarnation)) {
    log(Level::kError, error->message + " " + error->next);
    return kExitRefused;
  }
  log(Level::kInfo, "start: " + name() + " of cluster '" + identity_.bootstrap.cluster_name() +
                        "' serves on " + node_of(addresses_, self_).address() + ":" +
                        std::to_string(kApiPort) + ", start " + std::to_string(identity_.starts) +
                        " of its store");
  if (config_.waits_for_others) ::raise(SIGSTOP);
  if (config_.campaigns) loop_.campaign();
  if (!is_witness(self_)) watch_quorum();
  await_signal();
  mask_leaving(SIG_UNBLOCK);
  io_.run();
  return exit_code_;
}

void Runtime::call_after(Duration delay, std::function<void()> call) {
  node::call_after(io_, delay, std::move(call));
}

void Runtime::send(const pb::PeerMessage& message) {
  if (message.has_heartbeat()) {
    first_beats_.said(message);
    heartbeats_->send(message);
  } else {
    links_->send(message);
  }
}

void Runtime::receive(pb::PeerMessage message) {
  if (!live_queries_.handle(message)) loop_.post(MessageReceived{std::move(message)});
}

void Runtime::await_signal() {
  signals_.async_wait([this](const error_code& canceled, int) {
    if (canceled) return;
    leave();
    await_signal();
  });
}

// The guests first: what the farewell says must be true before it is said.
void Runtime::leave() {
  if (is_leaving_) return;
  is_leaving_ = true;
  log(Level::kInfo, "leave: " + name() + " was asked to stop");
  hypervisor_->stop_guests();
  write_local_event(kServiceStopped);
  if (member().is_failed()) return end(kExitStorageFailed);
  // Behind the last reports of the stopped guests, which are posted already.
  boost::asio::post(io_, [this] {
    loop_.post(Leaving{});
    await_farewell(boottime_now() + kFarewellLimit);
  });
}

void Runtime::await_farewell(Time until) {
  const Time now = boottime_now();
  const bool is_said = loop_.is_idle() && links_->is_flushed();
  if (is_said || now >= until) return end_in_time(now);
  call_after(kFarewellCheck, [this, until] { await_farewell(until); });
}

// Looked at again and again: a fault that keeps the process longer may be healed.
void Runtime::end_in_time(Time due) {
  const Duration longer = faults_ == nullptr ? 0 : faults_->stop_delay();
  if (boottime_now() >= due + longer) return end(kExitDone);
  call_after(kFarewellCheck, [this, due] { end_in_time(due); });
}

void Runtime::member_failed(const std::string& reason) {
  if (member().ending() != Ending::kFailure) {
    log(Level::kWarning, name() + " ends: " + reason);
    hypervisor_->stop_guests();
    if (member().ending() == Ending::kRejoins) {
      write_local_event(kOverruled);
      return end(kExitRejoins);
    }
    const auto error = write_file_atomically(config_.directory + "/" + kEvictedFile, "");
    if (error) log(Level::kError, error->message);
    return end(error ? kExitStorageFailed : kExitDone);
  }
  log(Level::kError, name() + " has left the cluster and exits when its lease expires: " + reason);
  write_local_event(kServiceHalted);
  await_lease_end();
}

void Runtime::await_lease_end() {
  const Duration rest = member().lease_until() - boottime_now();
  if (rest > 0) return call_after(rest, [this] { await_lease_end(); });
  hypervisor_->stop_guests();
  end(kExitStorageFailed);
}

void Runtime::end(int exit_code) {
  exit_code_ = exit_code;
  if (faults_ != nullptr) faults_->close();
  log(Level::kInfo, "end: " + name() + " ends with exit code " + std::to_string(exit_code));
  http_->close();
  if (outside_ != nullptr) outside_->close();
  links_->close();
  heartbeats_->close();
  io_.stop();
}

}  // namespace

void defer_leaving() {
  mask_leaving(SIG_BLOCK);
}

Result<int> run_node(const RuntimeConfig& config, Store& store, const Recovered& recovered) {
  Runtime runtime(config, store, recovered);
  if (auto error = runtime.open()) return *error;
  return runtime.run();
}

}  // namespace failsim::node
