#include "tools/dev/benchmark/process_figures.h"

#include <fstream>
#include <string>

#include <time.h>
#include <unistd.h>

namespace failsim::bench {

double cpu_seconds(pid_t process) {
  clockid_t clock = 0;
  timespec used = {};
  if (::clock_getcpuclockid(process, &clock) != 0 || ::clock_gettime(clock, &used) != 0) return 0;
  return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
}

double own_cpu_seconds() {
  return cpu_seconds(::getpid());
}

std::uint64_t resident_bytes(pid_t process) {
  std::ifstream file("/proc/" + std::to_string(process) + "/statm");
  std::uint64_t all_pages = 0;
  std::uint64_t resident_pages = 0;
  file >> all_pages >> resident_pages;
  return resident_pages * static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
}

std::uint64_t proportional_bytes(pid_t process) {
  std::ifstream file("/proc/" + std::to_string(process) + "/smaps_rollup");
  std::string word;
  while (file >> word && word != "Pss:") continue;
  std::uint64_t kibibytes = 0;
  file >> kibibytes;
  return kibibytes << 10;
}

}  // namespace failsim::bench
