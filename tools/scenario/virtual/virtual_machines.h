// The clock and the machines of a simulation.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/scenario/run/machines.h"
#include "tools/scenario/virtual/virtual_observer.h"

namespace failsim::scenario {

class VirtualMachines final : public Machines {
 public:
  explicit VirtualMachines(sim::World& world) : world_(world), observer_(world) {}

  VirtualObserver& observer() override { return observer_; }
  Time now() const override { return world_.now(); }
  bool wait(const std::function<bool()>& condition, Duration at_most) override {
    return world_.run_until(condition, at_most);
  }
  void call_after(Duration delay, std::function<void()> call) override {
    world_.queue().after(delay, std::move(call));
  }
  void freeze(NodeId node) override {
    if (world_.is_on(node))
      world_.note(action_note(incident::Action::Kind::kFreeze, node, kFreezePurpose));
    world_.stop(node);
  }
  void thaw(NodeId node) override { world_.cont(node); }
  void begin_recovery(const std::set<NodeId>& left_broken) override;
  const ClusterState* start_members(const std::set<NodeId>& left_broken) override;
  void record(const std::string& rule, bool held, const std::string& text) override {
    world_.checker().expect(rule, held, text);
  }
  std::vector<TaskId> transfers_on(NodeId node) const override;
  void check_internals(NodeId leader, const std::vector<NodeId>& nodes) override;

 private:
  sim::World& world_;
  VirtualObserver observer_;
};

}  // namespace failsim::scenario
