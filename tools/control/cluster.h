// What the operations need from a cluster. There is one implementation for a cluster that has a
// supervisor (tools/backend/operations/supervised_cluster.h), and one for the simulation of a
// scenario (tools/scenario/virtual/simulated_cluster.h).
//
// An implementation observes and delivers. It has no guard and decides no outcome. Every error is
// thrown as a Failure.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/mistakes.h"
#include "cluster/base/names.h"
#include "cluster/fault/migration_fault.h"
#include "cluster/membership/quorum_view.h"
#include "cluster/proto/command.pb.h"
#include "tools/base/errors.h"
#include "tools/control/faults.h"
#include "tools/control/machine_order.h"
#include "tools/control/task.h"

namespace failsim::control {

using cli::fail;
using cli::Failure;
using cli::must;

// One run of a computer, from its boot to its end.
struct Process {
  bool is_same(const std::optional<Process>& other) const {
    return other && other->pid == pid && other->boot == boot;
  }

  int pid = 0;  // It is 0 in the simulation of a scenario.
  std::uint32_t boot = 0;
  bool is_ending = false;  // It has been told to end.
};

// The votes, as the node that knows most about the cluster sees them.
struct Quorum : QuorumView {
  bool is_led = false;    // That node has a leader and a majority.
  ClusterNames names;     // It includes members that have no computer yet.
  std::string next_node;  // `node add` chooses this name.
};

struct NodeRow {
  NodeId id = kNoNode;
  bool is_up = false;  // A paused node is up, too.
  bool is_paused = false;
  bool is_joining = false;
  bool is_quarantined = false;
  std::uint32_t instance = 0;  // This is the Cluster service that the row describes.
  TaskId drain = 0;
};

struct TaskRow {
  bool is_complete = false;
  std::string error;
};

struct VmRow {
  std::string id;
  TaskId job = 0;          // This is the migration under way, or 0.
  std::string idle_state;  // It is the name of the state if the VM is off or saved.
};

struct MigrationRow {
  fault::Breakpoint at = {};
  NodeId source = kNoNode;
  NodeId target = kNoNode;
  bool is_complete = false;
  std::string outcome = {};  // This sentence may say how a complete migration has ended.
};

struct Strike {
  InjectedFault fault;
  fault::Breakpoint at;
};

// Holds a migration at the breakpoint of a fault while the fault is injected. Its destruction
// removes the breakpoint.
class Trap {
 public:
  // Injects the fault for a migration between these nodes.
  using Inject = std::function<InjectedFault(NodeId source, NodeId target)>;

  virtual ~Trap() = default;

  // Returns the strike once the job has reached the breakpoint, or throws what Inject has thrown.
  virtual std::optional<Strike> strike(TaskId job) = 0;
};

class Cluster {
 public:
  // The lock is released when the last copy is destroyed.
  using Lock = std::shared_ptr<void>;
  enum class Sharing : std::uint8_t { kExclusive, kShared };

  virtual ~Cluster() = default;

  // ---- Time ----
  virtual Time now() = 0;
  // Returns how long a command waits for something that should take no time.
  virtual Duration time_limit() const = 0;
  // Waits between two checks of a condition, but not beyond the deadline.
  virtual Task<> pause(Time deadline) = 0;

  // ---- Computers, which need no quorum ----
  // Returns the nodes and the witness that have a computer, without the evicted ones.
  virtual std::vector<NodeId> members() const = 0;
  virtual ClusterNames names() const = 0;
  // Throws kNodeNotFound unless the name is that of one of members().
  virtual NodeId member_named(const std::string& name) const = 0;
  virtual node::ComputerStatus computer(NodeId member) const = 0;
  virtual std::optional<Process> process(NodeId member) const = 0;
  // Returns true if the Cluster service has ended, and is not about to be started again.
  virtual bool has_exited(NodeId member) const = 0;
  virtual std::string last_log_line(NodeId member) const = 0;
  // Returns false if the whole cluster is down.
  virtual bool takes_orders() const = 0;
  // Throws kConnectionRefused if the whole cluster is down, or if the member cannot be started.
  virtual void check_can_start(NodeId member) const = 0;
  virtual Task<> order(MachineOrder order) = 0;
  // Returns false if the member has no process.
  virtual bool signal(NodeId member, Signal signal) = 0;
  // Gives a computer to each new member and starts it, and retires those of former members. This
  // also completes a change that an interrupted command has left, or that was made over HTTP. A
  // forced quorum may have undone an eviction. Such a node is restored only if it is `asked_for`.
  virtual void admit_members(const std::string& asked_for) = 0;

