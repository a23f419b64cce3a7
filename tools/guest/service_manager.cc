#include "tools/guest/service_manager.h"

#include <algorithm>

#include <boost/algorithm/string/trim.hpp>

#include "cluster/base/unicode.h"

namespace failsim::cli::guest {
namespace {

using namespace std::chrono_literals;

// A failing healthcheck is usual for so long after a start.
constexpr auto kStartingTime = 5s;
// The first is the default of systemd.
constexpr auto kFirstRestartDelay = 100ms;
constexpr auto kLongestRestartDelay = 1s;

}  // namespace

ServiceManager::ServiceManager(boost::asio::io_context& io, const Computer& computer,
                               ProgramRecord& record, std::function<void(const std::string&)> say)
    : computer_(computer), record_(record), say_(std::move(say)), io_(io) {
  check();
}

// A step that is due already must not run after it has been replaced.
void ServiceManager::after(Clock::duration delay, std::function<void()> step) {
  if (is_paused_) return;
  timer_ = std::make_shared<boost::asio::steady_timer>(io_, delay);
  timer_->async_wait(
      [timer = std::weak_ptr(timer_), step = std::move(step)](const auto& /*error*/) {
        if (!timer.expired()) step();
      });
}

void ServiceManager::pause() {
  is_paused_ = true;
  is_check_void_ = is_checking_;
  timer_.reset();
}

void ServiceManager::resume() {
  is_paused_ = false;
  awaits_restart_ ? restart() : check();
}

void ServiceManager::check() {
  if (!record_.status().has_healthcheck) return;
  if (!std::exchange(is_checking_, true)) computer_.tell(boot_message::kCheck);
  checked_at_ = Clock::now();
  after(kHealthcheckLimit, [this] { computer_.tell(boot_message::kEndCheck); });
}

void ServiceManager::take(const std::string& news) {
  std::size_t digits = 0;
  const int code = std::stoi(news.substr(1), &digits);
  is_checking_ = false;
  news.starts_with(boot_message::kExited) ? take_exit(code)
                                          : take_result(code, news.substr(1 + digits));
}

// An expensive check is repeated less often.
void ServiceManager::take_result(int code, const std::string& output) {
  if (std::exchange(is_check_void_, false) && code != 0) return after(0s, [this] { check(); });
  const Clock::duration taken = Clock::now() - checked_at_;
  const bool was_healthy = record_.status().is_healthy;
  const bool is_starting = !was_healthy && Clock::now() < started_at_ + kStartingTime;
  if (code != 0 && !is_starting && !std::exchange(has_complained_, true)) {
    const std::string text = as_one_line(boost::trim_copy(output));
    say_(taken >= kHealthcheckLimit ? "The healthcheck did not end in time."
                                    : "The healthcheck exited with " + std::to_string(code) +
                                          (text.empty() ? "." : ": " + text));
  }
  if (code == 0) has_complained_ = false;
  if (was_healthy != (code == 0))
    record_.change([code](ProgramStatus& status) { status.is_healthy = code == 0; });
  after(code == 0     ? std::clamp<Clock::duration>(10 * taken, 500ms, 3s)
        : is_starting ? std::clamp<Clock::duration>(taken, 50ms, 500ms)
                      : 500ms,
        [this] { check(); });
}

void ServiceManager::take_exit(int code) {
  record_.change([code](ProgramStatus& status) {
    status.is_healthy = false;
    status.runs.back() = {status.runs.back().start_ns, unix_now(), ProgramRun::Ending::kExited,
                          code};
  });
  say_(record_.status().name + " " + record_.status().runs.back().outcome() +
       ", and is started again.");
  if (Clock::now() > started_at_ + kStartingTime) restart_delay_ = 0s;
  restart_delay_ =
      std::clamp<Clock::duration>(2 * restart_delay_, kFirstRestartDelay, kLongestRestartDelay);
  awaits_restart_ = true;
  after(restart_delay_, [this] { restart(); });
}

void ServiceManager::restart() {
  awaits_restart_ = false;
  started_at_ = Clock::now();
  record_.note_start(true);
  computer_.tell(boot_message::kRestart);
  check();
}

}  // namespace failsim::cli::guest
