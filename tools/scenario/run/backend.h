// What the scenario interpreter needs from a cluster. `virtual/` implements it for the simulation,
// and `processes/` for real processes. A backend decides no verdict. It is called from one thread,
// and calls back on that thread.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/proto/command.pb.h"
#include "tools/check/invariants/statement.h"
#include "tools/scenario/run/faults.h"
#include "tools/scenario/run/machines.h"

namespace failsim::scenario {

// Follows the value of one condition over time.
class ConditionWatch {
 public:
  virtual ~ConditionWatch() = default;

  // Advances to the next moment at which the condition certainly had this value. Returns false if
  // there is none up to now.
  virtual bool reaches(bool value) = 0;
  // Reads the fields as they were at that moment.
  virtual Look values() = 0;
  // Returns the number of the last event up to that moment; see Backend::watch().
  virtual std::uint64_t last_event() const { return 0; }
};

// A client that keeps writing unique values to one property, and reading them back (S7).
class BackgroundWriter {
 public:
  virtual ~BackgroundWriter() = default;

  // The writer begins no further request.
  virtual void stop() = 0;
  // Describes the request that has no reply yet, or returns an empty string.
  virtual std::string unanswered() const = 0;
  virtual void check_final_value(const ClusterState& state) = 0;
  virtual std::uint64_t acknowledged() const = 0;
};

class Backend {
 public:
  using Done = std::function<void(const pb::Reply&)>;

  virtual ~Backend() = default;

  virtual Machines& machines() = 0;
  virtual Faults& faults() = 0;

  // These two call back once, now or during a wait, with the reply that the command line would get.
  virtual void perform(const Action& action, const Done& done) = 0;
  virtual void send(const pb::Request& request, const Done& done) = 0;
  // The last step has ended. This completes the commands that would disturb the recovery.
  virtual void end_commands() = 0;
  // Returns true between the commands `down` and `up`.
  virtual bool is_down() const = 0;
  virtual std::unique_ptr<BackgroundWriter> start_writer(const ObjectName& object,
                                                         std::uint64_t seed) = 0;

  // Records the status that users would see now (S25).
  virtual void record_status(invariants::Statement status) = 0;
  // Returns false if the status may omit the VMs, because checking them again would find nothing
  // new.
  virtual bool needs_vm_list() const { return true; }
  // Returns true if the run has to end before the scenario does.
  virtual bool is_aborted() const = 0;

  // The condition must outlive the watch. The watch begins now, or else after the event `since`.
  virtual std::unique_ptr<ConditionWatch> watch(const Condition& condition, Look look,
                                                std::optional<std::uint64_t> since) = 0;

  // A backend that polls sees the cluster late, and reconstructs short states from events. The
  // simulation sees every moment, and keeps these defaults.
  virtual Duration latency() const { return 0; }
  virtual bool has_observed(Time /*moment*/) const { return true; }
  virtual std::uint64_t newest_event() { return 0; }
};

}  // namespace failsim::scenario
