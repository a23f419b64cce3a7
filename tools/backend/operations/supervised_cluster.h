// The operations of tools/control/ reach a cluster that has a supervisor through this class, on
// real processes and in virtual time. Every call blocks, so a task has ended when it is returned.
#pragma once

#include "storage/breakpoint_file.h"
#include "tools/backend/client/client.h"
#include "tools/control/nodes.h"

namespace failsim::cli {

class SupervisedCluster : public control::Cluster {
 public:
  template <typename T = void>
  using Task = control::Task<T>;

  explicit SupervisedCluster(Client& client) : client_(client), directory_(client.directory()) {}

  Time now() override;
  Duration time_limit() const override { return client_.limit().count() * kMillisecond; }
  Task<> pause(Time deadline) override;

  std::vector<NodeId> members() const override { return directory_.members(); }
  ClusterNames names() const override { return directory_.names(); }
  NodeId member_named(const std::string& name) const override;
  node::ComputerStatus computer(NodeId member) const override;
  std::optional<control::Process> process(NodeId member) const override;
  bool has_exited(NodeId member) const override;
  std::string last_log_line(NodeId member) const override;
  bool takes_orders() const override;
  void check_can_start(NodeId member) const override;
  Task<> order(control::MachineOrder order) override;
  bool signal(NodeId member, control::Signal signal) override;
  void admit_members(const std::string& asked_for) override;
  Task<Lock> lock(std::string name, Sharing sharing) override;
  bool is_locked(const std::string& name) const override;

  bool responds(NodeId member) override;
  bool has_quorum(NodeId member) override;
  control::Quorum quorum() override;

  Task<pb::Reply> ask(pb::Request request) override;
  Task<std::uint64_t> setting(std::string name) override;
  Task<std::vector<control::NodeRow>> nodes() override;
  Task<std::vector<NodeId>> hosts_of_unclustered_vms() override;
  Task<control::VmRow> vm(std::string name) override;
  Task<control::TaskRow> task(TaskId id) override;
  Task<control::MigrationRow> migration(std::string vm, TaskId job) override;

  ClusterNames fault_names() override;
  NodeId leader() override;
  void check_fault(const fault::Order& order) override;
  control::InjectedFault inject(const fault::Order& order) override;
  std::unique_ptr<control::Trap> set_trap(const control::VmRow& vm,
                                          const fault::MigrationFault& fault,
                                          control::Trap::Inject inject) override;

 private:
  class ProcessTrap;

  NodeId member_in(const json::object& row, const char* key) const;

  Client& client_;
  const ClusterDirectory& directory_;
  const BreakpointFile* holding_ = nullptr;  // A migration waits here for inject().
};

// Returns the fields of a reply that the response to a request has.
pb::Reply reply_in(const json::value& response);

// Runs control::run_node_command() so that a fault sweep can intercept it.
control::NodeOutcome perform_node_command(Client& client, const request::Typed& command);
json::object to_json(const control::NodeOutcome& outcome);

// Runs an operation to its end: perform(client, control::wait_for_leader, node).
template <typename Operation, typename... Values>
auto perform(Client& client, Operation operation, Values&&... values) {
  SupervisedCluster cluster(client);
  return operation(cluster, std::forward<Values>(values)...).get();
}

}  // namespace failsim::cli
