// The read side of a backend: the replicated state, and what the nodes and guests are doing.
// Conditions (view.h), the status check (status.h) and the recovery check (recovery.h) read a
// cluster only through this interface.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/state/cluster_state.h"
#include "node/model/model.h"
#include "node/power/computer_status.h"
#include "tools/scenario/event_tally.h"
#include "tools/scenario/field.h"

namespace failsim::scenario {

// What a node's process knows about itself.
struct NodeStatus {
  bool is_running = false;  // The process exists and is not frozen.
  bool answers = false;     // Clients can reach it.
  bool claims_leadership = false;
  NodeId leader = kNoNode;
  std::optional<Incarnation> incarnation = {};  // It is empty if the backend cannot observe it.
};

// The values change only while the backend waits or acts. Returned pointers are valid until then.
class Observer {
 public:
  virtual ~Observer() = default;

  // Returns the newest committed state that is known, even without quorum, or null.
  virtual const ClusterState* state() const = 0;
  // Returns the state that this node would serve now, or null if that is unknown.
  virtual const ClusterState* state_of(NodeId node) const = 0;
  // Returns state(), which must not be null, with the live data that the field needs.
  virtual model::Snapshot snapshot_for(const Field& field) const = 0;
  virtual const ClusterNames& names() const = 0;
  // Returns the events so far, oldest first. The list only grows.
  virtual const std::vector<pb::EventRecord>& events() const = 0;
  // Returns the names as of the last event.
  virtual const ClusterNames& names_in_events() const { return names(); }
  // Adds the events that nodes without quorum have written since the last call.
  virtual void count_quorum_events(EventTally& tally) = 0;

  // Leaves out the witnesses and the evicted nodes.
  virtual const std::vector<NodeId>& nodes() const = 0;
  virtual node::ComputerStatus computer(NodeId node) const = 0;
  // Returns true if the node or witness runs its Cluster service, even in a frozen process.
  virtual bool has_process(NodeId member) const = 0;
  virtual NodeStatus status_of(NodeId node) const = 0;
  // Returns the leader that can commit, or kNoNode.
  virtual NodeId leader() const = 0;
  virtual bool has_quorum(NodeId node) const = 0;
  // Returns true if the node reaches enough votes to elect a leader.
  virtual bool reaches_majority(NodeId node) const = 0;
  virtual bool has_caught_up(NodeId node, NodeId leader) const = 0;
  // Returns true if the leader has no change of votes pending, and reaches the witness if there is
  // one.
  virtual bool are_votes_settled(NodeId leader) const = 0;

  // Returns the node on which the guest is executing, or kNoNode.
  virtual NodeId executes_on(const pb::Vm& vm) const = 0;
  virtual bool has_ready_program(const pb::Vm& /*vm*/) const { return false; }
  // Returns whether the guest is executing according to its owner node, if that is known.
  virtual std::optional<bool> owner_reports_executing(const pb::Vm& vm) const = 0;
  // Returns Member::measured_downtime() of the owner node, or 0 if it has nothing to add. Returns
  // nothing if the guest may have stopped without the owner knowing.
  virtual std::optional<Duration> measured_downtime(const pb::Vm& vm) const = 0;
  // The guest must be executing.
  virtual std::uint64_t counter_of(const pb::Vm& vm) const = 0;
  // Returns the pre-copy rounds that the source of a migration has completed, or 0 without a
  // transfer.
  virtual std::uint32_t rounds_sent(const pb::Task& migration) const = 0;

  // Reads a field with `is_virtual_only`.
  virtual std::optional<std::string> internal_field(const std::string& /*object*/,
                                                    std::string_view /*field*/) const {
    return std::nullopt;
  }
};

}  // namespace failsim::scenario
