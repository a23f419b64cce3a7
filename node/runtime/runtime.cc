#include "node/runtime/runtime.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>
#include <numeric>
#include <optional>
#include <utility>
#include <variant>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/post.hpp>
#include <signal.h>
#include <unistd.h>

#include "cluster/base/incarnation.h"
#include "cluster/base/subnet.h"
#include "node/api/interception.h"
#include "node/api/scripted_answers.h"
#include "node/base/address.h"
#include "node/base/log.h"
#include "node/base/strike_mark.h"
#include "node/base/timer.h"
#include "node/page/control_routes.h"
#include "node/page/own_faults.h"
#include "node/page/process_backend.h"
#include "node/runtime/node_files.h"
#include "node/runtime/runtime_impl.h"
#include "storage/posix_file.h"

namespace failsim::node {
namespace {

using boost::system::error_code;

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

}  // namespace

Runtime::Runtime(const RuntimeConfig& config, Store& store, const Recovered& recovered)
    : config_(config),
      store_(store),
      identity_(store.identity()),
      self_(identity_.node),
      addresses_(settled(identity_.bootstrap, config_.subnet)),
      admission_(
          self_, addresses_, [this] { return member().recovery_epoch(); }, config_.secret),
      start_(std::make_shared<NodeStart>(identity_, config_.incarnation, recovered,
                                         config_.directory, config_.record_limit_bytes,
                                         config_.prevents_quorum)),
      faults_(node_faults()),
      control_(io_, config_.directory, instance_of(config_.incarnation), *this),
      signals_(io_, SIGTERM, SIGINT) {
  form_member(recovered, config_.campaigns ? kCampaignHeadStart : 0);
  if (!config_.starts_service) loop_->halt();
}

void Runtime::form_member(const Recovered& recovered, Duration head_start) {
  loop_ = std::make_shared<MemberLoop>(io_, start_->member(), recovered, start_->at() - head_start,
                                       store_, start_->recorder(), outside());
  live_queries_ = std::make_shared<LiveQueries>(member(), live_config());
}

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
  if (shared == nullptr || snapshot_change_ != loop_->changes()) {
    shared = std::make_shared<const ClusterState>(state());
    snapshot_ = shared;
    snapshot_change_ = loop_->changes();
  }
  return shared;
}

