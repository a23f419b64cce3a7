// Runs the commands of a scenario in its simulation. It stands in for what is outside a simulated
// member: the HTTP API that turns a command into a request, and the supervisor for `down` and `up`.
#pragma once

#include <list>

#include "tools/scenario/run/commands.h"
#include "tools/scenario/virtual/simulated_cluster.h"

namespace failsim::scenario {

class VirtualActions final : private CommandTarget {
 public:
  using Done = std::function<void(const pb::Reply&)>;

  VirtualActions(sim::World& world, const VirtualObserver& view, VirtualFaults& faults,
                 Mistakes mistakes)
      : world_(world), view_(view), faults_(faults), cluster_(world, view, faults, mistakes) {}

  // Calls back once, now or later, with the answer that the command line would get.
  void start(const Action& action, const Done& done);
  void start(const pb::Request& request, const Done& done);
  // Gives up the faults that still wait for a migration, and lets their commands end.
  void end_commands();
  bool is_down() const override { return cluster_.is_down(); }

 private:
  struct Command {
    control::Task<> task;
    bool has_fault = false;
  };

  control::Cluster& cluster() override { return cluster_; }
  control::Task<pb::Reply> send(Action action) override;
  void require(const ObjectName& object) override;
  bool is_on_node(const ObjectName& object, const std::string& node) override;
  control::Task<> take_down() override;

  control::Task<> finish(control::Task<pb::Reply> command, Done done);
  control::Task<pb::Reply> bring_up();
  void remove_ended_commands();

  sim::World& world_;
  const VirtualObserver& view_;
  VirtualFaults& faults_;
  SimulatedCluster cluster_;
  std::list<Command> commands_;
};

}  // namespace failsim::scenario
