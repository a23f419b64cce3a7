// The clock of one run, on either backend. Create it after the reset. It is thread-safe.
//
// With real processes, it is the system's clock. A virtual cluster is in lockstep
// (tools/backend/virtual/lockstep.h), where the sweep acts in turns. A turn lasts from a message of
// an interception to its reply, or for the callback of an alarm. There is one turn at a time.
// During it, the program gets no response and no wake-up, and time passes only while the sweep
// waits through a Client. An alarm that becomes due during a turn rings right after it.
//
// Outside a turn, alarms also ring while the sweep waits through a Client. Such a wait must not
// hold a lock that a callback or a handler takes.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include <sys/types.h>
#include <unistd.h>

#include "node/base/system_calls.h"
#include "tools/analysis/sweep/program/program.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/client/lockstep_protocol.h"

namespace failsim::cli::sweep {

class RunClock {
 public:
  using Nanoseconds = std::chrono::nanoseconds;
  using AlarmId = std::uint64_t;  // No alarm has the ID 0.

  explicit RunClock(const ClusterDirectory& directory);
  ~RunClock();
  RunClock(const RunClock&) = delete;
  RunClock& operator=(const RunClock&) = delete;

  bool is_virtual() const { return page_ != nullptr; }
  const ClusterDirectory& directory() const { return directory_; }
  // Returns the cluster's Unix time, as in its events and in the messages of an interception.
  Nanoseconds now() const;
  Nanoseconds started_at() const { return started_at_; }
  // Returns false with real processes, and once virtual time has had to follow real time.
  bool is_exact() const;
  // Returns the most recent reasons for which virtual time has followed real time.
  std::vector<RealTimeWait> real_time_waits() const;
  // Counts the program's requests and sleeps in virtual time. A spinning program adds none.
  std::int64_t waits() const;

  // Until the result is destroyed, time skips only while the program, its descendants and the
  // thread `watcher` are blocked. If they wait for nothing that failsim sees, time follows real
  // time.
  [[nodiscard]] std::shared_ptr<void> watch(pid_t program, pid_t watcher = current_thread_id());
  // Takes a turn until the result is destroyed, for example to start a program and to watch it
  // before any time passes. The handler of an interception must not call it.
  [[nodiscard]] std::shared_ptr<void> hold();

  // Sleeps in the handler of an interception, which gives up its turn meanwhile. The sleep ends
  // early if the descriptor `stop` becomes readable. Other code sleeps with Client::clock().
  void sleep(Nanoseconds duration, int stop = -1);

  // Calls back once, when `delay` has passed. An alarm does not make time pass. All callbacks run
  // on one thread, and may set and cancel alarms.
  AlarmId after(Nanoseconds delay, std::function<void()> callback);
  // Calls back once, when the cluster may have changed: an entry was applied, a node has ended or
  // started, or a fault has changed. With real processes, that is after 10 ms.
  AlarmId at_next_change(std::function<void()> callback);
  // If another thread is in the callback, this waits for its end.
  void cancel(AlarmId alarm);
  // Cancels all alarms for good, and throws the first exception that a callback has thrown.
  void stop();

 private:
  class Alarms;

  const ClusterDirectory directory_;
  const std::shared_ptr<const lockstep::Page> page_;  // It is null with real processes.
  const Nanoseconds started_at_ = now();
  const std::int64_t followed_at_start_;
  const std::unique_ptr<Alarms> alarms_;
};

}  // namespace failsim::cli::sweep
