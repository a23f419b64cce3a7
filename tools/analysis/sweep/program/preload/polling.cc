#include "tools/analysis/sweep/program/preload/polling.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <cstring>

#include <sys/mman.h>
#include <unistd.h>

#include "tools/analysis/sweep/program/preload/timeout.h"
#include "tools/analysis/sweep/program/preload/variables.h"

namespace failsim::preload {
namespace {

bool has_timer_of_processor_time() {
  return std::ranges::any_of(std::array{ITIMER_VIRTUAL, ITIMER_PROF}, [](int which) {
    itimerval setting = {};
    return ::getitimer(which, &setting) == 0 && timerisset(&setting.it_value);
  });
}

// The loop may be waiting for a timer that counts processor time, which a skip would overtake.
void take_step_until(Nanoseconds deadline) {
  int real_time = -1;
  if (has_timer_of_processor_time()) {
    deadline = now() + kMillisecond;
    real_time = begin_wait(message_at(lockstep::Verb::kRealTime, deadline));
  }
  sleep_until(deadline);
  end_wait(real_time);
}

class Readings {
 public:
  // PowerShell itself reads the clock about four times for each pipeline.
  static constexpr std::int64_t kFree = 400000;
  static constexpr std::int64_t kPerStep = 1000;
  static constexpr std::int64_t kPerProcess = 2000;

  void count(std::int64_t readings) {
    if (time_ != now()) {
      time_ = first_time_ = now();
      count_ = 0;
    }
    count_ += readings;
    if (count_ < kFree + kPerStep) return;
    const int error = errno;
    count_ = kFree;
    take_step_until(time_ + std::clamp((time_ - first_time_) / 8, kMillisecond, kSecond));
    time_ = now();
    errno = error;
  }

 private:
  Nanoseconds first_time_ = 0;
  Nanoseconds time_ = 0;
  std::int64_t count_ = 0;
};

thread_local Readings readings_of_thread;
Readings* readings_of_date = nullptr;

// A loop in the shell starts a new process for each reading.
__attribute__((constructor)) void share_readings_of_date() {
  const char* const path = std::getenv(kReadingsVariable);
  if (path == nullptr || std::strcmp(program_invocation_short_name, "date") != 0) return;
  const int file = ::open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (file < 0) return;
  if (::ftruncate(file, sizeof(Readings)) == 0) {
    void* memory = ::mmap(nullptr, sizeof(Readings), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (memory != MAP_FAILED) readings_of_date = static_cast<Readings*>(memory);
  }
  ::close(file);
}

}  // namespace

void count_poll() {
  if (readings_of_date != nullptr) {
    readings_of_date->count(Readings::kPerProcess);
  } else if (is_attached()) {
    readings_of_thread.count(1);
  }
}

}  // namespace failsim::preload
