// Serves one boot of a simulated node at the node's address, with the HTTP API and the dashboard of
// a real node. Its owner destroys it as soon as the simulated process has ended, which closes the
// connections of the clients that are still waiting.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "cluster/windows_log/local_watch.h"
#include "node/journal/record_journal.h"
#include "node/loop/pending_requests.h"
#include "node/page/dashboard.h"
#include "node/page/process_backend.h"
#include "tools/backend/virtual/lockstep.h"
#include "tools/backend/virtual/node_files.h"
#include "tools/backend/virtual/simulated_faults.h"
#include "tools/backend/virtual/virtual_clock.h"

namespace failsim::cli {

class SimulatedNode final : private node::NodeService {
 public:
  // All of these outlive the node.
  struct Surroundings {
    BackendHost& host;
    sim::World& world;
    VirtualClock& clock;
    const NodeFiles& files;
    const SimulatedFaults& faults;
    const Backend& backend;
    std::shared_ptr<Lockstep> lockstep;  // It may be null.
  };

  // Throws a Failure if the address cannot be used.
  SimulatedNode(const Surroundings& around, NodeId self);
  ~SimulatedNode() override;

  std::uint32_t boot() const { return boot_; }
  std::int64_t booted_ns() const { return booted_ns_; }
  bool is_frozen() const { return world_.is_stopped(self_); }
  TimeNeed time_need() const;
  // Call it when the node may have applied an entry, or may have been unfrozen.
  void follow();

 private:
  using Live = std::optional<pb::PeerMessage::LiveReply>;
  // A request that the cluster has to work on.
  struct Pending {
    node::Respond respond;
    std::shared_ptr<const node::Asker> client;
    TaskId awaited_task = 0;
  };

  // ---- NodeService ----
  NodeId self() const override { return self_; }
  std::uint64_t process_id() const override;
  const std::string& subnet() const override;
  Incarnation incarnation() const override { return incarnation_; }
  bool is_service_running() const override { return world_.is_running(self_); }
  node::Computers computers() const override { return backend_.computers(); }
  NodeId leader() const override { return is_service_running() ? member().leader() : kNoNode; }
  std::int64_t wall_time() const override { return files_.wall_time(); }
  bool holds_role_lease() const override {
    return is_service_running() && member().holds_role_lease(process().local_now());
  }
  bool has_quorum() const override {
    return is_service_running() && member().has_quorum(process().local_now());
  }
  QuorumView quorum() const override { return member().quorum(process().local_now()); }
  const node::TransportCounters& transport_counters() const override { return counters_; }
  std::optional<node::LogFigures> log_figures() const override;
  std::optional<std::size_t> guest_count() const override { return process().host().guest_count(); }
  std::vector<LocalEvent> local_events(NodeId node) const override;
  std::function<void(incident::Evidence&)> action_reader() const override;
  node::RecordJournal* record_journal() override { return &record_journal_; }
  const ClusterState& state() const override { return member().state(); }
  std::shared_ptr<const ClusterState> snapshot() override {
    return std::make_shared<const ClusterState>(state());
  }
  void work_aside(std::function<std::function<void()>()> work) override;
  void ask(pb::Request request, std::function<void(pb::Reply)> answer) override;
  void read(std::function<void(Code)> answer) override;
  void live(const std::string& vm, NodeId target, std::function<void(Live)> answer) override {
    answer(report_on(vm, target));
  }
  void live_all(const std::vector<std::string>& vms,
                std::function<void(node::LiveByVm)> answer) override;
  void process_died(const ProcessDied& event) override;
  void call_after(Duration delay, std::function<void()> call) override;
  void call_after_real_time(Duration delay, std::function<void()> call) override;
  // The control routes inject all faults.
  node::FaultDesk* fault_desk() override { return nullptr; }
  std::optional<std::size_t> active_fault_count() const override;

  sim::Process& process() const { return *world_.computer(self_); }
  const Member& member() const { return process().member(); }
  void intercept_requests();
  // Returns a handler that waits while the node is frozen, and that may outlive the node.
  node::HttpHandler while_alive(node::HttpHandler serve);
  void listen(const node::Endpoint& at, bool uses_tls);
  void receive(const node::HttpRequest& request, const node::Respond& respond);
  void serve_api(const node::HttpRequest& request, node::Respond respond);
  // Returns a function that waits while the node is frozen, and does nothing once it has ended.
  std::function<void()> in_process(std::function<void()> call);
  void finish_operation(std::function<void()> then);
  Live report_on(const std::string& vm, NodeId target) const;
  void watch_quorum();
  void follow_service();

  BackendHost& host_;
  sim::World& world_;
  VirtualClock& clock_;
  const NodeFiles& files_;
  const SimulatedFaults& faults_;
  node::RecordJournal record_journal_;
  const Backend& backend_;
  const std::shared_ptr<Lockstep> lockstep_;
  const NodeId self_;
  const std::uint32_t boot_ = world_.boot_of(self_);
  const std::int64_t booted_ns_ = files_.wall_time();
  Incarnation incarnation_;
  Time started_at_;
  const node::TransportCounters counters_ = {};
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>();
  std::vector<std::function<void()>> postponed_;
  std::map<std::uint64_t, Pending> pending_;
  std::uint64_t last_request_ = 0;
  std::size_t operations_ = 0;  // These reads and renderings have begun, and have not finished.
  QuorumEvents quorum_events_;
  node::PendingRequests member_requests_;
  node::Api api_;
  node::ControlClient control_;
  node::ProcessBackend commands_;
  node::Dashboard dashboard_;
  node::HttpHandler scripted_api_;
  node::HttpHandler handler_;
  std::vector<std::unique_ptr<node::HttpServer>> servers_;
};

}  // namespace failsim::cli
