#include "tools/analysis/sweep/driver/time_limit.h"

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <thread>

#include "cluster/base/units.h"

namespace failsim::cli::sweep {

TimeLimit time_limit_of(const Options& options, const std::optional<UsualDuration>& usual,
                        std::chrono::milliseconds added) {
  using namespace std::chrono_literals;
  if (options.timeout) return {*options.timeout};
  if (!usual) return options.is_virtual ? TimeLimit{24h, 15min} : TimeLimit{kCommandTimeLimit};
  const std::chrono::milliseconds with_retries = 3 * usual->on_cluster_clock + added;
  if (!options.is_virtual) return {with_retries + 30s};
  // Many scripts wait for an hour before they give up.
  return {with_retries + 70min, 5 * usual->real + 90s};
}

std::vector<ProgramEnd> run_within(const TimeLimit& limit, Program& program, RunClock& clock,
                                   ProgramStart start, std::stop_source& kill) {
  start.limit = limit.on_cluster_clock;
  start.kill = kill.get_token();
  if (!limit.real) return program.run(clock, start);

  std::atomic<bool> has_expired = false;
  const std::jthread watchdog([&](const std::stop_token& has_ended) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any().wait_for(lock, has_ended, *limit.real, [] { return false; });
    if (has_ended.stop_requested()) return;
    has_expired = true;
    kill.request_stop();
  });
  std::vector<ProgramEnd> ends = program.run(clock, start);
  for (ProgramEnd& end : ends) {
    if (!has_expired || end.stopped != StopReason::kKilled) continue;
    end.stopped = StopReason::kTimeLimit;
    end.stop_detail = "did not end within " +
                      show_duration_ms(static_cast<std::uint64_t>(limit.real->count())) +
                      " of real time";
  }
  return ends;
}

}  // namespace failsim::cli::sweep
