// The seam between a cluster's supervisor and what runs its nodes: real processes, or a simulation.
//
// A backend serves each node's HTTP API at the node's address. Through the supervisor's commands
// (tools/backend/client/control.h), it also provides machines, faults, a clock and snapshots. All
// clients, including the control endpoint and the gateway, are written once above these two.
//
// Everything is called on the supervisor's thread, and reports errors by throwing a Failure.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "node/incident/action_log.h"
#include "node/power/power.h"
#include "tools/backend/children.h"
#include "tools/backend/client/http.h"
#include "tools/backend/client/nodes.h"
#include "tools/base/errors.h"

namespace failsim::cli {

struct SupervisorOptions;

// What the supervisor does for its backend.
class BackendHost {
 public:
  virtual ~BackendHost() = default;

  virtual const SupervisorOptions& options() const = 0;
  virtual boost::asio::io_context& io() = 0;
  virtual Children& children() = 0;
  virtual bool is_ready() const = 0;
  virtual bool is_stopping() const = 0;
  // Returns true while the cluster stops in order to start again from a snapshot.
  virtual bool is_resetting() const = 0;
  // Runs the handlers of io() that are ready. Returns true if there was one, or if a command waits.
  virtual bool poll_input() = 0;
  // Tells clients that Backend::running() has changed. Once the cluster has been ready, this never
  // throws: a write that fails is repeated.
  virtual void publish() = 0;
  // Reports that the cluster cannot become ready. That stops a cluster at its first start. After a
  // reset to a snapshot, only the reset fails, and the rest of the cluster keeps running.
  virtual void give_up(Failure failure) = 0;
  // Writes a line to the supervisor's log.
  virtual void say(const std::string& text) const = 0;
  // Appends to the journal of faults and actions. A failure is only logged.
  virtual void note(const incident::ActionNote& note) const = 0;
};

class Backend {
 public:
  using Clock = std::chrono::steady_clock;

  virtual ~Backend() = default;

  // Starts the shared volume and these members.
  virtual void start_all(const std::vector<NodeId>& members) = 0;
  // Starts the member at once. On a computer that is on, it starts only the Cluster service.
  virtual void start(NodeId member, Start how) = 0;
  // Adds the note to the journal, with the cluster's own time.
  virtual void note(const incident::ActionNote& note) = 0;
  // Calls `act`, and publishes what it has changed.
  virtual void use_power(const std::function<void(node::Power&)>& act) = 0;
  virtual node::Computers computers() const = 0;
  virtual std::vector<RunningChild> running() const = 0;
  // One of BackendHost::children() has ended. `status` is that of waitpid().
  virtual void child_ended(const Child& /*child*/, int /*status*/) {}

  // Performs a command whose name begins with "fault".
  virtual json::object fault_command(const std::string& name, const json::object& command) = 0;
  // Performs "signal", or a command that only this backend has. Returns nothing for any other.
  virtual std::optional<json::object> own_command(const std::string& name,
                                                  const json::object& command) = 0;
  // Saves all databases and the shared volume as of one instant. A reset then makes a new backend.
  virtual void save_snapshot(const std::string& name) = 0;

  // Does what is due, and returns when it wants to be called again.
  virtual Clock::time_point advance() = 0;
  // The cluster is being taken down. The supervisor ends the child processes afterwards.
  virtual void stop() = 0;
};

using MakeBackend = std::function<std::unique_ptr<Backend>(BackendHost&)>;

}  // namespace failsim::cli
