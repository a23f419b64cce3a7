// The operations of tools/control/ reach the simulation of a scenario through this class. It reads
// the members directly, and the event queue resumes the tasks that wait.
#pragma once

#include <list>
#include <map>
#include <set>

#include "tools/control/cluster.h"
#include "tools/scenario/virtual/virtual_faults.h"
#include "tools/scenario/virtual/virtual_observer.h"

namespace failsim::scenario {

// The queue must not run after the object, or a task that waits for it, has been destroyed.
class SimulatedCluster final : public control::Cluster {
 public:
  template <typename T = void>
  using Task = control::Task<T>;

  SimulatedCluster(sim::World& world, const VirtualObserver& view, VirtualFaults& faults,
                   Mistakes mistakes)
      : world_(world), view_(view), faults_(faults), mistakes_(mistakes) {}

  // A cluster is down between the commands `down` and `up`.
  bool is_down() const { return is_down_; }
  void set_down(bool is_down) { is_down_ = is_down; }
  // The faults that wait for a migration never strike from now on.
  void give_up_traps();
  // This is ask(), but it returns the reply of a refused request, too.
  Task<pb::Reply> send(pb::Request request);

  Time now() override { return world_.now(); }
  Duration time_limit() const override { return 30 * kSecond; }
  Task<> pause(Time deadline) override;

  std::vector<NodeId> members() const override;
  ClusterNames names() const override { return world_.names(); }
  NodeId member_named(const std::string& name) const override;
  node::ComputerStatus computer(NodeId member) const override { return view_.computer(member); }
  std::optional<control::Process> process(NodeId member) const override;
  bool has_exited(NodeId member) const override { return !world_.is_running(member); }
  std::string last_log_line(NodeId /*member*/) const override { return ""; }
  bool takes_orders() const override { return !is_down_; }
  void check_can_start(NodeId member) const override;
  Task<> order(control::MachineOrder order) override;
  bool signal(NodeId member, control::Signal signal) override;
  void admit_members(const std::string& asked_for) override;
  Task<Lock> lock(std::string name, Sharing sharing) override;
  bool is_locked(const std::string& name) const override { return locks_.contains(name); }

  bool responds(NodeId member) override { return world_.answers(member); }
  bool has_quorum(NodeId member) override { return responds(member) && world_.has_quorum(member); }
  control::Quorum quorum() override;

  Task<pb::Reply> ask(pb::Request request) override;
  Task<std::uint64_t> setting(std::string name) override;
  Task<std::vector<control::NodeRow>> nodes() override;
  Task<std::vector<NodeId>> hosts_of_unclustered_vms() override;
  Task<control::VmRow> vm(std::string name) override;
  Task<control::TaskRow> task(TaskId id) override;
  Task<control::MigrationRow> migration(std::string vm, TaskId job) override;

  ClusterNames fault_names() override { return world_.names(); }
  NodeId leader() override { return view_.leader(); }
  // The linter has checked the fault, and a simulation performs every kind.
  void check_fault(const fault::Order& /*order*/) override {}
  control::InjectedFault inject(const fault::Order& order) override;
  std::unique_ptr<control::Trap> set_trap(const control::VmRow& vm,
                                          const fault::MigrationFault& fault,
                                          control::Trap::Inject inject) override;
  Mistakes mistakes() const override { return mistakes_; }

 private:
  class WorldTrap;

  // Returns at the time `end`, or when end_wait() is called with the same ID.
  Task<> wait(std::uint64_t id, Time end);
  void end_wait(std::uint64_t id);
  // Returns the node that a client would ask, or throws.
  NodeId asked_node() const;
  // Returns the cluster database as soon as a client could read it. A patient read also waits
  // while there is no quorum.
  Task<const ClusterState*> read(bool is_patient);
  Task<pb::Reply> deliver(pb::Request request);
  Task<pb::Reply> ask_every_node(pb::Request request);
  Task<std::optional<pb::Reply>> ask_node(NodeId node, pb::Request request, Time limit);

  sim::World& world_;
  const VirtualObserver& view_;
  VirtualFaults& faults_;
  const Mistakes mistakes_;
  std::map<std::uint64_t, std::coroutine_handle<>> waits_;
  std::uint64_t last_wait_ = 0;
  std::uint64_t last_client_ = 0;
  NodeId preferred_ = kNoNode;
  std::list<Task<pb::Reply>> state_requests_;  // They can outlast their timeouts.
  std::multiset<std::string> locks_;
  bool is_down_ = false;
  bool are_traps_given_up_ = false;
};

}  // namespace failsim::scenario
