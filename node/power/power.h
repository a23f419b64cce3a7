// Takes the computers of a cluster through their shutdowns and boots, and performs the faults that
// act on these. Both backends use this class, and give it their clock and their machines.
//
// With T for the cluster property `RebootTime`, a restart has these steps:
//
//   T/20    The computer is ShuttingDown, and everything still works.
//   any     The node is drained, and its unclustered VMs stop (shutdown_work.h). The process ends.
//   0.7 T   The computer is Booting, and then answers ping.
//   0.1 T   The process starts, so the computer is On, and WinRM answers.
//   0.2 T   The Cluster service starts, and its node is Joining for the last of this time.
//
// If something else ends or starts the process meanwhile, the remaining steps are dropped.
//
// The cluster can change between the request for a shutdown and its end. A shutdown that protects
// the quorum therefore waits while the quorum needs its node: before the first step, and again
// before the process ends.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "cluster/base/error.h"
#include "cluster/base/time.h"
#include "cluster/fault/order.h"
#include "node/power/computer_status.h"
#include "node/power/votes.h"

namespace failsim::node {

// An action may take effect at once or later. It must not call back into Power.
class PoweredMachines {
 public:
  virtual ~PoweredMachines() = default;

  virtual Time now() const = 0;
  virtual std::string name_of(NodeId node) const = 0;
  // Identifies the node's process, if it has one.
  virtual std::optional<std::uint32_t> boot_of(NodeId node) const = 0;
  virtual std::optional<std::uint32_t> service_of(NodeId node) const = 0;
  virtual Duration reboot_time() const = 0;
  virtual bool has_automatic_service(NodeId node) const = 0;
  virtual Votes votes() const = 0;

  virtual void start_process(NodeId node, bool with_service) = 0;
  virtual void end_process(NodeId node) = 0;
  virtual void start_service(NodeId node) = 0;
  virtual void stop_service(NodeId node) = 0;
  virtual void crash_service(NodeId node, bool is_reported) = 0;
  // Begins or continues the node's ShutdownWork, and returns true when it is done.
  virtual bool prepare_shutdown(NodeId node, bool drains) = 0;

  virtual void shutdown_began(NodeId node, bool restarts) = 0;
  // A status may have changed. Power::advance() is due at `next`, unless that is kNever.
  virtual void power_changed(Time next) = 0;
};

class Power {
 public:
  struct Shutdown {
    bool restarts = false;
    // Without a delay, the caller has drained the node, and the first two steps are cut short.
    std::optional<Duration> delay = {};
    // It applies only with a delay. Otherwise, the caller has just checked the quorum.
    bool protects_quorum = false;
  };

  explicit Power(PoweredMachines& machines) : machines_(machines) {}

  // The backend adds `booted_ns`.
  ComputerStatus status(NodeId node) const;
  // Returns true if boot() would do no more than to start the process now.
  bool boots_at_once(NodeId node) const;

  std::optional<Error> shut_down(NodeId node, const Shutdown& shutdown);
  std::optional<Error> cancel_shutdown(NodeId node);
  // Boots a computer whose process has ended, unless it is booting already.
  void boot(NodeId node);
  // Drops the remaining steps, so that a computer that is booting stays off.
  void cut(NodeId node);
  // Returns why the service cannot be started or stopped now, if it cannot.
  std::optional<Error> service_start_refusal(NodeId node) const;
  std::optional<Error> stop_service(NodeId node);
  // Drops all timers. The computers that are shutting down go off at once.
  void reset();

  // These take the faults for which fault::acts_on_power() is true. Faults may overlap.
  void begin_fault(NodeId node, const fault::Order& order);
  void end_fault(NodeId node, const fault::Order& order);

  // Takes the steps that are due.
  void advance();

 private:
  // What the computer does when its step is due.
  enum class Step : std::uint8_t {
    kNone,
    kPrepare,
    kEndProcess,
    kGoOff,
    kAnswerPing,
    kStartProcess,
    kStartService
  };
  struct Computer {
    Step step = Step::kNone;
    Time due = 0;
    std::optional<std::uint32_t>
        boot;  // The steps and the scheduled shutdown are for this process.
    Shutdown shutdown;
    Time scheduled_at = kNever;
    bool is_postponed = false;  // The last check has found that the quorum needs the node.
    Duration reboot_time = 0;
    Duration added_time = 0;
    bool starts_service = true;
    // For each effect, this has the number of active faults, or the sum of their delays.
    std::map<fault::Effect, std::int64_t> faults;
    std::optional<std::uint32_t> crashed_boot;

    bool has(fault::Effect effect) const {
      return faults.contains(effect) && faults.at(effect) > 0;
    }
    bool is_shutting_down() const { return step >= Step::kPrepare && step <= Step::kGoOff; }
    bool is_booting() const { return step == Step::kAnswerPing || step == Step::kStartProcess; }
    bool is_stuck() const;
  };

  bool is_outdated(NodeId node, const Computer& computer) const;
  Computer& current(NodeId node);
  std::optional<Error> refusal_unless_on(NodeId node) const;
  // Returns true if the shutdown has to wait, because it would end the quorum now.
  bool must_postpone(NodeId node, const Computer& computer) const;
  void begin_shutdown(NodeId node, Computer& computer);
  void go_to(Computer& computer, Step step, Duration after = 0) const;
  void read_times(NodeId node, Computer& computer) const;
  // Returns true if the computer has moved on to another step.
  bool take_step(NodeId node, Computer& computer);
  void start_process(NodeId node, Computer& computer);

  PoweredMachines& machines_;
  std::map<NodeId, Computer> computers_;
};

}  // namespace failsim::node
