// The parts of a node process. runtime.cc opens and connects them, and runtime_lifetime.cc stops
// and restarts them.
#pragma once

#include <chrono>
#include <memory>

#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <unistd.h>

#include "cluster/fault/order.h"
#include "cluster/windows_log/local_watch.h"
#include "node/api/api.h"
#include "node/api/service.h"
#include "node/base/boottime.h"
#include "node/faults/node_faults.h"
#include "node/http/server.h"
#include "node/hypervisor/hypervisor.h"
#include "node/hypervisor/threads.h"
#include "node/journal/action_journal.h"
#include "node/journal/program_files.h"
#include "node/journal/record_journal.h"
#include "node/loop/member_loop.h"
#include "node/page/control_client.h"
#include "node/page/dashboard.h"
#include "node/runtime/guest_feed.h"
#include "node/runtime/initial_heartbeats.h"
#include "node/runtime/live_queries.h"
#include "node/runtime/local_events.h"
#include "node/runtime/node_start.h"
#include "node/runtime/runtime.h"
#include "node/runtime/service_control.h"
#include "node/transport/heartbeat_socket.h"
#include "node/transport/peer_links.h"
#include "storage/posix_file.h"

namespace failsim::node {

class Runtime final : public NodeService, private ControlledService {
 public:
  Runtime(const RuntimeConfig& config, Store& store, const Recovered& recovered);

  std::optional<Error> open();
  int run();

  // NodeService.
  NodeId self() const override { return self_; }
  Incarnation incarnation() const override { return member().incarnation(); }
  std::uint64_t process_id() const override { return static_cast<std::uint64_t>(::getpid()); }
  const std::string& subnet() const override { return config_.subnet; }
  NodeId leader() const override { return is_service_running() ? member().leader() : kNoNode; }
  bool holds_role_lease() const override {
    return is_service_running() && member().holds_role_lease(boottime_now());
  }
  bool has_quorum() const override {
    return is_service_running() && member().has_quorum(boottime_now());
  }
  bool is_service_running() const override { return !loop_->is_halted(); }
  Computers computers() const override {
    const std::optional<Computers> published = read_published_computers(config_.directory);
    return published ? *published : NodeService::computers();
  }
  QuorumView quorum() const override { return member().quorum(boottime_now()); }
  const TransportCounters& transport_counters() const override { return admission_.counters(); }
  std::optional<LogFigures> log_figures() const override;
  std::optional<std::size_t> guest_count() const override { return hypervisor_->guest_count(); }
  // The directories of all nodes are in one folder.
  std::vector<LocalEvent> local_events(NodeId node) const override {
    return read_local_events(config_.directory + "/../" + node_name(node));
  }
  std::function<void(incident::Evidence&)> action_reader() const override {
    return std::bind_front(&ActionJournal::add_to,
                           ActionJournal(directory_above(config_.directory)));
  }
  std::function<std::vector<ProgramStatus>()> program_reader() const override {
    return std::bind_front(read_programs, directory_above(config_.directory));
  }
  RecordJournal* record_journal() override { return &record_journal_; }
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
    loop_->ask(std::move(request), std::move(answer));
  }
  void read(std::function<void(Code)> answer) override { loop_->read(std::move(answer)); }
  void live(const std::string& vm, NodeId target,
            std::function<void(std::optional<pb::PeerMessage::LiveReply>)> answer) override {
    live_queries_->ask(vm, target, boottime_now(), std::move(answer));
  }
  void live_all(const std::vector<std::string>& vms,
                std::function<void(LiveByVm)> answer) override {
    live_queries_->ask_all(vms, boottime_now(), std::move(answer));
  }
  std::int64_t wall_time() const override {
    return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
  }
  void process_died(const ProcessDied& event) override { loop_->post(event); }
  void call_after(Duration delay, std::function<void()> call) override;
  FaultDesk* fault_desk() override { return faults_ == nullptr ? nullptr : &faults_->desk(); }
  std::optional<std::size_t> active_fault_count() const override {
    return faults_ == nullptr ? std::nullopt : std::optional(faults_->desk().in_force().size());
  }

 private:
  // ControlledService.
  MemberLoop& loop() override { return *loop_; }
  bool is_ending() const override {
    return is_leaving_ || is_service_stopping_ || member().is_failed();
  }
  void stop_service() override;
  void crash_service() override;
  void follow_faults() override;
  std::optional<Error> start_service(const ServiceOrders& orders) override;

  void form_member(const Recovered& recovered, Duration head_start);
  const Member& member() const { return loop_->member(); }
  std::string name() const { return state().names().node(self_); }
  std::unique_ptr<NodeFaults> node_faults();
  MemberLoop::Outside outside();
  LiveQueries::Config live_config();
  std::optional<Error> open_transport();
  std::optional<Error> open_hypervisor();
  std::optional<Error> open_api();
  void open_guest_feed();
  void send(const pb::PeerMessage& message);
  void receive(pb::PeerMessage message);
  void await_signal();
  void leave();
  void await_farewell(Time until, const std::function<void()>& then);
  void end_in_time(Time due);
  void follow_state();
  void watch_quorum();
  void write_local_events(const std::vector<LocalEvent>& events);
  void member_failed(const std::string& reason);
  void await_lease_end();
  void end(int exit_code);

  const RuntimeConfig config_;
  Store& store_;
  const StoreIdentity identity_;
  const NodeId self_;
  const pb::Bootstrap addresses_;  // where the nodes are now
  boost::asio::io_context io_{1};
  Admission admission_;
  std::shared_ptr<NodeStart> start_;
  const std::shared_ptr<NodeStart> boot_ = start_;  // Guests and faults keep writing to its log.
  const std::unique_ptr<NodeFaults> faults_;        // null: none can be injected
  std::unique_ptr<Hypervisor> hypervisor_;
  std::unique_ptr<GuestFeed> guest_feed_;
  std::unique_ptr<PeerLinks> links_;
  std::unique_ptr<HeartbeatSocket> heartbeats_;
  InitialHeartbeats first_beats_;
  std::unique_ptr<Api> api_;
  std::optional<ControlClient> control_endpoint_;
  std::unique_ptr<DashboardBackend> backend_;
  std::unique_ptr<Dashboard> dashboard_;
  std::unique_ptr<HttpServer> http_;
  std::unique_ptr<HttpServer> outside_;  // for other machines; null: there is none
  std::shared_ptr<MemberLoop> loop_;
  std::shared_ptr<LiveQueries> live_queries_;
  ServiceControl control_;
  boost::asio::signal_set signals_;
  QuorumEvents quorum_events_;
  bool is_leaving_ = false;
  bool is_service_stopping_ = false;
  int exit_code_ = kExitDone;
  std::weak_ptr<const ClusterState> snapshot_;
  std::uint64_t snapshot_change_ = 0;  // the last change it holds
  RecordJournal record_journal_{directory_above(config_.directory)};
  Workers readers_{1};  // last: its thread ends before anything it uses is gone
};

}  // namespace failsim::node
