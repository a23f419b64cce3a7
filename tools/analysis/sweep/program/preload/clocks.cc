// Replaces the functions that read a clock.
#include <algorithm>
#include <cstdlib>
#include <cstring>

#include <sys/mman.h>
#include <unistd.h>

#include "tools/analysis/sweep/program/preload/dotnet.h"
#include "tools/analysis/sweep/program/preload/timeout.h"
#include "tools/analysis/sweep/program/preload/variables.h"

namespace failsim::preload {
namespace {

// Computing takes no virtual time, so a loop that only reads the clock would never end. After many
// readings of the same time, it sleeps in growing steps.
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
    sleep_until(time_ + std::clamp((time_ - first_time_) / 8, kMillisecond, kSecond));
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

Nanoseconds read_clock(clockid_t clock) {
  if (readings_of_date == nullptr) {
    readings_of_thread.count(1);
  } else {
    readings_of_date->count(Readings::kPerProcess);
  }
  return time_on(clock);
}

}  // namespace

FAILSIM_REPLACEMENT int clock_gettime(clockid_t clock, timespec* time) noexcept {
  if (!is_virtual(clock)) return FAILSIM_ORIGINAL(clock_gettime)(clock, time);
  const bool is_real = clock == CLOCK_MONOTONIC && is_in_runtime(__builtin_return_address(0));
  *time = as_timespec(is_real ? read_clock_for_runtime() : read_clock(clock));
  return 0;
}

#if __GLIBC__ > 2 || __GLIBC_MINOR__ >= 31
using TimeZone = void;
#else
using TimeZone = struct timezone;
#endif

FAILSIM_REPLACEMENT int gettimeofday(timeval* time, TimeZone* zone) noexcept {
  const int result = FAILSIM_ORIGINAL(gettimeofday)(time, zone);
  if (is_attached()) *time = as_timeval(read_clock(CLOCK_REALTIME));
  return result;
}

FAILSIM_REPLACEMENT time_t time(time_t* copy) noexcept {
  if (!is_attached()) return FAILSIM_ORIGINAL(time)(copy);
  const time_t seconds = read_clock(CLOCK_REALTIME) / kSecond;
  if (copy != nullptr) *copy = seconds;
  return seconds;
}

FAILSIM_REPLACEMENT int timespec_get(timespec* time, int base) noexcept {
  if (!is_attached() || base != TIME_UTC) return FAILSIM_ORIGINAL(timespec_get)(time, base);
  *time = as_timespec(read_clock(CLOCK_REALTIME));
  return base;
}

}  // namespace failsim::preload