std::unique_ptr<NodeFaults> Runtime::node_faults() {
  if (config_.faults == nullptr) return nullptr;
  NodeFaults::Config config;
  config.desk.note_action = [journal = ActionJournal(directory_above(config_.directory))](
                                const incident::ActionNote& note) {
    if (const auto error = journal.append(note)) log(Level::kError, error->message);
  };
  config.self = self_;
  config.incarnation = config_.incarnation;
  config.bootstrap = addresses_;
  config.desk.observations = start_->observations();
  config.desk.ask = std::bind_front(&Runtime::ask, this);
  config.desk.call_after = std::bind_front(&Runtime::call_after, this);
  config.set_memory_pressure = [this](std::uint64_t bytes) {
    hypervisor_->set_memory_pressure(bytes);
  };
  config.tell_keepers = [this](std::vector<FaultInForce> faults) {
    guest_feed_->set_faults(std::move(faults));
  };
  const FaultFiles files(directory_above(config_.directory), ::getppid());
  if (files.exist()) config.desk.files = files;
  if (config.desk.observations != nullptr) {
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
  outside.set_pause_rules = [this](const PauseRules& rules) {
    hypervisor_->set_pause_rules(rules);
  };
  outside.transfer = [this](const TransferOrder& order) { hypervisor_->order(order); };
  outside.guest = [this](const GuestOrder& order) { hypervisor_->order(order); };
  outside.probe_storage = [this] { hypervisor_->probe_storage(); };
  outside.state_changed = [this] {
    guest_feed_->state_changed();
    api_->state_changed();
    follow_state();
    control_.report();
    // The quorum may be lost again before the next look.
    if (member().leader() != kNoNode) quorum_events_.has_quorum();
  };
  outside.member_failed = [this](const std::string& reason) { member_failed(reason); };
  outside.call_after = std::bind_front(&Runtime::call_after, this);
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
  call_after(state().heartbeat_interval(), [this] { watch_quorum(); });
  if (is_ending() || !is_service_running()) return;
  write_local_events(quorum_events_.check(member(), boottime_now(), boottime_now() - start_->at()));
}

void Runtime::write_local_events(const std::vector<LocalEvent>& events) {
  const std::chrono::nanoseconds now = std::chrono::system_clock::now().time_since_epoch();
  const auto error = add_local_events(config_.directory, stamped(events, state(), now.count()));
  if (error) log(Level::kError, error->message);
}

LiveQueries::Config Runtime::live_config() {
  LiveQueries::Config config;
  config.cluster_id = identity_.bootstrap.cluster_id();
  config.own_guest = [this](const std::string& vm, NodeId target) {
    pb::PeerMessage::LiveReply reply = hypervisor_->live(guest_name_of(state(), vm), target);
    reply.set_downtime_ns(member().measured_downtime(vm, boottime_now()));
    return reply;
  };
  config.send = [this](const pb::PeerMessage& message) { send(message); };
  config.call_after = std::bind_front(&Runtime::call_after, this);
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
  open_guest_feed();
  return open_api();
}

// A cluster without guest programs does not need the feed, so the node starts without it, too.
void Runtime::open_guest_feed() {
  guest_feed_ = std::make_unique<GuestFeed>(io_, *hypervisor_, config_.faults != nullptr, [this] {
    const pb::Node* own = state().node(self_);
    const bool has_joined = own != nullptr && own->incarnation() == incarnation();
    return has_joined ? std::optional<GuestFeed::Applied>({state(), member().log().commit_index()})
                      : std::nullopt;
  });
  if (const auto error = guest_feed_->listen(node_of(addresses_, self_).address()))
    log(Level::kError, error->message);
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
    log(Level::kInfo,
        "link: the connection to " + state().names().node(peer) + (is_up ? " is up" : " is down"));
    if (!is_up || !is_service_running()) return;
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
  config.observations = start_->observations();
  if (faults_ != nullptr) faults_->enter(config);
  if (faults_ != nullptr) config.breakpoint_directory = directory_above(config_.directory);
  auto hypervisor =
      Hypervisor::open(config, [this](Hypervisor::Reported report) {
        boost::asio::post(io_, [this, report = std::move(report)] {
          std::visit([this](const auto& kind) { loop_->post(kind); }, report);
        });
      });
  if (!hypervisor) return hypervisor.error();
  hypervisor_ = hypervisor.take();
  return std::nullopt;
}

std::optional<Error> Runtime::open_api() {
  api_ = std::make_unique<Api>(*this);
  const std::string address = node_of(addresses_, self_).address();
  control_endpoint_.emplace(
      io_, ControlClient::Config{address, kApiPort, config_.secret, network_of_launcher()});
  backend_ = std::make_unique<ProcessBackend>(*this, *control_endpoint_, faults_ != nullptr, false);
  dashboard_ = std::make_unique<Dashboard>(*api_, *this, *backend_, config_.secret);
  HttpServerConfig config;
  config.admits = std::bind_front(&Dashboard::admits, dashboard_.get());
  config.address = address;
  config.port = kApiPort;
  config.listener = config_.api_socket;
  config.token = config_.token;
  config.secret = config_.secret;
  HttpHandler handler = [this](const HttpRequest& request, Respond respond) {
    dashboard_->handle(request, std::move(respond));
  };
  const HttpHandler forward = std::bind_front(&ControlClient::forward, &*control_endpoint_);
  handler = with_own_faults(handler, with_control_routes(handler, forward, faults_ != nullptr));
  if (faults_ != nullptr) {
    handler = with_scripted_answers(std::move(handler), *config_.failpoints, *this);
  }
  if (config_.is_intercepted) {
    auto intercepting =
        with_interception(std::move(handler), io_, directory_above(config_.directory),
                          [this]() -> const NodeService* { return this; });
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

void Runtime::follow_faults() {
  if (faults_ != nullptr) faults_->desk().follow_files();
}

int Runtime::run() {
  follow_state();
  follow_faults();  // Nothing is sent or accepted before the event loop runs.
  if (auto error = write_run_file(config_.directory, process_id(), config_.incarnation)) {
    log(Level::kError, error->message + " " + error->next);
    return kExitRefused;
  }
  log(Level::kInfo, "start: " + name() + " of cluster '" + identity_.bootstrap.cluster_name() +
                        "' serves its HTTP API on " + node_of(addresses_, self_).address() + ":" +
                        std::to_string(kApiPort) + " (start " + std::to_string(identity_.starts) +
                        " of this node)");
  if (config_.waits_for_others) ::raise(SIGSTOP);
  if (config_.campaigns) loop_->campaign();
  if (!is_witness(self_)) watch_quorum();
  control_.begin();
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
  if (!live_queries_->handle(message)) loop_->post(MessageReceived{std::move(message)});
}

void defer_leaving() {
  mask_leaving(SIG_BLOCK);
}

Result<int> run_node(const RuntimeConfig& config, Store& store, const Recovered& recovered) {
  Runtime runtime(config, store, recovered);
  if (auto error = runtime.open()) return *error;
  return runtime.run();
}

}  // namespace failsim::node
