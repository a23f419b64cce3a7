#include "tools/analysis/sweep/run_clock.h"

#include <algorithm>
#include <condition_variable>
#include <exception>
#include <map>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "tools/backend/client/lockstep_client.h"
#include "tools/base/errors.h"

namespace failsim::cli::sweep {
namespace {

using AlarmClock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kAssumedChangeAfter{10};
constexpr std::chrono::nanoseconds kFarthestAlarm = std::chrono::years(10);

// Returns true if a descriptor is ready. A signal can end the wait early.
bool poll_descriptors_until(std::vector<pollfd>& descriptors, AlarmClock::time_point time) {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(time - AlarmClock::now());
  return ::poll(descriptors.data(), descriptors.size(),
                static_cast<int>(std::clamp<std::int64_t>(left.count(), 0, INT32_MAX))) > 0;
}

}  // namespace

// An alarm in virtual time has a connection of its own, whose end also ends the callback's turn.
class RunClock::Alarms {
 public:
  explicit Alarms(const RunClock& clock) : clock_(clock) {
    if (wake_.get() < 0) fail_errno("Opening an eventfd failed", "Check the limit of open files.");
    thread_ = std::thread(&Alarms::run, this);
  }
  ~Alarms() { stop(); }
  Alarms(const Alarms&) = delete;
  Alarms& operator=(const Alarms&) = delete;

  AlarmId add(Nanoseconds time, bool rings_at_change, std::function<void()> callback) {
    const Nanoseconds delay = std::clamp(time - clock_.now(), Nanoseconds(0), kFarthestAlarm);
    const std::lock_guard lock(mutex_);
    if (is_stopped_) return ++last_id_;
    Alarm alarm{std::move(callback), AlarmClock::now() + delay, nullptr};
    if (clock_.is_virtual()) {
      alarm.connection = std::make_shared<LockstepConnection>(clock_.directory_);
      alarm.connection->send({.value = clock_.page_->steady_ns + delay.count(),
                              .verb = lockstep::Verb::kAlarm,
                              .ends_at_change = rings_at_change});
    }
    waiting_[++last_id_] = std::move(alarm);
    ::eventfd_write(wake_.get(), 1);
    return last_id_;
  }

  void cancel(AlarmId id) {
    std::unique_lock lock(mutex_);
    waiting_.erase(id);
    ::eventfd_write(wake_.get(), 1);
    if (!is_in_callback()) has_rung_.wait(lock, [&] { return ringing_ != id; });
  }

  std::exception_ptr stop() {
    {
      const std::lock_guard lock(mutex_);
      is_stopped_ = true;
      waiting_.clear();
    }
    ::eventfd_write(wake_.get(), 1);
    if (thread_.joinable()) thread_.join();
    return std::exchange(error_, nullptr);
  }

  bool is_in_callback() const { return std::this_thread::get_id() == thread_.get_id(); }

 private:
  struct Alarm {
    std::function<void()> callback;
    // This time counts without a connection, and so also after a virtual cluster has stopped.
    AlarmClock::time_point real_time;
    std::shared_ptr<LockstepConnection> connection;
  };

  void run() {
    std::unique_lock lock(mutex_);
    while (!is_stopped_) {
      const auto due = waiting_.extract(wait_for_next(lock));
      if (due.empty()) continue;
      ringing_ = due.key();
      lock.unlock();
      try {
        due.mapped().callback();
      } catch (...) {
        if (!error_) error_ = std::current_exception();
      }
      lock.lock();
      ringing_.reset();
      has_rung_.notify_all();
    }
  }

