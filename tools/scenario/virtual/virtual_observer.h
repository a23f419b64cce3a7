// Observes a simulated cluster by reading its members and hosts directly. Observing never changes
// the run.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/member.h"
#include "cluster/membership/quorum_view.h"
#include "cluster/windows_log/local_watch.h"
#include "tools/backend/simulation/world.h"
#include "tools/scenario/run/observer.h"

namespace failsim::scenario {

// Returns what the sources of migrations would answer a node that asks.
model::LiveReports transfers_in(sim::World& world, const ClusterState& state);


class VirtualObserver final : public Observer {
 public:
  explicit VirtualObserver(sim::World& world) : world_(world) {}

  const ClusterState* state() const override { return state_version().first; }
  const ClusterNames& names() const override { return world_.names(); }
  const std::vector<pb::EventRecord>& events() const override { return world_.checker().events(); }
  const ClusterNames& names_in_events() const override { return world_.checker().names(); }
  const std::vector<NodeId>& nodes() const override { return world_.nodes(); }
  node::ComputerStatus computer(NodeId node) const override { return world_.power().status(node); }
  bool has_process(NodeId member) const override { return world_.is_running(member); }
  bool has_quorum(NodeId node) const override { return world_.has_quorum(node); }
  const ClusterState* state_of(NodeId node) const override;
  model::Snapshot snapshot_for(const Field& field) const override;
  void count_quorum_events(EventTally& tally) override;
  NodeStatus status_of(NodeId node) const override;
  NodeId leader() const override;
  bool reaches_majority(NodeId node) const override;
  bool has_caught_up(NodeId node, NodeId leader) const override;
  bool are_votes_settled(NodeId leader) const override;
  NodeId executes_on(const pb::Vm& vm) const override;
  std::optional<bool> owner_reports_executing(const pb::Vm& vm) const override;
  std::optional<Duration> measured_downtime(const pb::Vm& vm) const override;
  std::uint64_t counter_of(const pb::Vm& vm) const override;
  std::uint32_t rounds_sent(const pb::Task& migration) const override;
  std::optional<std::string> internal_field(const std::string& object,
                                            std::string_view field) const override;

  // Differs whenever the contents of state() may differ.
  using StateVersion = std::pair<const ClusterState*, std::pair<std::uint64_t, Index>>;
  StateVersion state_version() const;
  // Differs after every step of a member, start or end of a process, and fault.
  std::uint64_t trace() const { return world_.trace().hash(); }
  // Returns the node's row in state(), or null.
  const pb::Node* node(NodeId id) const { return state() == nullptr ? nullptr : state()->node(id); }
  // The process of the node must be running.
  QuorumView votes_seen_by(NodeId node) const;
  // The newest migration of the VM; 0 if there is none.
  TaskId newest_job(const std::string& vm) const;

 private:
  struct NodeProcess {
    Incarnation incarnation = 0;
    Time started_at = 0;
    QuorumEvents events;
  };

  // A value that is computed again only when trace() has changed.
  template <typename Value>
  struct Cached {
    std::optional<std::uint64_t> trace;
    Value value = {};
  };

  StateVersion find_state_version() const;

  sim::World& world_;
  mutable Cached<StateVersion> state_version_;
  mutable Cached<NodeId> leader_;
  mutable model::LiveReports live_;  // The last snapshot refers to these.
  std::map<NodeId, NodeProcess> processes_;
  Time next_quorum_check_ = 0;
};

}  // namespace failsim::scenario
