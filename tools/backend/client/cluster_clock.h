// The clock by which a client waits for its cluster. With real processes, it is the system's
// monotonic clock. A virtual cluster skips ahead instead of letting the client sleep.
//
// The clock counts real time and all skips of the calling thread, including those during its
// requests. A time limit therefore means the same on both backends, and never expires because
// another client has skipped time. In lockstep (lockstep_protocol.h), the clock is the cluster's
// own, and real time does not count.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <stop_token>

#include "tools/backend/client/directory.h"
#include "tools/backend/client/lockstep_protocol.h"

namespace failsim::cli {

class ClusterClock {
 public:
  using TimePoint = std::chrono::steady_clock::time_point;
  using Nanoseconds = std::chrono::nanoseconds;

  ClusterClock(ClusterDirectory directory, bool is_virtual);

  // After a stop request, every clock throws a Failure when the calling thread reads it or sleeps.
  // Each round of a wait reads the clock, so this ends any wait.
  static void end_waits_of_thread_on(std::stop_token stop);

  bool is_in_lockstep() const { return page_ != nullptr; }
  TimePoint now() const;
  // Returns the time by which polling loops give up. A virtual cluster may be paused, so only the
  // time counts that it has let pass for this thread, however slow the machine is.
  Nanoseconds time_waited() const;
  // Returns the time on this clock, given the present time on a monotonic clock of the system.
  std::int64_t now_ns(std::int64_t system_ns) const;
  // Returns the nodes' Unix time, without what `time advance` has added.
  Nanoseconds wall_time() const;

  // `progress` gets the time that has passed, several times in each real second.
  void sleep(Nanoseconds duration, const std::function<void(Nanoseconds)>& progress = nullptr);

  // Waits between two reads of a polling loop, but no longer than `most`. With real processes, it
  // sleeps for `pause`. A virtual cluster skips to its next change, in steps that grow while there
  // is none.
  void wait_for_change(Nanoseconds pause, Nanoseconds most = Nanoseconds::max());

  // Pauses a client that only observes the cluster, and so skips no time unless it is in lockstep.
  void pause_observer(Nanoseconds duration);

  // A request has ended, for which a virtual cluster has let this time pass.
  void has_waited(TimePoint began, Nanoseconds virtual_time) const;

 private:
  // Lets at most this time pass, and returns how much has passed.
  Nanoseconds pass(Nanoseconds most, bool ends_at_change);

  ClusterDirectory directory_;
  bool is_virtual_;
  std::shared_ptr<const lockstep::Page> page_;
  Nanoseconds unchanged_for_{0};
};

}  // namespace failsim::cli