  // Returns the alarm that is due, or 0 if the alarms have changed.
  AlarmId wait_for_next(std::unique_lock<std::mutex>& lock) {
    std::vector<pollfd> descriptors;
    std::vector<std::pair<AlarmId, std::shared_ptr<LockstepConnection>>> connected;
    std::pair<AlarmClock::time_point, AlarmId> earliest = {AlarmClock::time_point::max(), 0};
    for (const auto& [id, alarm] : waiting_) {
      if (alarm.connection == nullptr) {
        earliest = std::min(earliest, {alarm.real_time, id});
      } else {
        descriptors.push_back({alarm.connection->descriptor(), POLLIN, 0});
        connected.emplace_back(id, alarm.connection);
      }
    }
    descriptors.push_back({wake_.get(), POLLIN, 0});
    lock.unlock();
    poll_descriptors_until(descriptors, earliest.first);
    lock.lock();
    if (eventfd_t count = 0; ::eventfd_read(wake_.get(), &count) == 0) return 0;
    for (std::size_t i = 0; i < connected.size(); ++i) {
      if (descriptors[i].revents == 0) continue;
      if (connected[i].second->receive()) return connected[i].first;
      if (!is_stopped_) waiting_.at(connected[i].first).connection = nullptr;
    }
    return earliest.first <= AlarmClock::now() ? earliest.second : 0;
  }

  const RunClock& clock_;
  const FileDescriptor wake_{::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
  std::mutex mutex_;
  std::condition_variable has_rung_;
  std::map<AlarmId, Alarm> waiting_;
  AlarmId last_id_ = 0;
  std::optional<AlarmId> ringing_;
  bool is_stopped_ = false;
  std::exception_ptr error_;
  std::thread thread_;
};

RunClock::RunClock(const ClusterDirectory& directory)
    : directory_(directory),
      page_(lockstep_page(directory)),
      followed_at_start_(is_virtual() ? page_->followed_ns.load() : 0),
      alarms_(std::make_unique<Alarms>(*this)) {}

RunClock::~RunClock() {
  alarms_->stop();  // A callback may still be using `alarms_`.
}

RunClock::Nanoseconds RunClock::now() const {
  return is_virtual() ? Nanoseconds(page_->unix_ns.load())
                      : std::chrono::system_clock::now().time_since_epoch();
}

bool RunClock::is_exact() const {
  return is_virtual() && page_->followed_ns == followed_at_start_;
}

std::vector<RealTimeWait> RunClock::real_time_waits() const {
  if (!is_virtual()) return {};
  std::vector<RealTimeWait> waits;
  for (const lockstep::RealTimeCause& cause : page_->causes) {
    if (cause.followed_ns > followed_at_start_) waits.push_back({cause.program, cause.wait});
  }
  return waits;
}

std::int64_t RunClock::waits() const {
  return is_virtual() ? page_->waits.load() : 0;
}

std::shared_ptr<void> RunClock::watch(pid_t program, pid_t watcher) {
  if (!is_virtual()) return nullptr;
  auto connection = std::make_shared<LockstepConnection>(directory_);
  connection->wait({.value = program, .verb = lockstep::Verb::kWatch, .watcher = watcher});
  return connection;
}

std::shared_ptr<void> RunClock::hold() {
  if (!is_virtual() || alarms_->is_in_callback()) return nullptr;
  auto connection = std::make_shared<LockstepConnection>(directory_);
  connection->wait({.verb = lockstep::Verb::kTurn, .is_from_sweep = 1});
  return connection;
}

void RunClock::sleep(Nanoseconds duration, int stop) {
  if (is_virtual()) {
    const LockstepConnection connection(directory_);
    connection.send({.value = page_->steady_ns + duration.count(), .verb = lockstep::Verb::kYield});
    connection.receive(stop);  // The end of the cluster also ends the sleep.
    return;
  }
  const AlarmClock::time_point end = AlarmClock::now() + duration;
  std::vector<pollfd> descriptors = {{stop, POLLIN, 0}};
  while (AlarmClock::now() < end && !poll_descriptors_until(descriptors, end)) {
  }
}

RunClock::AlarmId RunClock::after(Nanoseconds delay, std::function<void()> callback) {
  return alarms_->add(now() + std::min(delay, kFarthestAlarm), false, std::move(callback));
}

RunClock::AlarmId RunClock::at_next_change(std::function<void()> callback) {
  return is_virtual() ? alarms_->add(Nanoseconds::max(), true, std::move(callback))
                      : after(kAssumedChangeAfter, std::move(callback));
}

void RunClock::cancel(AlarmId alarm) {
  alarms_->cancel(alarm);
}

void RunClock::stop() {
  if (const std::exception_ptr error = alarms_->stop()) std::rethrow_exception(error);
}

}  // namespace failsim::cli::sweep
