// Performs the commands that start and stop processes in a simulation: `node kill`, `node start`,
// `node stop`, `node restart`, `node cancel-shutdown`, `cluster stop`, `cluster start`, `down` and
// `up`. Version 2 waits and refuses as the command line does; the counterpart for real processes is
// tools/backend/operations/node_commands.h.
#pragma once

#include <functional>
#include <set>
#include <utility>
#include <vector>

#include "tools/backend/simulation/injector.h"
#include "tools/scenario/action.h"
#include "tools/scenario/virtual/operator.h"
#include "tools/scenario/virtual/virtual_observer.h"

namespace failsim::scenario {

class NodeCommands {
 public:
  NodeCommands(sim::World& world, const VirtualObserver& view, Operator& asked,
               sim::Injector& faults, Version version)
      : world_(world), view_(view), operator_(asked), faults_(faults), version_(version) {}

  // Calls back once, now or later, with the result of the command.
  void run(const Action& action, const Operator::Done& done);
  // Returns true between `down` and `up`.
  bool is_cluster_down() const { return is_cluster_down_; }

 private:
  void start(NodeId node, const Action& action, const Operator::Done& done);
  void start_process(NodeId node, const Action& action, const Operator::Done& done);
  void wait_until_up(NodeId node, const Action& action, const Operator::Done& done);
  void stop(NodeId node, const Action& action, const Operator::Done& done);
  void drain_and_end(NodeId node, const Action& action, const Operator::Done& done);
  void end(NodeId node, const Action& action, const Operator::Done& done);
  // Calls `then` when the boot or shutdown has ended, or fails once a fault holds it up for too
  // long.
  void wait_for_computer(NodeId node, const Operator::Done& failed,
                         const std::function<void()>& then);
  void drain(NodeId node, const std::function<void()>& then);
  void take_groups_offline(bool computers_stay_on, const Operator::Done& done,
                           const std::function<void()>& then);
  // Sends the requests one after another, and stops at the first that is refused.
  void ask_all(std::vector<pb::Request> requests, const Operator::Done& refused,
               const std::function<void()>& then);
  void take_down(const Operator::Done& done);
  void bring_up(const Operator::Done& done);
  void stop_all_nodes(bool only_service, const Operator::Done& done);
  void start_all_nodes(bool only_service, const Operator::Done& done);
  void end_processes(const std::vector<NodeId>& members, const std::function<void()>& then);
  void wait_until_ready(const std::vector<NodeId>& nodes, const Operator::Done& done);

  bool is_up(NodeId node) const;
  bool is_in_quarantine(NodeId node) const;
  bool is_needed_for_quorum(NodeId node) const;
  bool is_forced(const Action& stop) const {
    return version_ == Version::k1 || stop.has("--force");
  }
  bool is_shutting_down(NodeId node) const;
  // Returns true if other members leave, and the quorum cannot spare this node as well.
  bool conflicts_with_stops(NodeId node, const std::function<bool(NodeId)>& leaves) const;
  // This counts every stop that is in progress or pending.
  bool conflicts_with_other_stops(NodeId node) const;
  void refuse_stop(NodeId node, const Operator::Done& done) const;
  // Checks the condition now and then periodically. Calls `then` with false if the time runs out.
  void poll(const std::function<bool()>& condition, Duration at_most,
            const std::function<void(bool)>& then);

  sim::World& world_;
  const VirtualObserver& view_;
  Operator& operator_;
  sim::Injector& faults_;
  const Version version_;
  bool is_cluster_down_ = false;
  std::set<NodeId> stopping_;
};

}  // namespace failsim::scenario
