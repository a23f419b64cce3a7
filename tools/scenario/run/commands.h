// Performs the commands of a scenario's steps on either backend, with the operations of
// tools/control/. A step never waits for a task.
#pragma once

#include "cluster/state/object_name.h"
#include "tools/control/cluster.h"
#include "tools/scenario/action.h"

namespace failsim::scenario {

// What a backend adds to its control::Cluster. Errors are thrown as a Failure.
class CommandTarget {
 public:
  virtual ~CommandTarget() = default;

  virtual control::Cluster& cluster() = 0;
  // Sends a command that is a single request. The reply may be a refusal.
  virtual control::Task<pb::Reply> send(Action action) = 0;
  // Throws if the object does not exist.
  virtual void require(const ObjectName& object) = 0;
  // Returns true if the VM or group is on this node, and is not being migrated.
  virtual bool is_on_node(const ObjectName& object, const std::string& node) = 0;
  virtual bool is_down() const = 0;
  virtual control::Task<> take_down() = 0;
};

// Returns the reply that the command line would get, also for a refusal. The backends perform `up`
// themselves.
control::Task<pb::Reply> perform_command(CommandTarget& target, Action action);

pb::Reply reply_of(const Error& error);

}  // namespace failsim::scenario
