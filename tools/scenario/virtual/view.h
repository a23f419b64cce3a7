// What the virtual cluster shows: the values that conditions compare, and what selectors of faults
// are resolved against.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "cluster/member.h"
#include "cluster/membership/quorum_view.h"
#include "cluster/proto/state.pb.h"
#include "cluster/windows_log.h"
#include "node/model/model.h"
#include "tools/backend/simulation/world.h"
#include "tools/scenario/event_tally.h"
#include "tools/scenario/quorum_latch.h"
#include "tools/scenario/version.h"

namespace failsim::scenario {

// Returns what the sources of migrations would answer a node that asks.
model::LiveReports transfers_in(sim::World& world, const ClusterState& state);

class View {
 public:
  View(sim::World& world, Version version) : world_(world), version_(version) {}

  // The runner calls this after every step of the world.
  void watch_quorum();
  // The runner calls this before the first step of the scenario.
  void begin_counting();
  // Counts an event for the subject "event".
  void note(const pb::EventRecord& event);

  // Canonical text of a field of field.h; nothing if the object does not exist. Knows all subjects
  // but "fault".
  std::optional<std::string> look(std::string_view subject, const std::string& object,
                                  std::string_view field) const;

  // What the cluster has agreed on, as far as any member has ever applied it: it does not go back
  // when the furthest one dies. Null if none runs, but version 2 keeps the last state, as the
  // runner for real processes does.
  const ClusterState* state() const { return state_version().first; }
  // Differs whenever the contents of state() may differ.
  using StateVersion = std::pair<const ClusterState*, std::pair<std::uint64_t, Index>>;
  StateVersion state_version() const;
  // Differs after every step of a member, start or end of a process, and fault.
  std::uint64_t trace() const { return world_.trace().hash(); }
  // Returns the node's row in state(), or null.
  const pb::Node* node(NodeId id) const { return state() == nullptr ? nullptr : state()->node(id); }
  // The process of the node must be running.
  QuorumView votes_seen_by(NodeId node) const;
  // Who leads the log and may act; kNoNode if nobody does.
  NodeId leader() const;
  // The newest migration of the VM; 0 if there is none.
  TaskId newest_job(const std::string& vm) const;

  // The answer to the last action, for answer.* and task(last).
  void answered(const pb::Reply& reply);

 private:
  using Text = std::optional<std::string>;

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
  void note_quorum_events();
  std::string names_of(std::string_view subject) const;
  bool has_led_node() const;
  Text look_at_vm(const std::string& vm, std::string_view field) const;
  Text look_at_migration(const std::string& vm, std::string_view field) const;
  Text look_at_node(const std::string& node, std::string_view field) const;
  Text look_at_cluster(std::string_view field) const;
  Text look_at_answer(std::string_view field) const;
  Text look_at_property(const std::string& path) const;
  NodeId executes_on(const std::string& vm) const;
  std::uint32_t round_of(const pb::MigrationJob& job, TaskId id) const;
  bool has_caught_up(NodeId node) const;

  sim::World& world_;
  const Version version_;
  mutable Cached<StateVersion> state_version_;
  mutable Cached<NodeId> leader_;
  QuorumLatch quorum_;
  EventTally events_;
  bool is_counting_ = false;
  std::map<NodeId, NodeProcess> processes_;
  Time next_quorum_check_ = 0;
  pb::Reply answer_;
  TaskId last_task_ = 0;
};

}  // namespace failsim::scenario
