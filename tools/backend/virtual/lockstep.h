// Paces the virtual cluster of a fault sweep, so that a run repeats exactly on any machine.
//
// Everything that a client waits for is a Wait: a sleep or an alarm (lockstep_socket.h), or a step
// of a request (lockstep_requests.h). Time skips to the earliest one when a wait asks for that and
// all programs are blocked (program_watch.h). Waits end one at a time, and whoever was woken blocks
// again before the next one ends.
//
// The sweep acts in turns. During a turn, only the waits that the sweep begins in it count.
//
// Time follows real time for a program that waits for something that failsim cannot see, or that
// never blocks. The page then has the cause.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "node/http/server.h"
#include "tools/backend/backend.h"
#include "tools/backend/client/lockstep_protocol.h"
#include "tools/backend/virtual/program_watch.h"
#include "tools/backend/virtual/request_cost.h"
#include "tools/backend/virtual/virtual_clock.h"

namespace failsim::cli {

class Lockstep : public std::enable_shared_from_this<Lockstep> {
 public:
  using RealClock = VirtualClock::RealClock;
  using WaitId = std::uint64_t;
  using TurnId = std::uint64_t;
  static constexpr TurnId kNoTurn = 0;

  // Waits that are due together end in this order.
  enum class Kind : std::uint8_t {
    kAlarm,     // It ends only when time is about to pass, so never while a client acts.
    kDeadline,  // It ends on time, but does not make time pass.
    kRealTime,  // Time follows real time until it is due.
    kSleep,     // Time skips to it.
    kStep,      // Time skips to it, and its end wakes no program.
  };
  struct Wait {
    Kind kind = Kind::kSleep;
    Time due = kNever;
    std::function<void()> end = nullptr;
    bool is_from_sweep = false;
    TurnId turn = kNoTurn;
    // If this is set, the wait ends at most so long after the cluster's next change.
    std::optional<Duration> after_change = std::nullopt;
    std::shared_ptr<const node::Asker> client = nullptr;  // The wait is dropped when it has gone.
    // If this is set, the wait makes time pass only while that process is part of a program. It is
    // dropped when the process has ended.
    pid_t process = 0;
    bool is_urgent = false;  // When the wait is due, it ends even if a program is running.
    Duration interval = 0;   // If this is positive, the wait starts again each time it ends.
  };

  Lockstep(BackendHost& host, sim::World& world, VirtualClock& clock);

  // Returns the time on the steady clock of the page.
  Time now() const { return origin_ + world_.now(); }
  // Call it after time has passed in another way than by advance().
  void publish_time();
  void count_program_wait() { ++page_->waits; }
  ProgramWatch& programs() { return programs_; }
  RequestCost& request_cost() { return request_cost_; }

  WaitId add(Wait wait);
  void cancel(WaitId wait) { waits_.extract(wait); }
  // Returns null if the wait is over.
  const Wait* find(WaitId wait) const;
  void cluster_changed();

  TurnId turn() const { return turn_; }
  // Only the end of a wait that belongs to no turn may begin or resume one.
  TurnId begin_turn();
  void resume_turn(TurnId turn);
  TurnId suspend_turn() { return std::exchange(turn_, kNoTurn); }
  void end_turn(TurnId turn);

  // Ends a wait or lets time pass if it can, and returns when it should be called again.
  RealClock::time_point advance();

 private:
  // This summarises the waits that count now.
  struct Agenda {
    WaitId next = 0;
    Time due = kNever;
    bool wants_skip = false;
    pid_t real_timer_of = 0;  // This process has a wait of the kind kRealTime.
    bool has_program_wait = false;
  };

  // This follows the processor time of the programs since they were last blocked.
  struct Computation {
    RealClock::time_point measured_at;
    Duration used_at_first = kNever;
    Duration used = 0;
  };

  void lengthen_if_short(Wait& wait);
  Agenda agenda(bool with_alarms) const;
  void drop_abandoned_waits();
  bool are_clients_blocked(const Agenda& agenda);
  bool has_computed_too_long();
  RealClock::time_point follow_real_time(Duration passed, const RealWait& cause);
  void publish_cause(const RealWait& cause);
  // Lets at most this time pass, and ends the first wait that is due. Without a cause, time skips.
  void pass(Duration most, const RealWait* cause);
  RealClock::time_point look_again_soon();

  BackendHost& host_;
  sim::World& world_;
  VirtualClock& clock_;
  const std::shared_ptr<lockstep::Page> page_;
  const Time origin_;
  ProgramWatch programs_;
  RequestCost request_cost_;
  std::map<WaitId, Wait> waits_;
  std::uint64_t last_id_ = 0;
  std::uint64_t short_sleeps_ = 0;
  TurnId turn_ = kNoTurn;
  std::set<TurnId> open_turns_;
  bool is_skipping_ = false;
  bool has_woken_client_ = false;  // The clients have not been seen blocked since.

  RealClock::time_point advanced_at_ = RealClock::now();
  RealClock::time_point added_at_ = advanced_at_;
  Duration unseen_wait_ = 0;
  bool has_had_unseen_wait_ = false;
  Computation computation_{advanced_at_};
  bool is_look_scheduled_ = false;
};

}  // namespace failsim::cli
