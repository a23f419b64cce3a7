#include "tools/analysis/sweep/driver/time_limit.h"

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <thread>

#include "cluster/base/units.h"
#include "tools/analysis/sweep/run_clock.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::chrono::minutes kBearableRealTime{15};

std::string whole_seconds_text(std::chrono::milliseconds time) {
  return show_duration_ms(static_cast<std::uint64_t>(time.count()) / 1000 * 1000);
}

}  // namespace

TimeLimit time_limit_of(const Options& options, const std::optional<UsualDuration>& usual,
                        std::chrono::milliseconds added) {
  using namespace std::chrono_literals;
  if (options.timeout) return {*options.timeout};
  if (!usual)
    return options.is_virtual ? TimeLimit{24h, kBearableRealTime} : TimeLimit{kCommandTimeLimit};
  const std::chrono::milliseconds with_retries = 3 * usual->on_cluster_clock + added;
  if (!options.is_virtual) return {with_retries + 30s};
  // Many scripts wait for an hour before they give up.
  return {with_retries + 70min, 5 * usual->real + 90s,
          std::max<std::chrono::milliseconds>(65min, 2 * usual->on_cluster_clock) + added};
}

bool keeps_pace(std::chrono::duration<double> simulated, std::chrono::duration<double> real,
                std::chrono::duration<double> limit) {
  return simulated / limit > real / kBearableRealTime;
}

void mark_as_stalled(ProgramEnd& end, const TimeLimit& limit) {
  if (end.stopped != StopReason::kKilled) return;
  end.stopped = StopReason::kTimeLimit;
  end.stop_detail = "was still polling after " + whole_seconds_text(limit.stall.value()) +
                    " in which nothing happened in the cluster; --timeout lifts this limit";
}

std::vector<ProgramEnd> run_within(const TimeLimit& limit, Program& program, RunClock& clock,
                                   ProgramStart start, std::stop_source& kill) {
  start.limit = limit.on_cluster_clock;
  start.kill = kill.get_token();
  if (!limit.real) return program.run(clock, start);

  const auto began = clock.now();
  std::atomic<bool> has_expired = false;
  const std::jthread watchdog([&](const std::stop_token& has_ended) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    const auto really_began = std::chrono::steady_clock::now();
    for (auto real = *limit.real;; real += std::chrono::seconds(1)) {
      std::condition_variable_any().wait_until(lock, has_ended, really_began + real,
                                               [] { return false; });
      if (has_ended.stop_requested()) return;
      if (!keeps_pace(clock.now() - began, real, limit.on_cluster_clock)) break;
    }
    has_expired = true;
    kill.request_stop();
  });
  std::vector<ProgramEnd> ends = program.run(clock, start);
  for (ProgramEnd& end : ends) {
    if (!has_expired || end.stopped != StopReason::kKilled) continue;
    end.stopped = StopReason::kTimeLimit;
    end.stop_detail = "did not end within " + whole_seconds_text(end.real_duration) +
                      " of real time, in which only " + whole_seconds_text(end.duration) +
                      " of virtual time passed; --timeout lifts this limit";
  }
  return ends;
}

}  // namespace failsim::cli::sweep