  // Overlapping operations take turns with named locks, also across processes.
  virtual Task<Lock> lock(std::string name, Sharing sharing) = 0;
  virtual bool is_locked(const std::string& name) const = 0;

  // ---- What single nodes know ----
  virtual bool responds(NodeId member) = 0;
  virtual bool has_quorum(NodeId member) = 0;
  // Throws if no node responds.
  virtual Quorum quorum() = 0;

  // ---- The cluster database ----
  // These wait for an election, and throw an error of is_absence() without quorum. A reply is
  // returned only if the request is accepted. A request for a job's state with a timeout is
  // answered when the job has reached that state.
  virtual Task<pb::Reply> ask(pb::Request request) = 0;
  virtual Task<std::uint64_t> setting(std::string name) = 0;
  virtual Task<std::vector<NodeRow>> nodes() = 0;
  virtual Task<std::vector<NodeId>> hosts_of_unclustered_vms() = 0;
  virtual Task<VmRow> vm(std::string name) = 0;
  // These two outlast a loss of quorum that is shorter than time_limit(). The first waits a moment
  // for the task to complete.
  virtual Task<TaskRow> task(TaskId id) = 0;
  virtual Task<MigrationRow> migration(std::string vm, TaskId job) = 0;

  // ---- Faults that are aimed at migrations ----
  // Returns names() with the names of the networks.
  virtual ClusterNames fault_names() = 0;
  virtual NodeId leader() = 0;
  // Throws the errors of inject() that do not depend on the moment.
  virtual void check_fault(const fault::Order& order) = 0;
  virtual InjectedFault inject(const fault::Order& order) = 0;
  // Throws kClusterBusy if the VM already has a trap.
  virtual std::unique_ptr<Trap> set_trap(const VmRow& vm, const fault::MigrationFault& fault,
                                         Trap::Inject inject) = 0;

  // Only a simulation can plant a bug.
  virtual Mistakes mistakes() const { return {}; }

  std::string name(NodeId member) const { return names().node(member); }
  bool runs_service(NodeId member) const { return computer(member).service.has_value(); }
};

// Returns true if a request failed because there is no quorum, or no node that could respond.
inline bool is_absence(const Failure& failure) {
  const Code code = failure.error.code;
  return code == Code::kConnectionRefused || code == Code::kNoQuorum || code == Code::kNotReady ||
         code == Code::kTimeout;
}

// Limits the time of a polling loop.
class Deadline {
 public:
  static constexpr Duration kNoLimit = kSecond * 3600 * 24;

  Deadline(Cluster& cluster, Duration limit) : cluster_(cluster), at_(cluster.now() + limit) {}
  explicit Deadline(Cluster& cluster) : Deadline(cluster, cluster.time_limit()) {}

  bool has_passed() const { return cluster_.now() >= at_; }
  // Waits before the next check. Returns false instead if the time is over.
  Task<bool> pause() const {
    if (has_passed()) co_return false;
    co_await cluster_.pause(at_);
    co_return true;
  }
  // Returns false if the time is over before the condition is true.
  Task<bool> until(std::function<bool()> condition) const {
    while (!condition()) {
      if (has_passed()) co_return false;
      co_await cluster_.pause(at_);
    }
    co_return true;
  }

 private:
  Cluster& cluster_;
  const Time at_;
};

}  // namespace failsim::control
