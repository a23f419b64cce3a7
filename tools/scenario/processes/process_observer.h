// Observes a running cluster through its HTTP API. The values are those of the last refresh().
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/scenario/processes/poller.h"
#include "tools/scenario/run/observer.h"

namespace failsim::cli {

class ProcessObserver final : public scenario::Observer {
 public:
  ProcessObserver(const ClusterDirectory& directory, const ClusterDescription& description,
                  Client::Milliseconds interval);

  // Takes the newest sample.
  void refresh();
  const Sample& sample() const { return sample_; }
  Poller& poller() { return poller_; }
  // The caller may change what executes_on() assumes.
  GuestAssumption& assumption() { return assumption_; }
  // Returns the number of the last of events(), or 0.
  std::uint64_t last_event() const { return events_.empty() ? 0 : events_.back().number(); }
  // Also asks the leader, because an event may have occurred since the last sample.
  std::uint64_t newest_event() const;

  const ClusterState* state() const override { return sample_.state.get(); }
  const ClusterNames& names() const override {
    return sample_.state ? sample_.state->names() : client_.description().names;
  }
  const std::vector<pb::EventRecord>& events() const override { return events_; }
  const std::vector<NodeId>& nodes() const override { return sample_.members; }
  node::ComputerStatus computer(NodeId node) const override;
  bool has_process(NodeId member) const override;
  bool has_quorum(NodeId node) const override { return sample_.node(node).has_quorum; }
  const ClusterState* state_of(NodeId node) const override;
  model::Snapshot snapshot_for(const scenario::Field& field) const override;
  void count_quorum_events(scenario::EventTally& tally) override;
  scenario::NodeStatus status_of(NodeId node) const override;
  NodeId leader() const override;
  bool reaches_majority(NodeId node) const override;
  bool has_caught_up(NodeId node, NodeId leader) const override;
  bool are_votes_settled(NodeId leader) const override;
  NodeId executes_on(const pb::Vm& vm) const override;
  bool has_ready_program(const pb::Vm& vm) const override;
  std::optional<bool> owner_reports_executing(const pb::Vm& vm) const override;
  std::optional<Duration> measured_downtime(const pb::Vm& vm) const override;
  std::uint64_t counter_of(const pb::Vm& vm) const override;
  std::uint32_t rounds_sent(const pb::Task& migration) const override;

 private:
  // Returns nothing unless the node answers successfully in time.
  std::optional<json::value> ask(NodeId node, const std::string& target,
                                 Client::Milliseconds limit) const;

  mutable Client client_;
  Poller poller_;
  Sample sample_;
  GuestAssumption assumption_;
  std::vector<pb::EventRecord> events_;
  std::map<NodeId, std::size_t> quorum_events_counted_;
  std::map<NodeId, std::size_t> quorum_events_seen_;
  Time next_quorum_events_at_ = 0;
};

}  // namespace failsim::cli
