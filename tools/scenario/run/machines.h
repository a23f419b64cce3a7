// The clock of a backend, and the machines on which the nodes run. The recovery check needs nothing
// else, so it also works without a scenario.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "tools/scenario/run/observer.h"

namespace failsim::scenario {

class Machines {
 public:
  virtual ~Machines() = default;

  virtual Observer& observer() = 0;

  virtual Time now() const = 0;
  // Lets time pass, and checks the condition whenever the cluster may have changed. Returns false
  // if the time runs out first.
  virtual bool wait(const std::function<bool()>& condition, Duration at_most) = 0;
  // The call is made during a later wait().
  virtual void call_after(Duration delay, std::function<void()> call) = 0;

  static constexpr const char* kFreezePurpose = "to elect its leader";
  virtual void freeze(NodeId node) = 0;
  virtual void thaw(NodeId node) = 0;
  // Ends the disturbances that are not injected faults, such as the message loss of a topology.
  virtual void begin_recovery(const std::set<NodeId>& left_broken) = 0;
  // Starts every other member that has no process. Returns the state that lists the members, or
  // null.
  virtual const ClusterState* start_members(const std::set<NodeId>& left_broken) = 0;

  // Records the result of a check in the history of the run, from which the verdict follows.
  virtual void record(const std::string& rule, bool held, const std::string& text) = 0;
  // The last two functions look inside the nodes. Real processes are checked from their recordings
  // instead. Returns the migrations for which the node still has a transfer.
  virtual std::vector<TaskId> transfers_on(NodeId /*node*/) const { return {}; }
  // Checks that these nodes have the leader's state and have leaked nothing (S9, S13, S14).
  virtual void check_internals(NodeId /*leader*/, const std::vector<NodeId>& /*nodes*/) {}
};

}  // namespace failsim::scenario
