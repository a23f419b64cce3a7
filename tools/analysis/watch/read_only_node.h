// A read-only NodeService for a simulated or recorded cluster, so that the node's HTTP API and
// dashboard can display it. It shows the committed state as seen by the leader or, without a
// leader, by the most up-to-date member.
#pragma once

#include <boost/asio/io_context.hpp>

#include "cluster/member.h"
#include "node/api/service.h"
#include "node/incident/action_log.h"

namespace failsim::watch {

struct Viewpoint {
  const Member* member = nullptr;
  Time now = 0;  // by its clock
};

class ReadOnlyNode final : public node::NodeService {
 public:
  using Live = std::optional<pb::PeerMessage::LiveReply>;

  explicit ReadOnlyNode(boost::asio::io_context& io) : io_(io) {}

  // Updates the view from the running members. The view never moves back in time unless forget() is
  // called.
  void look(const std::vector<Viewpoint>& running);
  void forget() { reached_.reset(); }
  void show_actions(incident::ActionLog actions) { actions_ = std::move(actions); }
  void show_transfers(node::LiveByVm live, std::int64_t wall_time) {
    live_ = std::move(live);
    wall_time_ = wall_time;
  }

  NodeId self() const override { return self_; }
  Incarnation incarnation() const override { return 0; }
  std::uint64_t process_id() const override;
  const std::string& subnet() const override { return subnet_; }
  NodeId leader() const override { return leader_; }
  std::int64_t wall_time() const override { return wall_time_; }
  bool has_quorum() const override { return leader_ != kNoNode; }
  QuorumView quorum() const override { return quorum_; }
  const node::TransportCounters& transport_counters() const override { return counters_; }
  std::function<void(incident::Evidence&)> action_reader() const override {
    return std::bind_front(&incident::ActionLog::add_to, actions_);
  }
  const ClusterState& state() const override { return *state_; }
  std::shared_ptr<const ClusterState> snapshot() override { return state_; }
  void work_aside(std::function<std::function<void()>()> work) override { call_after(0, work()); }
  void ask(pb::Request request, std::function<void(pb::Reply)> answer) override;
  void read(std::function<void(Code)> answer) override;
  void live(const std::string& vm, NodeId, std::function<void(Live)> answer) override {
    answer(node::live_of(live_, vm));
  }
  void live_all(const std::vector<std::string>&,
                std::function<void(node::LiveByVm)> answer) override {
    answer(live_);
  }
  bool reports_guests() const override { return false; }
  void process_died(const ProcessDied&) override {}  // there is no launcher to tell it
  void call_after(Duration delay, std::function<void()> call) override;
  node::FaultDesk* fault_desk() override { return nullptr; }

 private:
  boost::asio::io_context& io_;
  std::shared_ptr<const ClusterState> state_ = std::make_shared<ClusterState>();
  std::optional<std::pair<std::uint64_t, Index>> reached_;
  NodeId self_ = 1;
  NodeId leader_ = kNoNode;
  QuorumView quorum_;
  incident::ActionLog actions_;
  node::LiveByVm live_;
  std::int64_t wall_time_ = 0;
  const std::string subnet_;
  const node::TransportCounters counters_ = {};
};

}  // namespace failsim::watch
